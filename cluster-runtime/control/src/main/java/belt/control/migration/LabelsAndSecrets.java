package belt.control.migration;

import belt.model.Cluster;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.state.MigrationMarker;
import belt.model.state.SecretForm;
import belt.store.Action;
import belt.store.SystemState;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Converts the cluster labels and secrets in which 0.2.0 and earlier stored belt's own state to resources, in one transaction. Secrets
/// keep their IDs, versions, times and ciphertext. Malformed labels stay labels.
final class LabelsAndSecrets {
    static final List<LabelForm<?>> LABELS =
            List.of(new OperationLabel(), new GroupPolicyLabel(), new GroupStatusLabel());

    /// Not converted: storing the last decision would publish its event a second time.
    private static final String DECISION = "belt.groups.decision";

    private LabelsAndSecrets() {}

    static Stream<List<Action>> transactions(View view) {
        Cluster cluster = view.cluster();
        if (cluster == null || SystemState.isMigrated(view)) {
            return Stream.empty();
        }
        var actions = new ArrayList<Action>();
        var labels = new TreeMap<>(cluster.spec().labels());
        labels.remove(DECISION);
        for (var label : new TreeMap<>(labels).entrySet()) {
            for (LabelForm<?> form : LABELS) {
                form.toResource(label.getKey(), label.getValue())
                        .ifPresent(resource -> {
                            labels.remove(label.getKey());
                            actions.add(new Action.PutResource(resource, Action.ANY_VERSION));
                        });
            }
        }
        // This also gives the data key to managers that dropped it while they ran 0.1.0.
        actions.add(
                new Action.PutCluster(
                        cluster.withSpec(cluster.spec().withLabels(labels)),
                        cluster.meta().version()));
        actions.add(
                new Action.MigrateSecrets(
                        view.files().stream().flatMap(file -> migrated(file).stream()).toList()));
        actions.add(new Action.PutResource(MigrationMarker.resource(), 0));
        return Stream.of(actions);
    }

    private static Optional<Action.MigratedSecret> migrated(StoredFile file) {
        return SecretForm.find(file)
                .map(form -> {
                    StoredResource resource = SecretLabels.toResource(form, file);
                    return new Action.MigratedSecret(
                            file.id(),
                            file.meta().version(),
                            resource.kind(),
                            resource.name(),
                            resource.payload());
                });
    }
}
