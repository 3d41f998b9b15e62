package redisha.pod.simulator;

/** Of the scripts in a pod. */
enum Version {
    /** It keeps no record and has no gate. */
    V1_1,
    V1_2,
    V1_3,
    /** The rules that are tested. */
    TESTED
}
