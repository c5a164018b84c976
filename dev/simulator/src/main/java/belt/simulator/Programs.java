package belt.simulator;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Runs programs of this host to their end.
public final class Programs {
    private Programs() {}

    public static void run(String... words)
            throws IOException, InterruptedException, SimulationFailed {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int code = process.waitFor();
        if (code != 0) {
            throw new SimulationFailed(
                    String.join(" ", List.of(words)) + " ended with " + code + ": " + said);
        }
    }
}
