package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.node.NodeNames;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.model.backup.VolumeHandover;
import belt.operations.applications.copy.NewDirectory;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.BackupRepository;
import belt.operations.data.volume.ClaimedVolume;
import belt.operations.data.volume.RestoreTargets;
import belt.operations.data.volume.SnapshotSource;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// `belt volume restore --to`.
record RestoreElsewhere(Call call, SnapshotSource.Request request) {
    int run() throws InterruptedException {
        List<String> sources = List.of(call.argument(0).split(",", -1));
        checkNames(sources);
        Optional<NewDirectory> directory =
                request.isToDirectory()
                        ? Optional.of(NewDirectory.at(call.io().environment(), request.to()))
                        : Optional.empty();
        ClusterClient manager = call.apis().manager().client();
        SnapshotSource source = SnapshotSource.of(manager, sources, request.targets());
        Optional<NodeSummary> node =
                call.arguments().size() > 1
                        ? Optional.of(NodeNames.require(call, manager, call.argument(1)))
                        : Optional.empty();
        return directory.isPresent()
                ? toDirectory(
                        source,
                        directory.get(),
                        node.orElseGet(() -> BackupRepository.defaultNode(manager, source.claim())))
                : toVolumes(source, RestoreTargets.of(manager, source, request.targets(), node));
    }

    private void checkNames(List<String> sources) {
        List<String> targets = request.targets();
        var seen = new HashSet<String>();
        for (String name : Stream.concat(sources.stream(), targets.stream()).toList()) {
            if (name.contains("{") || !ClaimLabel.isClaimable(name)) {
                throw invalid("'" + name + "' is not a valid volume name")
                        .withDetail("a directory needs a slash, as in --to ./data");
            }
            if (!seen.add(name)) {
                throw invalid("volume " + name + " is named twice")
                        .withDetail(
                                "to restore a volume from a snapshot with its own name, even one of another cluster, omit --to and pass --snapshot")
                        .withRemedy("belt volume snapshots " + name);
            }
        }
        if (!request.isToDirectory() && targets.size() != sources.size()) {
            throw invalid(
                    "--to needs one volume for each of %s, but has %s"
                            .formatted(call.argument(0), request.to()));
        }
        for (int i = 0; i < targets.size(); i++) {
            Optional<String> mismatch =
                    VolumeHandover.Part.findMismatch(sources.get(i), targets.get(i));
            if (mismatch.isPresent()) {
                throw invalid(mismatch.get());
            }
        }
    }

    private static BeltException invalid(String message) {
        return new BeltException.InvalidInput(CliProblem.BAD_ARGUMENTS, message);
    }

    private DataWiring wiring() {
        return new DataWiring(
                ClusterContext.of(call.invocation(), call.cluster()),
                call.interrupts()::handedOver);
    }

    private int toDirectory(SnapshotSource source, NewDirectory directory, NodeSummary node)
            throws InterruptedException {
        return Execution.of(
                        call,
                        PlannedChange.create(
                                "directory",
                                request.to(),
                                Phrase.of(
                                        "volume.restore-download",
                                        "the files of the snapshot {0} of {1}, through {2}",
                                        request.snapshot(),
                                        source.volumes(),
                                        node.hostname())))
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        wiring().directoryRestore().run(source, request, node, directory);
                    }
                    call.out()
                            .result(Result.of("directory", request.to(), "restored"), request.to());
                });
    }

    private int toVolumes(SnapshotSource source, RestoreTargets targets)
            throws InterruptedException {
        List<PlannedChange> plan =
                IntStream.range(0, targets.volumes().size())
                        .mapToObj(i ->
                                planned(source.volumes().get(i), targets.volumes().get(i), targets))
                        .toList();
        return Execution.of(call, plan)
                .guarded(() ->
                        targets.findLoss()
                                .ifPresent(loss -> call.risks().accept(loss, Risk.DATA_LOSS)))
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        wiring().crossRestore().run(source, request, targets);
                    }
                    for (String name : request.targets()) {
                        call.out().result(Result.of("volume", name, "restored"), name);
                    }
                });
    }

    private PlannedChange planned(String source, ClaimedVolume target, RestoreTargets targets) {
        List<String> stopped = target.runningServices();
        Phrase phrase =
                Phrase.of(
                        "volume.restore-other",
                        "the snapshot {0} of {1}, on {2}{3}",
                        request.snapshot(),
                        source,
                        targets.node().hostname(),
                        Phrase.of(
                                        "volume.restore-stops",
                                        "; {0} stopped while the data is exchanged",
                                        stopped)
                                .when(!stopped.isEmpty()));
        return targets.occupied().contains(target.name())
                ? PlannedChange.update("volume", target.name(), phrase)
                : PlannedChange.create("volume", target.name(), phrase);
    }
}
