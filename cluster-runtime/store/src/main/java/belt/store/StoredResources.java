package belt.store;

import belt.model.Meta;
import belt.model.StoredResource;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
/// The table of resources, sorted by kind and name.
import java.util.Optional;
import java.util.TreeMap;

final class StoredResources {
    private final Map<String, Map<String, StoredResource>> byKind = new TreeMap<>();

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
        byKind.computeIfAbsent(resource.kind(), _ -> new TreeMap<>())
                .put(resource.name(), resource);
    }

    void put(StoredResource resource, long version, Instant at, List<Change> changes) {
        StoredResource before = find(resource.kind(), resource.name()).orElse(null);
        StoredResource after =
                resource.withMeta((before == null ? Meta.NEW : before.meta()).next(version, at));
        load(after);
        changes.add(new Change.OfResource(before, after));
    }

    void remove(String kind, String name, List<Change> changes) {
        Map<String, StoredResource> ofKind = byKind.get(kind);
        StoredResource before = ofKind == null ? null : ofKind.remove(name);
        if (before != null) {
            changes.add(new Change.OfResource(before, null));
        }
    }
}
