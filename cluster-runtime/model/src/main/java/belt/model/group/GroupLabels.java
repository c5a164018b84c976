package belt.model.group;

/// Names and labels of the autoscaler's service.
public final class GroupLabels {
    private static final String PREFIX = "belt.groups.";

    /// The name of the controller's service.
    public static final String SERVICE = "belt-autoscale";

    /// On that service, and on the managers that have its program: a digest of the program.
    public static final String PROGRAM = PREFIX + "program";

    /// The variable that says that belt runs on a manager, with that node's address. It asks no other, and has no account but its environment.
    public static final String OWN_NODE = "BELT_OWN_NODE";

    /// The type of the events that report its decisions.
    public static final String EVENT = "group";

    private GroupLabels() {}
}
