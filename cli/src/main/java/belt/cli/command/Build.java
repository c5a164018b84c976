package belt.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/// What this build of belt is.
public final class Build {
    /// Version as in the root pom, for example `1.2.0`.
    public static final String VERSION = resource();

    private Build() {}

    /// The commit that was built, `d35f5234`, or `d35f5234.changed` if the sources differed from it; empty if unknown. The
    /// launcher says it, so that a commit needs no new build.
    public static String commit() {
        return System.getProperty("belt.commit", "");
    }

    /// The version with the commit, `1.2.0+d35f5234`.
    public static String text() {
        return commit().isEmpty() ? VERSION : VERSION + "+" + commit();
    }

    private static String resource() {
        try (InputStream in = Build.class.getResourceAsStream("version.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.US_ASCII)
                    .strip();
        } catch (IOException _) {
            return "unknown";
        }
    }
}
