package belt.cli;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.term.Io;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Durations;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Collectors;

/// `--watch`: repeats a read-only command and prints its output when it has changed: on a terminal in place of the
/// previous output, in a pipe below it, JSON on one line each time. Ends by Ctrl-C, and by `--timeout` where that is
/// given.
///
/// @param command shows something and changes nothing
/// @param call as it would be run once
record Watching(Command command, Call call) {
    private static final String CLEAR = "\u001b[H\u001b[2J\u001b[3J";
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    int run() throws InterruptedException {
        Duration every = Durations.parse(call.find(Globals.WATCH).orElseThrow());
        Duration pause = every.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : every;
        Deadline end =
                call.values().given(Globals.TIMEOUT)
                        ? Deadline.in(call.get(Globals.TIMEOUT))
                        : Deadline.in(Duration.ofDays(3650));
        String shown = look(); // a failure of the first run ends it
        show(shown);
        while (end.pause(pause)) {
            call.interrupts().check();
            String now = again(shown);
            if (!now.equals(shown)) {
                show(now);
                shown = now;
            }
        }
        return Exit.DONE;
    }

    /// Reports an unreachable node as a detail and keeps the previous output; the next run tries again.
    private String again(String before) throws InterruptedException {
        try {
            return look();
        } catch (BeltException.Unreachable e) {
            call.out().detail(String.valueOf(e.getMessage()));
            return before;
        }
    }

    private String look() throws InterruptedException {
        var bytes = new ByteArrayOutputStream();
        Io buffered = call.io().withOutput(new PrintStream(bytes, false, StandardCharsets.UTF_8));
        try (var once =
                Call.of(call.spec(), call.values(), buffered, call.tree(), call.interrupts())) {
            command.run(once);
        }
        buffered.out().flush();
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private void show(String text) {
        boolean terminal = call.io().terminals().out();
        boolean json = call.get(Globals.OUTPUT).equals("json");
        // line ends inside strings are escaped, so the remaining ones are only layout
        String laid =
                json ? text.lines().map(String::strip).collect(Collectors.joining()) + "\n" : text;
        call.io().out().print((terminal && !json ? CLEAR : "") + laid);
        call.io().out().flush();
    }
}
