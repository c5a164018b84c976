package belt.model.state;

/// What the autoscaler can do to a group, in order of priority.
public enum GroupAction {
    LABEL,
    FINISH_REMOVAL,
    REMOVE_DEAD,
    ADD,
    REMOVE_IDLE
}
