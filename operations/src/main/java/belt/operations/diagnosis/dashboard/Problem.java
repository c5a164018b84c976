package belt.operations.diagnosis.dashboard;

/// Something wrong with the cluster.
///
/// @param severe whether something does not work now
/// @param what is wrong, and where
/// @param why the evidence; may be empty
/// @param command to try next
public record Problem(boolean severe, String what, String why, String command) {}
