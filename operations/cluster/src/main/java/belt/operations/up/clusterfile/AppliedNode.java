package belt.operations.up.clusterfile;

import belt.core.Words;
import belt.core.json.JsonObject;
import belt.model.Availability;
import belt.model.NodeSettings;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.model.group.GroupLabels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What `up` set on a node: its role as a manager, labels and availability. Only that may be reverted. Stored in a label of the
/// node, so that every operator's belt sees it.
///
/// @param manager whether a file made it a manager
/// @param labels names of the labels that a file set
/// @param availability the availability that a file set
/// @param departing whether `up` has paused the node in order to remove it, and may have had it drained since
public record AppliedNode(
        boolean manager,
        Set<String> labels,
        Optional<Availability> availability,
        boolean departing) {
    /// The node label that holds it.
    public static final String LABEL = "belt.yaml.applied";

    public AppliedNode {
        labels = Set.copyOf(labels);
    }

    public AppliedNode(boolean manager, Set<String> labels) {
        this(manager, labels, Optional.empty(), false);
    }

    /// @param all a node's labels
    public static AppliedNode of(Map<String, String> all) {
        try {
            String text = all.getOrDefault(LABEL, "{}");
            JsonObject json = JsonObject.parse(text.getBytes(StandardCharsets.UTF_8));
            return new AppliedNode(
                    json.text("role").equals("manager"),
                    Set.copyOf(json.texts("labels")),
                    Stream.of(Availability.values())
                            .filter(each -> Words.lower(each).equals(json.text("availability")))
                            .findFirst(),
                    json.flag("departing"));
        } catch (IOException _) {
            return new AppliedNode(false, Set.of()); // overwritten: nothing is known to be a file's
        }
    }

    /// The spec with which a new worker of a group joins.
    public static NodeSpec initialSpec(ClusterFile.Machines group) {
        var applied = new AppliedNode(false, group.labels().keySet(), group.availability(), false);
        return new NodeSpec(
                        "",
                        applied.writtenTo(group.labels()),
                        Role.WORKER,
                        group.availability().orElse(Availability.ACTIVE))
                .withEngineOptions(group.engine() ? group.engineOptions() : "");
    }

    public AppliedNode withRole(boolean asManager) {
        return new AppliedNode(asManager, labels, availability, departing);
    }

    public AppliedNode withAvailability(Optional<Availability> declared) {
        return new AppliedNode(manager, labels, declared, false);
    }

    public AppliedNode asDeparting() {
        return new AppliedNode(manager, labels, Optional.of(Availability.PAUSE), true);
    }

    /// Whether the node has this availability because of `up`.
    public boolean hasSet(Availability actual) {
        return availability.equals(Optional.of(actual))
                || (departing && actual == Availability.DRAIN);
    }

    /// The node's labels with the file's: those that the file set and no longer names are removed, all others stay.
    ///
    /// @param live the node's labels
    /// @param specified the file's
    public static Map<String, String> merge(
            Map<String, String> live, Map<String, String> specified) {
        AppliedNode last = of(live);
        var merged = new LinkedHashMap<>(live);
        var gone = new HashSet<>(last.labels());
        gone.removeAll(specified.keySet());
        merged.keySet().removeAll(gone);
        merged.putAll(specified);
        return new AppliedNode(
                        last.manager(), specified.keySet(), last.availability(), last.departing())
                .writtenTo(merged);
    }

    /// The labels with this record among them; without it if it is empty.
    public Map<String, String> writtenTo(Map<String, String> all) {
        var written = new LinkedHashMap<>(all);
        if (!manager && labels.isEmpty() && availability.isEmpty()) {
            written.remove(LABEL);
            return written;
        }
        var json = JsonObject.empty();
        if (manager) {
            json.put("manager", "role");
        }
        if (!labels.isEmpty()) {
            json.put(List.copyOf(labels.stream().sorted().toList()), "labels");
        }
        availability.ifPresent(value -> json.put(Words.lower(value), "availability"));
        if (departing) {
            json.put(true, "departing");
        }
        written.put(LABEL, json.toString());
        return written;
    }

    /// The labels that are meant for people.
    public static Map<String, String> visible(Map<String, String> all) {
        var visible = new LinkedHashMap<>(new NodeSettings(all).withEngineOptions("").toMap());
        visible.remove(LABEL);
        visible.remove(GroupLabels.PROGRAM);
        return visible;
    }
}
