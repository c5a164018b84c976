package belt.client;

import belt.core.json.JsonObject;
import belt.model.Availability;
import belt.model.EngineDescription;
import belt.model.Membership;
import belt.model.MinimumVersion;
import belt.model.NodeCondition;
import belt.model.NodeDescription;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Platform;
import belt.model.Reachability;
import belt.spec.json.SpecCodec;
import belt.spec.json.TaskSpecJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decodes the API's nodes.
final class NodeDecoder {
    private NodeDecoder() {}

    /// In a compact list, a node omits the parts that equal those of the previous node.
    static List<NodeSummary> decodeCompact(List<JsonObject> nodes) {
        var all = new ArrayList<NodeSummary>(nodes.size());
        for (JsonObject node : nodes) {
            all.add(decode(node, all.isEmpty() ? null : all.getLast()));
        }
        return Collections.unmodifiableList(all);
    }

    static NodeSummary decode(JsonObject node) {
        return decode(node, null);
    }

    private static NodeSummary decode(JsonObject node, @Nullable NodeSummary previous) {
        NodeSummary sameSpec = node.has("Spec") ? null : previous;
        String state = node.text("Status", "State");
        String reachability = node.text("ManagerStatus", "Reachability");
        return new NodeSummary(
                node.text("ID"),
                node.number("Version", "Index"),
                ApiValues.time(node.text("CreatedAt")),
                sameSpec == null
                        ? Specs.decode(SpecCodec.NODE, node.object("Spec"))
                        : sameSpec.spec(),
                description(
                        node.object("Description"),
                        previous == null ? null : previous.description()),
                new NodeStatus(
                        ApiValues.constant(state, NodeState.UNKNOWN),
                        node.text("Status", "Message"),
                        node.text("Status", "Addr")),
                ApiValues.constant(node.text("Membership"), Membership.ACCEPTED),
                node.has("ManagerStatus")
                        ? new NodeSummary.Standing(
                                node.flag("ManagerStatus", "Leader"),
                                ApiValues.constant(reachability, Reachability.UNKNOWN))
                        : null,
                new NodeSummary.Reported(
                        sameSpec == null ? node.text("Spec", "Role") : sameSpec.roleText(),
                        sameSpec == null
                                ? node.text("Spec", "Availability")
                                : sameSpec.availabilityText(),
                        state,
                        reachability),
                node.has("BeltDrainedFrom")
                        ? ApiValues.constant(node.text("BeltDrainedFrom"), Availability.DRAIN)
                        : null);
    }

    private static NodeDescription description(
            JsonObject json, @Nullable NodeDescription previous) {
        return new NodeDescription(
                json.text("Hostname"),
                previous == null || json.has("Platform")
                        ? new Platform(
                                json.text("Platform", "Architecture"), json.text("Platform", "OS"))
                        : previous.platform(),
                previous == null || json.has("Resources")
                        ? ApiValues.read(json.object("Resources"), TaskSpecJson::reservations)
                        : previous.resources(),
                previous == null || json.has("Engine")
                        ? engine(json.object("Engine"))
                        : previous.engine(),
                previous == null || json.has("TLSInfo")
                        ? ApiValues.tls(json.object("TLSInfo"))
                        : previous.tls(),
                "",
                features(json, previous),
                List.of(),
                "",
                "",
                json.text("BeltSite"),
                json.text("BeltPublicAddr"),
                (int) json.number("BeltMTU"),
                false,
                "",
                json.text("BeltSSHHostKey"),
                conditions(json),
                null);
    }

    /// Leaves out the kinds that only a newer manager knows.
    static List<NodeCondition> conditions(JsonObject json) {
        var conditions = new ArrayList<NodeCondition>();
        for (JsonObject each : json.objects("BeltConditions")) {
            NodeCondition.Kind.find(each.text("Kind"))
                    .ifPresent(kind ->
                            conditions.add(
                                    new NodeCondition(
                                            kind,
                                            each.text("Cause"),
                                            ApiValues.time(each.text("Since")))));
        }
        return conditions;
    }

    private static EngineDescription engine(JsonObject json) {
        return new EngineDescription(
                json.text("EngineVersion"),
                json.textMap("Labels"),
                json.objects("Plugins").stream()
                        .map(each ->
                                new EngineDescription.Plugin(each.text("Type"), each.text("Name")))
                        .toList());
    }

    private static List<String> features(JsonObject json, @Nullable NodeDescription previous) {
        if (!json.has("BeltFeatures")) {
            return featureFlags(json);
        }
        List<String> features = json.texts("BeltFeatures");
        return features.isEmpty() && previous != null ? previous.features() : features;
    }

    /// The form in which a leader of belt 0.4.0 sends the features.
    private static List<String> featureFlags(JsonObject json) {
        var features = new ArrayList<>(json.texts("BeltContainerFeatures"));
        features.addAll(json.texts("BeltPlacementFeatures"));
        if (json.flag("BeltTicketSpecs")) {
            features.addAll(MinimumVersion.FEATURES);
        }
        if (json.flag("BeltImages")) {
            features.add(NodeDescription.IMAGES);
        }
        return features;
    }
}
