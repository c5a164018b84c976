package belt.farm;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// One command of an SSH session.
///
/// @param sudo whether it was started with `sudo`
record Execution(
        SimulatedMachine machine,
        Script script,
        boolean sudo,
        InputStream in,
        OutputStream out,
        OutputStream err) {
    void print(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /// @return the exit code
    int fail(int code, String message) throws IOException {
        err.write((message + "\n").getBytes(StandardCharsets.UTF_8));
        err.flush();
        return code;
    }

    String readInput() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
}
