package belt.model;

/// The cluster's names for the services of compose files.
public final class ServiceName {
    private ServiceName() {}

    /// A name is a DNS label, so the dots of a key become hyphens.
    public static String of(String stack, String key) {
        return stack + "_" + key.replace('.', '-');
    }
}
