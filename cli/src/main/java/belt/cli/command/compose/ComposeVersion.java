package belt.cli.command.compose;

import belt.cli.command.Build;
import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.json.Json;
import java.util.Map;

/// `belt compose version`.
final class ComposeVersion implements Command {
    /// Installation scripts compare this with the oldest Docker Compose that can read their files, and some require version 2.
    private static final String COMPOSE_VERSION = "2.40.0";

    private enum Format {
        PRETTY,
        JSON
    }

    private final Opt<Boolean> brief = Opt.flag("--short").help("print only the version number");
    private final Opt<Format> format =
            Opt.of("-f, --format", "FORMAT", text -> Globals.choice(Format.values(), text))
                    .orElse(Format.PRETTY)
                    .help("output format: pretty or json");

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose version",
                                "Print a Docker Compose version for scripts that check it")
                        .target(Spec.Target.NONE)
                        .options(brief, format)
                        .example("belt compose version", "print the version as Docker Compose does")
                        .example("belt compose version --short", "print only the number")
                        .note("For the version of belt itself, run belt version.")
                        .unrecorded();
        return new ProjectOptions("--file", "-p, --project-name").addTo(spec);
    }

    @Override
    public int run(Call call) {
        Result result = Result.of("version", "compose").with("version", COMPOSE_VERSION);
        if (call.has(brief)) {
            call.out().answer(result, COMPOSE_VERSION);
        } else if (call.get(format) == Format.JSON) {
            call.out().answer(result, Json.compact(Map.of("version", "v" + COMPOSE_VERSION)));
        } else {
            call.out().answer(result, "Docker Compose version v" + COMPOSE_VERSION);
            call.out().say("emulated by belt " + Build.VERSION);
        }
        return Exit.DONE;
    }
}
