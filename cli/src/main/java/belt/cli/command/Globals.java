package belt.cli.command;

import belt.cli.term.ColorMode;
import belt.core.BeltException;
import belt.core.Durations;
import belt.core.Nearest;
import belt.core.NodePattern;
import belt.operations.workspace.invocation.FailLimit;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The options that every command takes, before or behind its name. Where a command declares an option of the same name
/// (docker's `-p`, `-q`, `-f`), the command's meaning wins. Those of {@link #ACCEPTED} that are not among {@link #ALL} mean
/// something only to commands that name them in their {@link Spec}.
public final class Globals {
    public static final Opt<String> CONTEXT =
            Opt.text("-c, --context", "NAME").help("use this cluster instead of the current one");
    public static final Opt<String> ENVIRONMENT =
            Opt.text("-e, --environment", "NAME").help("use this environment of the cluster file");
    public static final Opt<List<String>> NODES =
            Opt.commaList("-n, --host, --nodes", "SELECTOR")
                    .help("nodes to operate on or send the request to");
    public static final Opt<String> OUTPUT =
            Opt.text("-o, --output", "FORMAT")
                    .orElse("table")
                    .help(
                            "output format: table, wide, json, yaml, csv, name, jsonpath=… or template=…");
    public static final Opt<Boolean> QUIET =
            Opt.flag("-q, --quiet").help("print only names or IDs, without progress");
    public static final Opt<Integer> VERBOSE =
            Opt.count("-v, --verbose").help("show more detail; repeat for debug output");
    public static final Opt<Boolean> YES =
            Opt.flag("-y, --yes").help("answer yes to prompts (does not imply --accept-risk)");
    public static final Opt<List<Risk>> ACCEPT_RISK =
            Opt.of("--accept-risk", "LIST", Risk::parseList)
                    .orElse(List.of())
                    .help(
                            "accept a risk: data-loss, lose-quorum, lose-access, expose, config-change or cost");
    public static final Opt<Boolean> STRICT_HOST_KEYS =
            Opt.flag("--strict-host-keys").help("prompt before trusting an unknown SSH host key");
    public static final Opt<Boolean> PLAN =
            Opt.flag("--plan").help("preview the changes without applying them");
    public static final Opt<Boolean> DRY_RUN = Opt.flag("--dry-run").help("alias for --plan");
    public static final Opt<Boolean> EXPLAIN =
            Opt.flag("--explain").help("show how the command line was parsed and exit");
    public static final Opt<Boolean> EXIT_CODE =
            Opt.flag("--exit-code").help("with --plan, exit with code 3 if there are changes");
    public static final Opt<Boolean> DETACH =
            Opt.flag("--detach").help("return without waiting for the operation to finish");
    public static final Opt<Duration> TIMEOUT =
            Opt.of("--timeout", "DURATION", Durations::parse)
                    .orElse(Duration.ofMinutes(10))
                    .help("maximum time to wait (default 10m)");
    public static final Opt<Integer> PARALLEL =
            Opt.number("-p, --parallel", "N")
                    .orElse(16)
                    .help("number of nodes to process concurrently (default 16)");
    public static final Opt<FailLimit> MAX_FAIL =
            Opt.of("--max-fail", "N|P%", FailLimit::parse)
                    .help("skip the remaining nodes once more than this many have failed");
    public static final Opt<Integer> CANARY =
            Opt.of("--canary", "N", Globals::count)
                    .orElse(0)
                    .help("process this many nodes first, and stop if any of them fails");
    public static final Opt<String> WATCH =
            Opt.maybe("--watch", "DURATION", "2s")
                    .help("refresh at this interval and show changes (default 2s)");
    public static final Opt<String> PROGRESS =
            Opt.of("--progress", "KIND", Globals::progressKind)
                    .orElse("auto")
                    .help("progress output: auto, tty, plain, json or off");
    public static final Opt<ColorMode> COLOR =
            Opt.of("--color", "WHEN", text -> choice(ColorMode.values(), text))
                    .orElse(ColorMode.AUTO)
                    .help("when to use color: auto, always or never");
    public static final Opt<Integer> MAX_NAMES =
            Opt.number("--max-names", "N")
                    .orElse(NodePattern.LIMIT)
                    .help("maximum number of names that patterns can expand to (default 10000)");
    public static final Opt<Boolean> HELP = Opt.flag("-h, --help").help("show this help");

    /// In the order of the help.
    public static final List<Opt<?>> ALL =
            List.of(
                    CONTEXT,
                    ENVIRONMENT,
                    NODES,
                    OUTPUT,
                    QUIET,
                    VERBOSE,
                    YES,
                    ACCEPT_RISK,
                    STRICT_HOST_KEYS,
                    PLAN,
                    DRY_RUN,
                    EXIT_CODE,
                    EXPLAIN,
                    TIMEOUT,
                    PARALLEL,
                    PROGRESS,
                    COLOR,
                    MAX_NAMES,
                    HELP);

    /// Options that are accepted anywhere. {@link UnusedOptions} handles those that a command does not support.
    public static final List<Opt<?>> ACCEPTED =
            Stream.concat(ALL.stream(), Stream.of(DETACH, MAX_FAIL, CANARY, WATCH)).toList();

    /// The options that commands such as `shell` and `apply` pass on to the commands that they run.
    public static final List<Opt<?>> INHERITED =
            List.of(CONTEXT, ENVIRONMENT, STRICT_HOST_KEYS, TIMEOUT, PARALLEL, MAX_NAMES);

    private static final List<String> PROGRESS_KINDS =
            List.of("auto", "tty", "plain", "json", "off");

    private Globals() {}

    private static int count(String text) {
        if (!text.matches("\\d{1,6}")) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "invalid number of nodes '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    private static String progressKind(String text) {
        if (text.equals("quiet")) {
            return "off"; // Docker Compose's name for it
        }
        if (!PROGRESS_KINDS.contains(text)) {
            throw notAmong(text, PROGRESS_KINDS);
        }
        return text;
    }

    /// Reads an enum's constant as written on the command line: lower case, `-` for `_`.
    ///
    /// @throws BeltException.InvalidInput naming the choices and the nearest of them
    public static <E extends Enum<E>> E choice(E[] choices, String text) {
        for (E each : choices) {
            if (word(each).equals(text)) {
                return each;
            }
        }
        throw notAmong(text, Arrays.stream(choices).map(Globals::word).toList());
    }

    /// How an enum's constant is written on the command line.
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The error for a word that is not one of the choices.
    public static BeltException notAmong(String text, List<String> choices) {
        String hint = Nearest.hint(text, choices);
        return new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        "'" + text + "' is not one of " + String.join(", ", choices))
                .withDetail(hint.isEmpty() ? "valid values: " + String.join(", ", choices) : hint);
    }
}
