package belt.operations.data.volume;

import belt.core.shell.ShellScript;
import belt.core.shell.VolumeView;
import belt.provision.ssh.RemoteCommand;
import java.time.Duration;
import java.util.List;

/// The shell scripts that a move runs on the nodes. Each documents its arguments.
enum MoveScript {
    MEASURE("measure.sh"),
    SEND("send.sh"),
    LISTEN("listen.sh"),
    RECEIVE("receive.sh");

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
        return "export LC_ALL=C PATH=\"$PATH:/usr/sbin:/sbin\"\n"
                + (this == SEND ? VolumeView.function().text() : "")
                + ShellScript.load(MoveScript.class, file).withArguments(arguments).text();
    }
}
