package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Opt;
import belt.cli.command.TimeOption;
import belt.client.ClusterClient;
import belt.client.LogClient;
import belt.core.BeltException;
import belt.operations.workspace.invocation.RequestProblem;
import java.io.PrintStream;
import java.time.Instant;

/// The options that all commands for task logs share.
public final class LogOptions {
    private final Opt<Boolean> follow =
            Opt.flag("-f, --follow").help("follow the output, including that of new tasks");
    private final Opt<String> tail;
    private final Opt<String> since =
            Opt.text("--since", "TIME")
                    .help("show logs since a timestamp or a relative time such as 10m");
    private final Opt<String> until =
            Opt.text("--until", "TIME")
                    .help("show logs up to a timestamp or a relative time such as 10m");
    private final Opt<Boolean> timestamps = Opt.flag("-t, --timestamps").help("show timestamps");
    private final Opt<Boolean> raw;

    public LogOptions() {
        this("--tail", "--raw");
    }

    /// With other names for two options.
    public LogOptions(String tailNames, String rawNames) {
        tail =
                Opt.text(tailNames, "N")
                        .orElse("all")
                        .help("number of lines to show from the end of each replica's log");
        raw = Opt.flag(rawNames).help("do not prefix lines with the task name");
    }

    public Opt<?>[] all() {
        return new Opt<?>[] {follow, tail, since, until, timestamps, raw};
    }

    public LogClient.Query query(Call call) {
        String lines = call.get(tail);
        Instant now = call.io().clock().instant();
        Instant start = TimeOption.find(call, since, now);
        Instant end = TimeOption.find(call, until, now);
        if (start != null && end != null && end.isBefore(start)) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "--until "
                            + call.find(until).orElseThrow()
                            + " is earlier than --since "
                            + call.find(since).orElseThrow());
        }
        return new LogClient.Query(
                lines.equals("all") ? -1 : Numbers.count(lines),
                call.has(follow) && (end == null || end.isAfter(now)),
                start,
                end,
                call.has(timestamps));
    }

    /// @param err gets the containers' standard error
    public LogPrinter printer(Call call, ClusterClient client, PrintStream err) {
        return new LogPrinter(call, client, query(call), !call.has(raw), err);
    }
}
