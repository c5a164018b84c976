package belt.operations.workspace.state;

import belt.core.BeltException;

/// What a cluster may be called: its name is a folder and part of host names, bridges and tags.
public final class ClusterName {
    private static final int MAX_LENGTH = 40;

    private ClusterName() {}

    /// A valid name that resembles the name of a project or a directory.
    public static String derive(String text) {
        String plain = text.replaceAll("[^A-Za-z0-9_-]", "-");
        String name =
                plain.matches("[A-Za-z].*") && !plain.equals("active") ? plain : "app-" + plain;
        return name.substring(0, Math.min(name.length(), MAX_LENGTH));
    }

    /// @return the name
    static String check(String name) {
        if (name.length() > MAX_LENGTH
                || !name.matches("[A-Za-z][A-Za-z0-9_-]*")
                || name.equals("active")) {
            throw new BeltException.InvalidInput(
                            StateProblem.BAD_CLUSTER_NAME, "invalid cluster name '" + name + "'")
                    .withDetail("use up to 40 letters, digits and hyphens, starting with a letter");
        }
        return name;
    }
}
