package belt.client.mirror;

/// Who has the lease on a cluster's machines.
///
/// @param granted whether it is the one who asked
/// @param who the operator
/// @param command the command that holds it
public record LeaseAnswer(boolean granted, String who, String command) {}
