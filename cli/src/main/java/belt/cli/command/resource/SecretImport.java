package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Spec;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.TextFile;
import belt.operations.applications.compose.DotEnvImport;
import belt.operations.workspace.invocation.ProjectSettings;
import belt.operations.workspace.invocation.RequestProblem;
import java.nio.file.Path;
import java.util.Optional;

/// `belt secret import`.
final class SecretImport implements Command {
    private final SecretInput input = new SecretInput();
    private final SecretChange change = new SecretChange();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "secret import",
                                "Store the variables of a .env file as a project's secrets")
                        .arguments("[FILE]")
                        .executingItsPlan()
                        .options(input.command)
                        .example(
                                "belt secret import .env",
                                "store its variables for the project in this directory")
                        .example(
                                "belt secret import --from-command 'age -d -i key.txt env.age'",
                                "import an encrypted file")
                        .note(
                                "FILE is read as Docker Compose reads .env; use - for standard input. Variables that belt itself needs, such as an"
                                        + " image tag, are skipped. See belt help secrets.");
        return change.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String project = change.project(call);
        Optional<String> file = call.arguments().stream().findFirst();
        file.filter(name -> !name.equals("-")).ifPresent(name -> requireOwn(call, name));
        String source = file.filter(name -> !name.equals("-")).orElse("the input");
        String text = TextFile.decode(source, input.read(call, file));
        return change.set(
                call,
                project,
                stored -> {
                    DotEnvImport found =
                            DotEnvImport.of(
                                    source,
                                    text,
                                    call.io().environment(),
                                    (names, variables) ->
                                            change.options.tryWith(call, names, variables),
                                    stored);
                    found.skipped()
                            .forEach((name, why) ->
                                    call.out().warnOnce(name + " is not stored: " + why));
                    if (found.values().isEmpty()) {
                        throw new BeltException.InvalidInput(
                                RequestProblem.BAD_VALUE,
                                source + " has no variable that can be stored");
                    }
                    return found.values();
                });
    }

    private static void requireOwn(Call call, String file) {
        Path real = ProjectSettings.real(call.io().path(file));
        Optional<String> owner =
                call.io().project().map(project -> project.variables().foreignFiles().get(real));
        if (owner.isPresent()) {
            throw new BeltException.Refused(
                            CliProblem.OTHER_ENVIRONMENT,
                            "%s has the variables of environment %s, but %s is selected"
                                    .formatted(
                                            file,
                                            owner.get(),
                                            call.io().environment().environmentName()))
                    .withDetail("nothing was stored");
        }
    }
}
