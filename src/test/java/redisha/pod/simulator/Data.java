package redisha.pod.simulator;

/**
 * What a disk or a Redis really holds. No guard sees this.
 *
 * @param writes one bit for each write
 * @param stream of replication in which the last of them was taken or copied; another one takes a full copy
 */
record Data(long writes, int stream) {

    boolean hasKeys() {
        return writes != 0;
    }

    boolean includes(Data other) {
        return (other.writes & ~writes) == 0;
    }
}
