package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.DeletedData;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.ProjectMount;
import belt.operations.access.api.Apis;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.ClaimedVolume;
import belt.operations.data.volume.RetainedCopy;
import belt.operations.data.volume.VolumeProblem;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// `belt volume rm`.
final class VolumeRm implements Command {
    private final Opt<Boolean> retained =
            Opt.flag("--retained").help("remove retained copies instead, by ID or volume name");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "volume rm", "Remove claimed volumes and their data")
                .arguments("VOLUME…")
                .options(retained)
                .example("belt volume rm shop_data", "delete the volume after belt stack rm shop")
                .example(
                        "belt volume rm --retained shop_data",
                        "delete the volume's retained copies to free space")
                .note(
                        "You cannot remove a volume while a service claims it. If the volume's node is down or no"
                                + " longer exists, only the claim is removed. The snapshots of deployments are deleted with the volume; copies left by a move or restore remain until they expire.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.has(retained)) {
            return removeCopies(call);
        }
        Apis apis = call.apis();
        List<ClaimedVolume> all = ClaimedVolume.list(apis.manager().client());
        List<ClaimedVolume> volumes =
                call.arguments().stream()
                        .distinct()
                        .map(name -> ClaimedVolume.require(all, name))
                        .toList();
        volumes.forEach(VolumeRm::requireUnused);
        String names = Risks.named(volumes.stream().map(ClaimedVolume::name).toList());
        return Execution.of(
                        call,
                        volumes,
                        each ->
                                PlannedChange.remove(
                                        "volume",
                                        each.name(),
                                        each.reachable()
                                                ? Phrase.of(
                                                        "volume.remove",
                                                        "with its data on {0}",
                                                        each.claim().hostname())
                                                : Phrase.of(
                                                        "volume.remove-claim",
                                                        "its claim on {0}",
                                                        each.claim().hostname())))
                .guarded(() ->
                        new DeletedData(call)
                                .showVolumes(
                                        volumes.stream()
                                                .filter(each ->
                                                        each.reachable()
                                                                && !ProjectMount.isNodePath(
                                                                        each.name()))
                                                .map(ClaimedVolume::name)
                                                .toList()))
                .guarded(() ->
                        call.risks()
                                .accept("the data in " + names + " will be lost", Risk.DATA_LOSS))
                .run(() -> {
                    for (ClaimedVolume volume : volumes) {
                        if (volume.reachable()) {
                            ClusterClient node =
                                    apis.of(
                                            apis.requireMachine(
                                                    apis.manager()
                                                            .client()
                                                            .nodes()
                                                            .require(volume.claim().nodeId())));
                            if (node.volumes().find(volume.name()).isPresent()) {
                                node.volumes().remove(volume.name());
                            }
                        }
                        apis.manager().client().volumes().removeClaim(volume.claim());
                        call.out()
                                .result(
                                        Result.of("volume", volume.name(), "removed"),
                                        volume.name());
                    }
                });
    }

    private static int removeCopies(Call call) throws InterruptedException {
        List<RetainedCopy> all =
                new DataWiring(ClusterContext.of(call.invocation(), call.cluster()))
                        .retainedCopies()
                        .list();
        List<RetainedCopy> copies =
                call.arguments().stream()
                        .flatMap(word -> select(all, word).stream())
                        .distinct()
                        .toList();
        for (RetainedCopy copy : copies) {
            copy.requireRemovable(call.apis().manager().client());
        }
        return Execution.of(
                        call,
                        copies,
                        each ->
                                PlannedChange.remove(
                                        "copy",
                                        each.id(),
                                        Phrase.of(
                                                "volume.remove-copy",
                                                "of volume {0} on {1}",
                                                each.volume(),
                                                each.node().hostname())))
                .guarded(() ->
                        call.risks()
                                .accept(
                                        "the data in "
                                                + Risks.named(
                                                        copies.stream()
                                                                .map(RetainedCopy::id)
                                                                .toList())
                                                + " will be deleted",
                                        Risk.DATA_LOSS))
                .run(() -> {
                    Apis apis = call.apis();
                    for (RetainedCopy copy : copies) {
                        copy.requireRemovable(apis.manager().client());

                        apis.of(call.apis().requireMachine(copy.node()))
                                .disk()
                                .removeCopy(copy.volume(), copy.id());
                        call.out().result(Result.of("copy", copy.id(), "removed"), copy.id());
                    }
                });
    }

    private static List<RetainedCopy> select(List<RetainedCopy> all, String volumeOrId) {
        List<RetainedCopy> ofVolume =
                all.stream().filter(each -> each.volume().equals(volumeOrId)).toList();
        return ofVolume.isEmpty() ? List.of(RetainedCopy.require(all, volumeOrId)) : ofVolume;
    }

    private static void requireUnused(ClaimedVolume volume) {
        if (!volume.services().isEmpty()) {
            throw new BeltException.Conflict(
                            VolumeProblem.IN_USE,
                            "volume "
                                    + volume.name()
                                    + " is claimed by "
                                    + Risks.named(volume.serviceNames()))
                    .withRemedy("belt service rm " + String.join(" ", volume.serviceNames()));
        }
    }
}
