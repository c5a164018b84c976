package belt.model;

/// A device of the node in a container.
///
/// @param source its path on the node
/// @param target its path in the container
/// @param permissions any of `r` (read), `w` (write) and `m` (mknod)
public record Device(String source, String target, String permissions) {
    public static final String ALL_PERMISSIONS = "rwm";

    /// Parses `SOURCE[:TARGET][:PERMISSIONS]`.
    ///
    /// @throws IllegalArgumentException if the text has another form
    public static Device parse(String text) {
        String[] parts = text.split(":", 3);
        boolean hasTarget = parts.length == 3 || (parts.length == 2 && parts[1].startsWith("/"));
        var device =
                new Device(
                        parts[0],
                        parts[hasTarget ? 1 : 0],
                        parts.length > (hasTarget ? 2 : 1)
                                ? parts[parts.length - 1]
                                : ALL_PERMISSIONS);
        if (!device.isValid()) {
            throw new IllegalArgumentException("expected /SOURCE[:/TARGET][:rwm]");
        }
        return device;
    }

    public boolean isValid() {
        return source.startsWith("/")
                && target.startsWith("/")
                && permissions.matches("[rwm]{1,3}");
    }
}
