package belt.provider.hetzner;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.provider.Labels;
import belt.provider.MachineSize;
import belt.provider.ProviderProblem;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses server types and locations among those on sale, and names alternatives when there is none.
record TypeSelector(Catalogue catalogue, Settings settings) {
    private static final String X86 = "x86";
    private static final int ALTERNATIVES = 3;

    /// The locations in which an order for a region may be placed.
    List<String> locations(String region) throws InterruptedException {
        List<String> zone = catalogue.zoneOf(region);
        return settings.stays() ? List.of(region) : zone;
    }

    /// Resolves a size without regard to an order: a named type need not be on sale.
    JsonObject requireType(String size) throws InterruptedException {
        Optional<JsonObject> named = catalogue.findType(size);
        return named.isPresent()
                ? named.get()
                : forOrder(size, settings.region(), List.of()).type();
    }

    /// @param size a type, or an amount of memory
    /// @param servers those of the cluster; a retired type is replaced only for a cluster that exists
    Offer forOrder(String size, String region, List<JsonObject> servers)
            throws InterruptedException {
        List<String> locations = locations(region);
        Predicate<Offer> wanted = matching(size, X86);
        if (offers(wanted, locations).isEmpty() && !servers.isEmpty()) {
            Optional<JsonObject> retired = findRetired(size, locations, servers);
            if (retired.isPresent()) {
                wanted = each -> each.replaces(retired.get());
            }
        }
        List<Offer> offers = offers(wanted, locations);
        Optional<Offer> best = bestOfEachType(offers.stream(), region).findFirst();
        if (best.isPresent()) {
            return best.get();
        }
        // The stock flag is only a hint, so it must not stop a cluster from healing.
        if (!offers.isEmpty()
                && servers.stream()
                        .anyMatch(each ->
                                size.equalsIgnoreCase(each.object("server_type").text("name")))) {
            return offers(offers.getFirst().name(), locations).getFirst();
        }
        throw unavailable(size, locations, offers)
                .withDetail(alternatives(similar(size, X86), Offer.BY_PRICE, region));
    }

    /// Hetzner eventually drops a retired type from its catalog, but still describes it on each server.
    private Optional<JsonObject> findRetired(
            String size, List<String> locations, List<JsonObject> servers)
            throws InterruptedException {
        return catalogue
                .findType(size)
                .filter(type ->
                        type.objects("locations").stream()
                                .anyMatch(each -> locations.contains(each.text("name"))))
                .or(() ->
                        servers.stream()
                                .filter(each ->
                                        locations.contains(each.object("location").text("name")))
                                .filter(each ->
                                        size.equalsIgnoreCase(
                                                        each.object("server_type").text("name"))
                                                || size.equalsIgnoreCase(
                                                        each.textMap("labels")
                                                                .get(Labels.REPLACES_SIZE)))
                                .map(each -> each.object("server_type"))
                                .findFirst());
    }

    /// A server keeps its location, its architecture and its disk.
    JsonObject forResize(String size, JsonObject server) throws InterruptedException {
        JsonObject current = server.object("server_type");
        if (size.equalsIgnoreCase(current.text("name"))
                || MachineSize.findMemory(size)
                        .equals(Optional.of(Catalogue.size(current).memoryBytes()))) {
            return current;
        }
        String region = server.object("location").text("name");
        String architecture = current.text("architecture");
        double disk = server.fraction("primary_disk_size");
        Predicate<Offer> possible =
                each ->
                        each.region().equals(region)
                                && each.has(architecture, 0)
                                && each.type().fraction("disk") >= disk;
        List<Offer> offers = offers(possible.and(matching(size, architecture)), List.of(region));
        Optional<Offer> best =
                offers.stream()
                        .filter(each ->
                                each.available() || each.name().equals(current.text("name")))
                        .findFirst();
        if (best.isPresent()) {
            return best.get().type();
        }
        BeltException problem =
                offers.isEmpty()
                        ? new BeltException.InvalidInput(
                                ProviderProblem.UNKNOWN_SIZE,
                                "size "
                                        + size
                                        + " is not offered for an "
                                        + architecture
                                        + " server with a disk of "
                                        + disk
                                        + " GB in "
                                        + region)
                        : soldOut(size, List.of(region));
        throw problem.withDetail(
                alternatives(
                        possible.and(similar(size, architecture))
                                .and(each -> !each.name().equals(current.text("name"))),
                        Offer.BY_PRICE,
                        region));
    }

    /// The offers of one type in the order of the locations.
    List<Offer> offers(String type, List<String> locations) throws InterruptedException {
        return offers(each -> each.name().equals(type), locations).stream()
                .sorted(Comparator.comparingInt(each -> locations.indexOf(each.region())))
                .toList();
    }

    /// The error for an order that Hetzner has refused in all these locations.
    ///
    /// @param reason Hetzner's own words; may be empty
    BeltException refused(String type, List<String> tried, String reason)
            throws InterruptedException {
        Optional<Offer> last = offers(type, tried).stream().max(Offer.BY_PRICE);
        // The catalog may be wrong about other offers too. Advice that only moves up in price
        // cannot lead in a circle.
        Comparator<Offer> order =
                Comparator.comparing((Offer each) ->
                                last.isPresent() && Offer.BY_PRICE.compare(each, last.get()) < 0)
                        .thenComparing(Offer.BY_PRICE);
        return soldOut(type, tried)
                .withDetail(
                        (reason.isEmpty() ? "" : reason + "; ")
                                + alternatives(
                                        similar(type, X86)
                                                .and(each ->
                                                        !each.name().equals(type)
                                                                || !tried.contains(each.region())),
                                        order,
                                        tried.getFirst()));
    }

    private List<Offer> offers(Predicate<Offer> wanted, List<String> locations)
            throws InterruptedException {
        return catalogue.offers().stream()
                .filter(each -> locations.contains(each.region()))
                .filter(wanted)
                .toList();
    }

    private static Predicate<Offer> matching(String size, String architecture) {
        Optional<Long> memory = MachineSize.findMemory(size);
        return each ->
                memory.isPresent()
                        ? each.has(architecture, memory.get())
                        : each.name().equalsIgnoreCase(size);
    }

    private Predicate<Offer> similar(String size, String architecture) throws InterruptedException {
        Optional<JsonObject> type = catalogue.findType(size);
        long memory = MachineSize.findMemory(size).orElse(0L);
        return each -> type.isPresent() ? each.holds(type.get()) : each.has(architecture, memory);
    }

    /// One available offer for each type, in the given order: the one in `region` if there is one.
    private static Stream<Offer> bestOfEachType(Stream<Offer> offers, String region) {
        var best = new LinkedHashMap<String, Offer>();
        offers.filter(Offer::available)
                .forEachOrdered(each ->
                        best.merge(
                                each.name(),
                                each,
                                (first, next) -> next.region().equals(region) ? next : first));
        return best.values().stream();
    }

    private String alternatives(Predicate<Offer> wanted, Comparator<Offer> order, String region)
            throws InterruptedException {
        List<String> zone = catalogue.zoneOf(region);
        String text =
                bestOfEachType(
                                catalogue.offers().stream()
                                        .filter(wanted)
                                        .sorted(
                                                Comparator.comparing((Offer each) ->
                                                                !zone.contains(each.region()))
                                                        .thenComparing(order)),
                                region)
                        .limit(ALTERNATIVES)
                        .map(each ->
                                "size "
                                        + each.name()
                                        + " in region "
                                        + each.region()
                                        + " ($"
                                        + each.price().perMonth().setScale(2, RoundingMode.HALF_UP)
                                        + " a month)")
                        .collect(Collectors.joining(", "));
        return text.isEmpty()
                ? "no other type of that architecture with as much memory is available"
                : "available instead: " + text;
    }

    private static BeltException unavailable(
            String size, List<String> locations, List<Offer> offers) {
        String what =
                MachineSize.findMemory(size).isPresent()
                        ? "server type with " + size
                        : "server type " + size;
        return offers.isEmpty()
                ? new BeltException.InvalidInput(
                        ProviderProblem.UNKNOWN_SIZE,
                        "location " + locations.getFirst() + " has no " + what)
                : soldOut(size, locations);
    }

    private static BeltException soldOut(String size, List<String> locations) {
        return new BeltException.Refused(
                HetznerProblem.SOLD_OUT,
                "Hetzner has no " + size + " left in " + String.join(", ", locations));
    }
}
