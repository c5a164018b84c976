package belt.operations.workspace.invocation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The environment in which the user ran sudo. Linux keeps it with the sudo process, which waits for its command.
///
/// @param direct whether sudo started this process itself
record SudoCaller(Map<String, String> env, boolean direct) {
    /// @return empty if no sudo is among the ancestors of this process, or the system does not show its environment
    static Optional<SudoCaller> find() {
        Optional<ProcessHandle> ancestor = ProcessHandle.current().parent();
        try {
            for (boolean direct = true; ancestor.isPresent(); direct = false) {
                Path process = Path.of("/proc", Long.toString(ancestor.get().pid()));
                if (read(process.resolve("comm")).strip().matches("sudo(-rs|\\.ws)?")) {
                    return Optional.of(
                            new SudoCaller(parse(read(process.resolve("environ"))), direct));
                }
                ancestor = ancestor.get().parent();
            }
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    private static Map<String, String> parse(String block) {
        var env = new HashMap<String, String>();
        for (String entry : block.split("\0", -1)) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                env.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return env;
    }

    /// Omits the values, which may be secret.
    @Override
    public String toString() {
        return env.keySet().toString();
    }
}
