package belt.control.dispatcher;

import belt.core.Constraint;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.placement.Constraints;
import belt.store.View;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Counts the nodes that meet the constraints of global services. A node change costs one check for each such service. Used only by the
/// dispatcher's thread.
final class MatchingNodes {
    private record Match(List<String> texts, List<Constraint> constraints, Set<Long> nodes) {
        void update(long number, @Nullable Node node) {
            if (node != null && Constraints.allMatch(constraints, node)) {
                nodes.add(number);
            } else {
                nodes.remove(number);
            }
        }
    }

    private final Map<ServiceId, Match> matches = new HashMap<>();

    int count(Service service, View view) {
        List<String> texts = service.spec().constraints();
        if (texts.isEmpty()) {
            return view.nodes().size();
        }
        Match match = matches.get(service.id());
        if (match == null || !match.texts().equals(texts)) {
            matches.keySet().removeIf(id -> view.service(id).isEmpty());
            match = new Match(texts, Constraints.parseStored(texts), new HashSet<>());
            for (Node node : view.nodes()) {
                match.update(node.number(), node);
            }
            matches.put(service.id(), match);
        }
        return match.nodes().size();
    }

    /// @param node null if it was removed
    void nodeChanged(long number, @Nullable Node node) {
        matches.values().forEach(match -> match.update(number, node));
    }

    void clear() {
        matches.clear();
    }
}
