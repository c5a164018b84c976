package belt.control.migration;

import belt.model.Availability;
import belt.model.ClusterRestore;
import belt.model.Node;
import belt.model.NodeSettings;
import belt.model.ServiceVolumes;
import belt.model.VolumeClaim;
import belt.model.drain.Drain;
import belt.store.Action;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Converts the node label in which 0.4.0 and earlier kept the former availability during a drain. The node becomes drained for
/// maintenance, so the interrupted command or `belt op cancel` releases it.
final class EvacuatedLabel {
    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(10);
    private static final int NAME_LENGTH = 8;

    private EvacuatedLabel() {}

    static Stream<List<Action>> transactions(View view) {
        return view.nodes().stream()
                .filter(node -> node.spec().labels().containsKey(NodeSettings.OBSOLETE_DRAIN_LABEL))
                .map(node -> convert(view, node));
    }

    private static List<Action> convert(View view, Node node) {
        var actions = new ArrayList<Action>();
        actions.add(
                new Action.SetNodeSpec(
                        node.id(),
                        node.spec().withoutLabel(NodeSettings.OBSOLETE_DRAIN_LABEL),
                        node.meta().version()));
        if (node.spec().availability() == Availability.DRAIN) {
            Instant since = node.meta().updatedAt();
            var member =
                    new Drain.Member(
                            node.id(),
                            node.description().hostname(),
                            Drain.Stage.EMPTY,
                            former(node),
                            since,
                            waitingSlots(view, node),
                            0);
            var drain =
                    new Drain(
                            Drain.Purpose.MAINTENANCE,
                            "",
                            "",
                            RETURN_TIMEOUT,
                            List.of(),
                            Drain.State.HELD,
                            since,
                            List.of(member),
                            "",
                            List.of(),
                            List.of(),
                            view.restore().map(ClusterRestore::incarnation).orElse(""));
            actions.add(
                    new Action.PutResource(
                            Drain.KIND.encode(node.id().value().substring(0, NAME_LENGTH), drain),
                            Action.ANY_VERSION));
        }
        return actions;
    }

    /// A value that this version does not know leaves the node drained.
    private static Availability former(Node node) {
        String word = node.spec().labels().get(NodeSettings.OBSOLETE_DRAIN_LABEL);
        return Stream.of(Availability.values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst()
                .orElse(Availability.DRAIN);
    }

    /// The slots that wait for the node's claimed volumes.
    private static List<Drain.Slots> waitingSlots(View view, Node node) {
        List<String> claimed =
                view.claims().stream()
                        .filter(claim -> claim.node().equals(node.id()))
                        .map(VolumeClaim::volume)
                        .toList();
        return view.services().stream()
                .filter(service ->
                        claimed.stream().anyMatch(new ServiceVolumes(service.spec())::uses))
                .map(service ->
                        new Drain.Slots(
                                service.id(),
                                LongStream.rangeClosed(1, service.spec().replicas())
                                        .filter(slot ->
                                                !Collections.disjoint(
                                                        claimed,
                                                        new ServiceVolumes(service.spec())
                                                                .usedIn(slot)))
                                        .boxed()
                                        .toList()))
                .filter(slots -> !slots.numbers().isEmpty())
                .toList();
    }
}
