package redisha.pod.simulator;

/**
 * What users can know about the data of a Redis or of a file.
 *
 * @param currentUntil the last second in which it had all that its master had
 * @param start from a disk, since which that master's data has been in service; null if it never was
 */
record Copy(Data data, int currentUntil, Start start) {
    static final Copy NONE = new Copy(Data.NONE, 0, null);

    record Start(int number) {}
}
