package belt.operations;

import belt.operations.workspace.invocation.Environment;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

/// The environment of an operation that nobody watches.
public final class SilentEnvironment {
    /// Where nobody can be asked.
    public static final Environment.Terminal NO_TERMINAL =
            new Environment.Terminal() {
                @Override
                public boolean interactive() {
                    return false;
                }

                @Override
                public Environment.Turn take() {
                    return () -> {};
                }
            };

    private SilentEnvironment() {}

    /// @param folder the working directory and belt's own
    /// @param in what comes from standard input
    public static Environment of(Path folder, Map<String, String> env, String in) {
        return new Environment(
                Map.copyOf(env),
                folder,
                folder,
                InstantSource.system(),
                new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)),
                NO_TERMINAL);
    }
}
