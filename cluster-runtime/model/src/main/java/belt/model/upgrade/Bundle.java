package belt.model.upgrade;

import java.util.Optional;

/// A node bundle that an admin has chosen.
///
/// @param architecture as `uname -m` reports it
/// @param digest the SHA-256 of its archive
/// @param setup identifies the files outside the bundle that it needs, such as the systemd unit. A node installs by itself only a bundle
///     with the setup of its present one
public record Bundle(
        String version, String architecture, String digest, long sizeBytes, String setup) {

    private static final long MAX_BYTES = 4L << 30;

    /// Why it is invalid; empty if it is valid. The version and the digest become file names.
    public Optional<String> findFault() {
        if (!version.matches("[A-Za-z0-9][A-Za-z0-9._+-]{0,99}") || version.equals("current")) {
            return Optional.of("invalid bundle version '" + version + "'");
        }
        if (!digest.matches("[0-9a-f]{64}")) {
            return Optional.of("invalid bundle digest '" + digest + "'");
        }
        if (sizeBytes <= 0 || sizeBytes > MAX_BYTES) {
            return Optional.of("invalid bundle size " + sizeBytes);
        }
        if (!architecture.matches("\\w{1,32}") || !setup.matches("\\w{1,64}")) {
            return Optional.of(
                    "invalid architecture '" + architecture + "' or setup '" + setup + "'");
        }
        return Optional.empty();
    }
}
