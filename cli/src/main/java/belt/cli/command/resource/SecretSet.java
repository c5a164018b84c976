package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.SecretReferences;
import belt.model.state.StoredSecret;
import belt.operations.workspace.invocation.RequestProblem;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/// `belt secret set`.
final class SecretSet implements Command {
    private final SecretInput input = new SecretInput();
    private final Opt<String> file =
            Opt.text("--from-file", "FILE").help("read the value from a file");
    private final Opt<Boolean> keepNewline =
            Opt.flag("--keep-newline").help("keep a line break at the end of the value");
    private final SecretChange change = new SecretChange();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "secret set",
                                "Store or rotate a secret that a project's variables use")
                        .arguments("NAME…") // a surplus argument may be the value, which the parser
                        // would repeat
                        .executingItsPlan()
                        .options(file, input.command, keepNewline)
                        .unrecorded()
                        .example(
                                "belt secret set DB_PASSWORD",
                                "prompt for the value, or read it from standard input")
                        .example(
                                "belt secret set -p shop API_KEY --from-command 'pass show shop/api'",
                                "take it from a password manager")
                        .note(
                                "Compose files use the value as ${NAME}, or as a secret with environment: NAME. The command replaces the"
                                        + " containers that have an earlier value, and waits for them. See belt help secrets.");
        return change.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String name = call.argument(0);
        if (!SecretReferences.isStorable(name) || call.arguments().size() > 1) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "the only argument must be the name of a variable, such as DB_PASSWORD")
                    .withDetail(
                            "the value is never an argument, and HOME, PWD and COMPOSE_… cannot be stored")
                    .withRemedy("belt secret set --help");
        }
        String project = change.project(call);
        Secret value = value(call, name);
        StoredSecret.findFault(value)
                .ifPresent(fault -> {
                    throw refusal(name, fault);
                });
        return change.set(call, project, _ -> Map.of(name, value));
    }

    private Secret value(Call call, String name) throws InterruptedException {
        boolean piped = !call.given(file) && !call.given(input.command);
        if (piped && call.io().terminals().in()) {
            return call.prompt().secret("Value of " + name + ":", _ -> true).orElse(Secret.of(""));
        }
        byte[] bytes =
                input.read(
                        call,
                        piped ? Optional.of("-") : call.find(file).filter(_ -> call.given(file)));
        try {
            String text =
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return Secret.of(call.has(keepNewline) ? text : text.replaceFirst("\\r?\\n\\z", ""));
        } catch (CharacterCodingException _) {
            throw refusal(name, "is not UTF-8 text");
        }
    }

    private static BeltException refusal(String name, String fault) {
        return new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE, "the value of " + name + " " + fault)
                .withDetail("nothing was changed");
    }
}
