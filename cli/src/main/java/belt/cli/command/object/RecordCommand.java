package belt.cli.command.object;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.operations.applications.object.ChangeRecorder;
import belt.operations.applications.object.ClusterObjects;
import belt.operations.applications.object.ObjectProblem;
import belt.operations.workspace.plan.PlannedChange;
import java.io.IOException;
import java.nio.file.Files;

/// `belt record`.
final class RecordCommand implements Command {
    private final Opt<Integer> since =
            Opt.number("--since", "CHANGE")
                    .orElse(1)
                    .help("the first change that counts, as belt history numbers them (1)");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.AUTOMATE,
                        "record",
                        "Write what was changed in the cluster as a playbook")
                .arguments("FILE")
                .options(since)
                .example(
                        "belt record --since 12 shop.yaml",
                        "what change 12 and the later ones left")
                .example("belt play shop.yaml -e web_replicas=5", "the same in the cluster in use")
                .note(
                        "Services, networks, labels and availability of nodes. The image and the number of tasks of a service are"
                                + " variables. The content of secrets and configs is not recorded: create them first. Environment variables"
                                + " are in the file as they are in the cluster.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String file = call.argument(0);
        int first = call.get(since);
        ClusterObjects objects;
        objects = ChangeRecorder.record(call.apis().manager().client(), first);
        String name = "changes of " + call.cluster().name() + " since change " + first;
        return Execution.of(call, PlannedChange.create("file", file, ""))
                .run(() -> {
                    if (Files.exists(call.io().path(file))) {
                        call.prompt().confirm("Replace " + file + "?");
                    }
                    try {
                        AtomicFile.of(call.io().path(file))
                                .withMode("rw-------")
                                .write(new RecordedPlaybook(name, objects).text());
                    } catch (IOException e) {
                        throw new BeltException.InvalidInput(
                                        ObjectProblem.UNREADABLE,
                                        "cannot write " + file + ": " + FileFailure.reason(e),
                                        e)
                                .withRemedy("name a file in a folder that you may write");
                    }
                    call.out().answer(Result.of("file", file));
                    call.out().next("belt play " + file);
                });
    }
}
