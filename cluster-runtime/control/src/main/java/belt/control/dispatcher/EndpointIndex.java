package belt.control.dispatcher;

import belt.api.NetworkMessage.Endpoint;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// Endpoints by their addresses or names. It is filled at the first question: most networks never see one.
final class EndpointIndex {
    private final Collection<Endpoint> all;
    private final Function<Endpoint, List<String>> keys;
    private final Map<String, Map<String, Endpoint>> index = new HashMap<>();
    private boolean filled;

    /// @param all follows the changes
    EndpointIndex(Collection<Endpoint> all, Function<Endpoint, List<String>> keys) {
        this.all = all;
        this.keys = keys;
    }

    Collection<Endpoint> find(String key) {
        if (!filled) {
            filled = true;
            all.forEach(this::add);
        }
        return index.getOrDefault(key.toLowerCase(Locale.ROOT), Map.of()).values();
    }

    void add(Endpoint endpoint) {
        if (filled) {
            for (String key : keys.apply(endpoint)) {
                index.computeIfAbsent(key.toLowerCase(Locale.ROOT), _ -> HashMap.newHashMap(1))
                        .put(endpoint.key().id(), endpoint);
            }
        }
    }

    void remove(Endpoint endpoint) {
        if (filled) {
            for (String key : keys.apply(endpoint)) {
                index.computeIfPresent(
                        key.toLowerCase(Locale.ROOT),
                        (_, found) -> {
                            found.remove(endpoint.key().id());
                            return found.isEmpty() ? null : found;
                        });
            }
        }
    }
}
