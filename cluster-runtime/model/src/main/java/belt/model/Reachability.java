package belt.model;

/// Whether the leader has heard from a manager recently.
public enum Reachability {
    UNKNOWN,
    UNREACHABLE,
    REACHABLE
}
