package belt.operations.diagnosis.doctor;

/// A published port of a node that clients do not get through.
///
/// @param port `8080/tcp`, or a virtual address
/// @param seen what became of their packets
record DeadPort(String node, String port, String seen, Cause cause) {}
