package belt.gateway;

import belt.core.json.JsonObject;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the node of a container or of an exec instance. Ids are remembered: what has one never changes its node.
final class ContainerFinder {
    private static final int REMEMBERED = 10_000;

    /// Where something is.
    ///
    /// @param id its id or name there
    record Place(Member member, String id) {}

    private final Fleet fleet;

    /// Guarded by itself.
    private final Map<String, Member> places =
            new LinkedHashMap<>() {
                @Override
                protected boolean removeEldestEntry(Map.Entry<String, Member> eldest) {
                    return size() > REMEMBERED;
                }
            };

    ContainerFinder(Fleet fleet) {
        this.fleet = fleet;
    }

    /// Remembers the node of a new container or exec instance.
    void remember(String id, Member member) {
        synchronized (places) {
            places.put(id, member);
        }
    }

    private Optional<Place> remembered(String id) {
        synchronized (places) {
            return Optional.ofNullable(places.get(id))
                    .filter(member -> fleet.members().contains(member))
                    .map(member -> new Place(member, id));
        }
    }

    /// The node whose name a user wrote in front of another name, as in `node1/web`; with that other name.
    Optional<Place> prefixed(String reference) {
        int slash = reference.indexOf('/');
        if (slash <= 0 || slash == reference.length() - 1) {
            return Optional.empty();
        }
        String node = reference.substring(0, slash);
        return fleet.members().stream()
                .filter(each -> each.name().equals(node))
                .findFirst()
                .map(member -> new Place(member, reference.substring(slash + 1)));
    }

    /// Finds a container by its id, the beginning of it, its name, or its name behind that of its node.
    ///
    /// @throws ApiError 404 if no node has it, 409 if several have
    Place require(String reference) throws InterruptedException {
        String bare = reference.startsWith("/") ? reference.substring(1) : reference;
        Optional<Place> known = remembered(bare).or(() -> prefixed(bare));
        if (known.isPresent()) {
            return known.get();
        }
        Fleet.Replies<JsonObject> replies =
                fleet.all(member ->
                        JsonObject.parse(
                                member.get("/containers/" + Target.segment(bare) + "/json")));
        List<Place> exact = new ArrayList<>();
        List<Place> some = new ArrayList<>();
        replies.done()
                .forEach((member, container) -> {
                    String id = container.text("Id");
                    var place = new Place(member, id);
                    some.add(place);
                    if (container.text("Name").equals("/" + bare) || id.equals(bare)) {
                        exact.add(place);
                    }
                });
        List<Place> found = exact.isEmpty() ? some : exact;
        if (found.isEmpty()) {
            throw ApiError.notFound("No such container: " + reference + silent(replies));
        }
        if (found.size() > 1) {
            List<String> names =
                    found.stream().map(each -> each.member().name() + "/" + bare).toList();
            throw new ApiError(409, reference + " is ambiguous: use " + String.join(" or ", names));
        }
        remember(found.getFirst().id(), found.getFirst().member());
        return found.getFirst();
    }

    /// Finds an exec instance.
    ///
    /// @throws ApiError 404 if no node has it
    Place requireExec(String id) throws InterruptedException {
        Optional<Place> known = remembered(id);
        if (known.isPresent()) {
            return known.get();
        }
        Fleet.Replies<byte[]> replies =
                fleet.all(member -> member.get("/exec/" + Target.segment(id) + "/json"));
        return replies.done().keySet().stream()
                .findFirst()
                .map(member -> new Place(member, id))
                .orElseThrow(
                        () -> ApiError.notFound("No such exec instance: " + id + silent(replies)));
    }

    /// Names the nodes that could have known.
    static String silent(Fleet.Replies<?> replies) {
        List<String> silent = new ArrayList<>();
        for (Map.Entry<Member, IOException> each : replies.failed().entrySet()) {
            if (!(each.getValue() instanceof Member.Refusal)) {
                silent.add(each.getKey().name());
            }
        }
        return silent.isEmpty() ? "" : " (no response from " + String.join(", ", silent) + ")";
    }
}
