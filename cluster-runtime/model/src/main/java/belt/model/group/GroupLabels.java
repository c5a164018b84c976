package belt.model.group;

/// The labels of the cluster in which `belt up` and the controller of groups keep their state.
public final class GroupLabels {
    private static final String PREFIX = "belt.groups.";

    /// The groups and the controller's settings, as the file has them.
    public static final String RULES = PREFIX + "rules";

    /// What the controller reports, and must remember when it starts again.
    public static final String STATUS = PREFIX + "status";

    /// Its last decision: time, group and text, with tabs between them. Each new value is an event.
    public static final String DECISION = PREFIX + "decision";

    /// The name of the controller's service.
    public static final String SERVICE = "belt-autoscale";

    /// On that service, and on the managers that have its program: a digest of the program.
    public static final String PROGRAM = PREFIX + "program";

    /// The variable that says that belt runs on a manager, with that node's address. It asks no other, and has no account but its environment.
    public static final String OWN_NODE = "BELT_OWN_NODE";

    /// The type of these events.
    public static final String EVENT = "group";

    private GroupLabels() {}
}
