package belt.cluster.data;

/// What goes wrong during an operation.
enum Fault {
    NONE,
    POWER_LOSS,
    KILL_BELT,
    KILL_BELTD,
    PARTITION,
    FULL_DISK,
    READ_ERROR
}
