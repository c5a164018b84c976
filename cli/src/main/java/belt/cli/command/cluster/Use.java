package belt.cli.command.cluster;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.core.TextFile;
import belt.operations.access.operator.CredentialImport;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.PipelineCredential;
import belt.operations.workspace.state.SecretWords;
import java.io.IOException;

/// `belt use`.
final class Use implements Command {
    private final Opt<String> credential =
            Opt.text("--import", "FILE")
                    .help(
                            "add a cluster from an operator's credential in this file, or - for standard input");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.CLUSTERS, "use", "Set or show the current cluster")
                .target(Spec.Target.NAMED_CLUSTER)
                .arguments("[CLUSTER]")
                .options(credential)
                .example("belt use demo", "use demo in this directory and its subdirectories")
                .example("belt use", "print the current cluster")
                .example("belt use --import ada.credential", "get access to a colleague's cluster")
                .note("To select a cluster for a single command, use --context or BELT_CONTEXT.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.given(credential)) {
            return importCredential(call, read(call, call.get(credential)));
        }
        if (call.arguments().isEmpty()) {
            String name = call.cluster().name();
            call.out().answer(Result.of("cluster", name), name);
            return Exit.DONE;
        }
        String name = call.onCluster(call.argument(0)).cluster().name();
        call.find(Globals.CONTEXT)
                .filter(other -> !other.equals(name))
                .ifPresent(other ->
                        call.out()
                                .warn(
                                        "commands use cluster "
                                                + other
                                                + " until you unset BELT_CONTEXT"));
        String before = call.workspace().active().orElse("none");
        return Execution.of(
                        call,
                        PlannedChange.update("cluster", "in use", Phrase.transition(before, name)))
                .run(() -> {
                    call.workspace().use(name);
                    call.out().answer(Result.of("cluster", name), name);
                });
    }

    private static PipelineCredential read(Call call, String file) {
        if (!SecretWords.redacted(file).equals(file)) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "--import takes a file, because other users can see a command's arguments")
                    .withRemedy("belt use --import FILE");
        }
        String source = file.equals("-") ? "standard input" : file;
        try {
            byte[] bytes =
                    file.equals("-")
                            ? LimitedInput.read(source, call.io().in(), LimitedInput.TEXT_BYTES)
                            : LimitedInput.read(call.io().path(file), LimitedInput.TEXT_BYTES);
            return PipelineCredential.decode(source, TextFile.decode(source, bytes));
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE,
                    source + " cannot be read: " + FileFailure.reason(e),
                    e);
        }
    }

    private static int importCredential(Call asked, PipelineCredential credential)
            throws InterruptedException {
        String name = credential.cluster();
        Call named = asked.arguments().isEmpty() ? asked : asked.onCluster(asked.argument(0));
        named.requireSelected(name, "the credential");
        Call call = named.onCluster(name);
        var work = new CredentialImport(call.workspace(), credential, call.io().clock());
        Execution execution =
                work.check().isEmpty()
                        ? Execution.of(call, PlannedChange.create("credential", name, ""))
                        : Execution.of(call, PlannedChange.update("credential", name, ""))
                                .asking(
                                        "Replace your credential and directory for cluster "
                                                + name
                                                + "?");
        return execution.run(() -> {
            ClusterState cluster = work.run();
            call.workspace().use(name);
            FolderRole.findOperator(cluster)
                    .ifPresent(operator ->
                            call.out()
                                    .say(
                                            "you are "
                                                    + operator.name()
                                                    + ", with the role "
                                                    + operator.role()));
            call.out().answer(Result.of("cluster", name), name);
            call.out().next("belt service ls");
        });
    }
}
