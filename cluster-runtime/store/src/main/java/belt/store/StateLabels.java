package belt.store;

import belt.model.Cluster;
import belt.model.Meta;
import belt.model.StoredResource;
import belt.model.state.GroupPolicy;
import belt.model.state.MigrationMarker;
import belt.model.state.legacy.LabelForm;
import belt.model.state.legacy.LegacyForms;
import java.util.HashMap;

/// Selects the resources that a client of `/swarm` sees as cluster labels.
public enum StateLabels {
    /// Only the group rules. They are configuration, so changing them also changes the cluster's version.
    RULES,
    /// All state that older versions keep in labels, under a version that changes with any of it.
    ALL;

    /// The cluster as the client sees it.
    public Cluster show(View view, Cluster cluster) {
        var labels = new HashMap<>(cluster.spec().labels());
        for (LabelForm<?> form : LegacyForms.LABELS) {
            if (this == ALL || form.type().equals(GroupPolicy.KIND)) {
                view.resources(form.type())
                        .forEach(each -> labels.put(form.key(each.name()), form.toText(each)));
            }
        }
        Meta meta =
                view.resource(MigrationMarker.KIND, MigrationMarker.NAME)
                        .map(StoredResource::meta)
                        .filter(marker ->
                                this == ALL && marker.version() > cluster.meta().version())
                        .map(marker -> cluster.meta().next(marker.version(), marker.updatedAt()))
                        .orElse(cluster.meta());
        return cluster.withSpec(cluster.spec().withLabels(labels)).withMeta(meta);
    }
}
