package belt.store;

import belt.core.Bytes;
import belt.model.LocalVolume;
import belt.model.Meta;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.StoredResource;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The table of resources, sorted by kind and name.
final class StoredResources {
    private final Map<String, Map<String, StoredResource>> byKind = new TreeMap<>();

    /// An index of the nodes' reports by volume name.
    private final Map<String, Map<NodeId, LocalVolume>> copies = new HashMap<>();

    Map<NodeId, LocalVolume> copies(String volume) {
        return Collections.unmodifiableMap(copies.getOrDefault(volume, Map.of()));
    }

    List<StoredResource> all() {
        return byKind.values().stream().flatMap(each -> each.values().stream()).toList();
    }

    Collection<StoredResource> of(String kind) {
        return Collections.unmodifiableCollection(byKind.getOrDefault(kind, Map.of()).values());
    }

    Optional<StoredResource> find(String kind, String name) {
        return Optional.ofNullable(byKind.getOrDefault(kind, Map.of()).get(name));
    }

    void load(StoredResource resource) {
        find(resource.kind(), resource.name()).ifPresent(this::removeFromIndex);
        byKind.computeIfAbsent(resource.kind(), _ -> new TreeMap<>())
                .put(resource.name(), resource);
        for (LocalVolume volume : volumesIn(resource)) {
            copies.computeIfAbsent(volume.name(), _ -> new HashMap<>())
                    .put(new NodeId(resource.name()), volume);
        }
    }

    void put(StoredResource resource, long version, Instant at, List<Change> changes) {
        StoredResource before = find(resource.kind(), resource.name()).orElse(null);
        StoredResource after =
                resource.withMeta((before == null ? Meta.NEW : before.meta()).next(version, at));
        load(after);
        changes.add(new Change.OfResource(before, after));
    }

    void reseal(String kind, String name, Bytes sealed) {
        find(kind, name).ifPresent(stored -> load(stored.withSecret(stored.secretId(), sealed)));
    }

    void remove(String kind, String name, List<Change> changes) {
        Map<String, StoredResource> ofKind = byKind.get(kind);
        StoredResource before = ofKind == null ? null : ofKind.remove(name);
        if (before != null) {
            removeFromIndex(before);
            changes.add(new Change.OfResource(before, null));
        }
    }

    private void removeFromIndex(StoredResource resource) {
        for (LocalVolume volume : volumesIn(resource)) {
            copies.computeIfPresent(
                    volume.name(),
                    (_, byNode) -> {
                        byNode.remove(new NodeId(resource.name()));
                        return byNode.isEmpty() ? null : byNode;
                    });
        }
    }

    private static List<LocalVolume> volumesIn(StoredResource resource) {
        return resource.kind().equals(NodeVolumes.KIND.name())
                ? NodeVolumes.KIND.decode(resource).volumes()
                : List.of();
    }
}
