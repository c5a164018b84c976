package belt.operations.data.volume;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.provision.ssh.RemoteCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// The shell scripts that a move runs on the nodes. Each documents its arguments.
enum MoveScript {
    MEASURE("measure.sh"),
    SEND("send.sh"),
    LISTEN("listen.sh"),
    RECEIVE("receive.sh"),
    LEGACY_COPIES("legacy-copies.sh");

    /// Reading or removing millions of files prints nothing.
    private static final Duration SILENCE = Duration.ofHours(6);

    private final String file;

    MoveScript(String file) {
        this.file = file;
    }

    RemoteCommand command(List<String> arguments) {
        return RemoteCommand.of(text(arguments)).root().allowing(SILENCE);
    }

    String text(List<String> arguments) {
        try (InputStream in =
                Objects.requireNonNull(MoveScript.class.getResourceAsStream(file), file)) {
            return "export LC_ALL=C PATH=\"$PATH:/usr/sbin:/sbin\"\nset -- "
                    + ShellWords.join(arguments)
                    + "\n"
                    + new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new BeltException.Bug("cannot read " + file, e);
        }
    }
}
