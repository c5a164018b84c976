package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.model.Cluster;
import belt.model.StoredResource;
import belt.model.state.GroupPolicy;
import belt.model.state.MigrationMarker;
import belt.model.state.legacy.LabelForm;
import belt.model.state.legacy.LegacyForms;
import belt.store.Action;
import belt.store.StateLabels;
import belt.store.SystemState;
import belt.store.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The labels of a cluster update, split into those that stay labels and the changes to resources that the others stand for.
///
/// @param cluster the stored cluster that the update applies to
/// @param changesRules whether the group rules are among the changed resources
record LabelUpdate(
        Cluster cluster, Map<String, String> labels, List<Action> actions, boolean changesRules) {
    /// @param version the version that the client saw
    static LabelUpdate of(View view, StateLabels visible, long version, Map<String, String> sent) {
        Cluster cluster = Optional.ofNullable(view.cluster()).orElseThrow(SwarmTexts::noCluster);
        Cluster shown = visible.show(view, cluster);
        if (shown.meta().version() != version) {
            throw SwarmTexts.outOfSequence();
        }
        if (!SystemState.isMigrated(view)) {
            return new LabelUpdate(cluster, sent, List.of(), false);
        }
        var labels = new HashMap<>(sent);
        var actions = new ArrayList<Action>();
        boolean changesRules = false;
        for (LabelForm<?> form : LegacyForms.LABELS) {
            List<Action> changes = changes(form, shown.spec().labels(), sent);
            actions.addAll(changes);
            changesRules |= form.type().equals(GroupPolicy.KIND) && !changes.isEmpty();
            form.toResources(sent).forEach(each -> labels.remove(form.key(each.name())));
        }
        if (!actions.isEmpty()) {
            actions.add(
                    StateMigration.writeMarker(
                            visible == StateLabels.ALL
                                    ? SystemState.version(
                                            view, MigrationMarker.KIND, MigrationMarker.NAME)
                                    : Action.ANY_VERSION));
        }
        return new LabelUpdate(cluster, labels, actions, changesRules);
    }

    private static List<Action> changes(
            LabelForm<?> form, Map<String, String> shown, Map<String, String> sent) {
        var actions = new ArrayList<Action>();
        sent.forEach((key, text) -> {
            if (form.findName(key).isPresent() && !text.equals(shown.get(key))) {
                actions.add(
                        new Action.PutResource(
                                form.toResource(key, text).orElseThrow(() -> malformed(key)),
                                Action.ANY_VERSION));
            }
        });
        for (StoredResource resource : form.toResources(shown)) {
            if (!sent.containsKey(form.key(resource.name()))) {
                actions.add(
                        new Action.RemoveResource(
                                resource.kind(), resource.name(), Action.ANY_VERSION));
            }
        }
        return actions;
    }

    private static BeltException malformed(String key) {
        return new BeltException.InvalidInput(
                ControlProblem.INVALID_SPEC,
                "the cluster label "
                        + key
                        + " is reserved for belt, and its value is not in belt's format");
    }
}
