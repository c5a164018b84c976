package belt.control.preview;

import belt.control.secret.LostValues;
import belt.control.update.WriterCheck.Survey;
import belt.model.DataChange;
import belt.model.Dialect;
import belt.model.LocalVolume;
import belt.model.Network;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import belt.model.preview.Exposures;
import belt.model.preview.Finding;
import belt.model.preview.Finding.Kind;
import belt.model.preview.Proposal;
import belt.model.preview.ServiceChanges;
import belt.store.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a change of services puts at risk. Previews, deployments and the writes of single services all ask here. Only the constructor
/// reads the store.
final class ServiceRisks {
    private record Loss(DataChange change, Kind kind) {}

    private final ServiceChanges changes;
    private final List<Network> networks;
    private final List<Finding> lostValues;
    private final List<Loss> losses = new ArrayList<>();

    /// The nodes of the affected volumes that held only the project's files at their last report.
    private final Map<String, NodeId> unwritten = new HashMap<>();

    /// @param trusted whether the client may learn if a value is one that a secret has had
    ServiceRisks(View view, Proposal proposal, ServiceChanges changes, boolean trusted) {
        this.changes = changes;
        lostValues =
                trusted && proposal.intent() != Proposal.Intent.PLACEMENT
                        ? LostValues.of(view, proposal, changes)
                        : List.of();
        networks = List.copyOf(view.networks());
        for (ServiceSpec spec : changes.stored()) {
            ServiceSpec before =
                    changes.current()
                            .getOrDefault(
                                    spec.name(),
                                    changes.background().predecessors().get(spec.name()));
            if (before != null
                    && !spec.labels().containsKey(ServiceSpec.ONE_OFF_LABEL)
                    && spec.settings().backupVolume().isEmpty()) {
                addLosses(view, before, spec);
            }
        }
    }

    /// As in Docker, a single service outside a Compose project gets other volumes without a question.
    private void addLosses(View view, ServiceSpec before, ServiceSpec spec) {
        Kind kind =
                changes.background().declared() || before.dialect() == Dialect.COMPOSE
                        ? Kind.DATA_LOSS
                        : Kind.WARNING;
        for (DataChange change : DataChange.between(before, spec)) {
            String volume = change.before().source();
            if (!change.before().local() || hasData(view, volume)) {
                losses.add(new Loss(change, kind));
                view.claim(volume)
                        .filter(claim ->
                                change.before().local()
                                        && isUnwritten(view.copies(volume).get(claim.node())))
                        .ifPresent(claim -> unwritten.put(volume, claim.node()));
            }
        }
    }

    /// Reports lag behind containers, so a claimed volume always counts.
    private static boolean hasData(View view, String volume) {
        return view.claim(volume).isPresent()
                || view.copies(volume).values().stream().anyMatch(LocalVolume::hasCurrentData);
    }

    private static boolean isUnwritten(@Nullable LocalVolume volume) {
        return volume != null && volume.hasOnlyShippedFiles();
    }

    /// Asks the nodes about the unwritten volumes, because a report may predate a write.
    List<Finding> find(Survey survey) throws InterruptedException {
        Map<NodeId, NodeVolumes> answers = survey.ask(Set.copyOf(unwritten.values()));
        var findings = new ArrayList<>(Exposures.of(changes, networks));
        for (Kind kind : List.of(Kind.WARNING, Kind.DATA_LOSS)) {
            List<String> texts =
                    losses.stream()
                            .filter(loss ->
                                    loss.kind() == kind
                                            && !isUnwritten(
                                                    loss.change().before().source(), answers))
                            .map(loss -> loss.change().text())
                            .toList();
            if (!texts.isEmpty()) {
                findings.add(new Finding(kind, String.join("; ", texts), texts, "", ""));
            }
        }
        findings.addAll(lostValues);
        return findings;
    }

    private boolean isUnwritten(String volume, Map<NodeId, NodeVolumes> answers) {
        NodeId node = unwritten.get(volume);
        return node != null
                && isUnwritten(
                        answers.getOrDefault(node, NodeVolumes.NONE).find(volume).orElse(null));
    }
}
