package belt.provider.hetzner;

import belt.core.BeltException;
import belt.provider.ImageOffer;
import belt.provider.MachineSize;
import belt.provider.Price;
import belt.provider.ProviderProblem;
import belt.provider.RegionOffer;
import belt.provider.SizeOffer;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Locations, server types, images and prices, each read once. Thread-safe.
final class Catalogue {
    private final Api api;
    private final Settings settings;
    private final InstantSource clock;
    private final Map<String, List<Item>> known = new ConcurrentHashMap<>();

    Catalogue(Api api, Settings settings, InstantSource clock) {
        this.api = api;
        this.settings = settings;
        this.clock = clock;
    }

    private List<Item> read(String kind, String... filter) throws InterruptedException {
        List<Item> items = known.get(kind);
        if (items == null) {
            items =
                    kind.equals("pricing")
                            ? List.of(api.get("/pricing").object("pricing"))
                            : api.all(kind, filter);
            known.put(kind, items);
        }
        return items;
    }

    private Item pricing() throws InterruptedException {
        return read("pricing").getFirst();
    }

    boolean isInEuros() throws InterruptedException {
        return pricing().text("currency").equals("EUR");
    }

    List<RegionOffer> regions() throws InterruptedException {
        return read("locations").stream()
                .map(each -> new RegionOffer(each.text("name"), each.text("city"), true))
                .toList();
    }

    /// The network zone of a location.
    String requireZone(String region) throws InterruptedException {
        return require(read("locations"), region, ProviderProblem.UNKNOWN_REGION, "location")
                .text("network_zone");
    }

    List<SizeOffer> sizes() throws InterruptedException {
        var offers = new ArrayList<SizeOffer>();
        for (Item type : read("server_types")) {
            List<String> places = locations(type);
            if (!places.isEmpty()) {
                String priced =
                        places.contains(settings.region()) ? settings.region() : places.getFirst();
                offers.add(
                        new SizeOffer(
                                size(type),
                                type.decimal("disk").longValue() << 30,
                                findPrice(type, priced).orElse(null),
                                places));
            }
        }
        return offers;
    }

    static MachineSize size(Item type) {
        return new MachineSize(
                type.text("name"),
                (long) (type.decimal("memory").doubleValue() * (1 << 30)),
                type.decimal("cores").intValue());
    }

    /// @param name a type's, or an amount of memory such as `4gb`: the cheapest x86 type of the region that has it
    Item requireType(String name, String region) throws InterruptedException {
        Matcher memory = Pattern.compile("(?i)([0-9]{1,6})([mg])b").matcher(name);
        if (memory.matches()) {
            long bytes =
                    Long.parseLong(memory.group(1))
                            << (memory.group(2).equalsIgnoreCase("m") ? 20 : 30);
            requireZone(region);
            return read("server_types").stream()
                    .filter(each ->
                            each.text("architecture").equals("x86")
                                    && size(each).memoryBytes() >= bytes
                                    && locations(each).contains(region))
                    .min(
                            Comparator.comparing(each ->
                                    priceIn(each, region, BigDecimal.ONE)
                                            .orElse(Price.ZERO)
                                            .perHour()))
                    .orElseThrow(() ->
                            new BeltException.InvalidInput(
                                    ProviderProblem.UNKNOWN_SIZE,
                                    "location " + region + " has no server type with " + name));
        }
        return require(read("server_types"), name, ProviderProblem.UNKNOWN_SIZE, "server type");
    }

    /// Where a type can be ordered, though it may be sold out.
    List<String> locations(Item type) {
        return type.objects("locations").stream()
                .filter(each ->
                        !each.has("deprecation")
                                || Instant.from(
                                                DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(
                                                        each.object("deprecation")
                                                                .text("unavailable_after")))
                                        .isAfter(clock.instant()))
                .map(each -> each.text("name"))
                .toList();
    }

    /// With the server's IPv4 address, which is charged apart.
    Optional<Price> findPrice(Item type, String region) throws InterruptedException {
        BigDecimal rate = isInEuros() ? settings.dollarsPerEuro() : BigDecimal.ONE;
        Price address =
                pricing().objects("primary_ips").stream()
                        .filter(each -> each.text("type").equals("ipv4"))
                        .flatMap(each -> priceIn(each, region, rate).stream())
                        .findFirst()
                        .orElse(Price.ZERO);
        return priceIn(type, region, rate).map(address::plus);
    }

    private static Optional<Price> priceIn(Item priced, String region, BigDecimal rate) {
        return priced.objects("prices").stream()
                .filter(each -> each.text("location").equals(region))
                .findFirst()
                .map(each ->
                        new Price(
                                each.object("price_hourly").decimal("net").multiply(rate),
                                each.object("price_monthly").decimal("net").multiply(rate)));
    }

    List<ImageOffer> images() throws InterruptedException {
        return read("images", "type", "system").stream()
                .map(each -> new ImageOffer(each.text("name"), each.text("description")))
                .distinct()
                .toList();
    }

    /// An image has one name for all architectures, and an id for each.
    Item requireImage(String word, Item type) throws InterruptedException {
        String architecture = type.text("architecture");
        List<Item> candidates;
        try {
            candidates =
                    word.matches("[0-9]{1,18}")
                            ? List.of(api.get("/images/" + word).object("image"))
                            : read("images", "type", "system");
        } catch (BeltException.NotFound _) {
            candidates = List.of();
        }
        List<Item> fitting =
                candidates.stream()
                        .filter(each -> each.text("architecture").equals(architecture))
                        .toList();
        Optional<Item> byId =
                fitting.stream().filter(each -> each.text("id").equals(word)).findFirst();
        return byId.isPresent()
                ? byId.get()
                : require(fitting, word, ProviderProblem.UNKNOWN_IMAGE, architecture + " image");
    }

    private static Item require(List<Item> all, String name, ProviderProblem problem, String what) {
        return all.stream()
                .filter(each -> each.text("name").equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> {
                    var unknown =
                            new BeltException.InvalidInput(
                                    problem, "Hetzner has no " + what + " " + name);
                    List<String> names =
                            all.stream()
                                    .map(each -> each.text("name"))
                                    .filter(each -> !each.isEmpty())
                                    .distinct()
                                    .toList();
                    return names.isEmpty()
                            ? unknown
                            : unknown.withDetail("there are " + String.join(", ", names));
                });
    }
}
