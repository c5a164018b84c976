package belt.provider.hetzner.testkit;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The fake's locations, server types, images and prices. The names are Hetzner's, the figures only plausible. Used under its lock.
final class Offers {
    static final List<Map<String, @Nullable Object>> LOCATIONS =
            List.of(
                    location(1, "fsn1", "Falkenstein", "eu-central"),
                    location(2, "nbg1", "Nuremberg", "eu-central"),
                    location(3, "hel1", "Helsinki", "eu-central"),
                    location(4, "ash", "Ashburn", "us-east"));

    private static final String ADDRESS_PRICE = "0.0008";
    private static final double DOLLARS_PER_EURO = 1.2;
    private static final String[] EUROPE = {"fsn1", "nbg1", "hel1"};

    final List<Map<String, @Nullable Object>> types =
            new ArrayList<>(
                    List.of(
                            type(114, "cx23", "x86", 2, 4, "0.0048", EUROPE),
                            type(115, "cx33", "x86", 4, 8, "0.0080", EUROPE),
                            type(108, "cpx12", "x86", 1, 2, "0.0096", EUROPE),
                            type(109, "cpx22", "x86", 2, 4, "0.0128", EUROPE),
                            type(96, "ccx13", "x86", 2, 8, "0.0256", "fsn1", "nbg1", "hel1", "ash"),
                            type(45, "cax11", "arm", 2, 4, "0.0053", "fsn1", "nbg1"),
                            type(22, "cpx11", "x86", 2, 2, "0.0072", "ash")));

    final List<Map<String, @Nullable Object>> images =
            new ArrayList<>(
                    List.of(
                            image(11, "debian", "12", "x86"),
                            image(12, "debian", "12", "arm"),
                            image(13, "debian", "13", "x86"),
                            image(14, "debian", "13", "arm"),
                            image(21, "ubuntu", "24.04", "x86")));

    /// Changes a member of a type's entry for one location, if it has that entry.
    void change(String name, String location, String member, Object value) {
        replace(name, "locations", "name", location, Documents.of(member, value));
    }

    void reprice(String name, String location, String hourly) {
        replace(name, "prices", "location", location, prices(hourly, List.of(location)).getFirst());
    }

    private void replace(
            String name,
            String list,
            String key,
            String location,
            Map<String, @Nullable Object> members) {
        for (Map<String, @Nullable Object> type : types) {
            if (name.equals(type.get("name"))) {
                var entries = new ArrayList<Map<?, ?>>();
                for (Object each : Documents.list(type, list)) {
                    var entry = new LinkedHashMap<Object, @Nullable Object>(Documents.object(each));
                    if (location.equals(entry.get(key))) {
                        entry.putAll(members);
                    }
                    entries.add(entry);
                }
                type.put(list, entries);
            }
        }
    }

    void retire(String name, String location, Instant end) {
        change(
                name,
                location,
                "deprecation",
                Documents.of(
                        "announced",
                        Documents.time(end.minus(Duration.ofDays(90))),
                        "unavailable_after",
                        Documents.time(end)));
    }

    void deprecateImage(String name, Instant now) {
        images.stream()
                .filter(each -> name.equals(each.get("name")))
                .forEach(each ->
                        each.put(
                                "deprecation",
                                Documents.of(
                                        "announced",
                                        Documents.time(now),
                                        "unavailable_after",
                                        Documents.time(now.plus(Duration.ofDays(90))))));
    }

    /// Introduces a generation of types and a Debian release, and may retire their predecessors.
    void advance(RandomGenerator random, Instant now) {
        if (types.stream().noneMatch(each -> "cx24".equals(each.get("name")))) {
            types.add(
                    type(
                            124,
                            "cx24",
                            "x86",
                            2,
                            4,
                            random.nextBoolean() ? "0.0044" : "0.0060",
                            EUROPE));
            types.add(type(125, "cpx13", "x86", 2, 2, "0.0070", "ash"));
            images.add(image(15, "debian", "14", "x86"));
            images.add(image(16, "debian", "14", "arm"));
        }
        for (String name : List.of("cx23", "cpx11", "cpx12")) {
            int fate = random.nextInt(4);
            for (Map<String, @Nullable Object> each : LOCATIONS) {
                String location = Documents.text(each, "name");
                switch (fate) {
                    case 0 -> types.removeIf(type -> name.equals(type.get("name")));
                    case 1 -> retire(name, location, now.minus(Duration.ofDays(1)));
                    case 2 -> retire(name, location, now.plus(Duration.ofDays(60)));
                    default -> reprice(name, location, "0.01" + random.nextInt(10, 25));
                }
            }
        }
        deprecateImage("debian-12", now);
        if (random.nextBoolean()) {
            images.removeIf(each -> "debian-12".equals(each.get("name")));
            deprecateImage("debian-13", now);
        }
    }

    private static Map<String, @Nullable Object> location(
            long id, String name, String city, String zone) {
        return Documents.of(
                "id",
                id,
                "name",
                name,
                "description",
                city,
                "city",
                city,
                "country",
                "DE",
                "latitude",
                50L,
                "longitude",
                12L,
                "network_zone",
                zone);
    }

    private static Map<String, @Nullable Object> money(BigDecimal amount) {
        return Documents.of(
                "net",
                amount.toPlainString(),
                "gross",
                amount.multiply(new BigDecimal("1.19")).toPlainString());
    }

    private static List<Map<String, @Nullable Object>> prices(String hourly, List<String> places) {
        var hour = new BigDecimal(hourly);
        return places.stream()
                .map(place ->
                        Documents.of(
                                "location",
                                place,
                                "price_hourly",
                                money(hour),
                                "price_monthly",
                                money(hour.multiply(BigDecimal.valueOf(624))),
                                "included_traffic",
                                20L << 40,
                                "price_per_tb_traffic",
                                money(BigDecimal.ONE)))
                .toList();
    }

    private static Map<String, @Nullable Object> type(
            long id,
            String name,
            String architecture,
            long cores,
            long memory,
            String hourly,
            String... places) {
        return Documents.of(
                "id",
                id,
                "name",
                name,
                "description",
                name,
                "architecture",
                architecture,
                "cores",
                cores,
                "memory",
                memory,
                "disk",
                10 * memory,
                "cpu_type",
                "shared",
                "storage_type",
                "local",
                "deprecated",
                false,
                "deprecation",
                null,
                "prices",
                prices(hourly, List.of(places)),
                "locations",
                Stream.of(places)
                        .map(place ->
                                Documents.of(
                                        "id",
                                        require(LOCATIONS, place, "location").get("id"),
                                        "name",
                                        place,
                                        "deprecation",
                                        null,
                                        "available",
                                        true,
                                        "recommended",
                                        false))
                        .toList());
    }

    private static Map<String, @Nullable Object> image(
            long id, String system, String version, String architecture) {
        return Documents.of(
                "id",
                id,
                "name",
                system + "-" + version,
                "description",
                system + " " + version,
                "architecture",
                architecture,
                "type",
                "system",
                "status",
                "available",
                "os_flavor",
                system,
                "os_version",
                version,
                "created",
                "2024-01-01T00:00:00+00:00",
                "disk_size",
                5L,
                "image_size",
                null,
                "bound_to",
                null,
                "created_from",
                null,
                "deleted",
                null,
                "deprecation",
                null,
                "labels",
                Map.of(),
                "protection",
                Map.of("delete", false));
    }

    Map<String, @Nullable Object> pricing() {
        var each = Documents.of("price_per_gb_month", money(BigDecimal.ONE));
        return Documents.of(
                "currency",
                "EUR",
                "vat_rate",
                "19.00",
                "image",
                each,
                "volume",
                each,
                "floating_ip",
                Documents.of("price_monthly", money(BigDecimal.ONE)),
                "floating_ips",
                List.of(),
                "load_balancer_types",
                List.of(),
                "server_backup",
                Map.of("percentage", "20.00"),
                "server_types",
                types.stream()
                        .map(type ->
                                Documents.of(
                                        "id",
                                        type.get("id"),
                                        "name",
                                        type.get("name"),
                                        "prices",
                                        type.get("prices")))
                        .toList(),
                "primary_ips",
                List.of(
                        Documents.of(
                                "type",
                                "ipv4",
                                "prices",
                                prices(ADDRESS_PRICE, List.of("fsn1", "nbg1", "hel1", "ash")))));
    }

    /// By name or id.
    static Map<String, @Nullable Object> require(
            List<Map<String, @Nullable Object>> all, String word, String field) {
        List<Map<String, @Nullable Object>> found =
                all.stream()
                        .filter(each ->
                                word.equals(each.get("name"))
                                        || word.equals(Documents.text(each, "id")))
                        .toList();
        Refusal.unless(!found.isEmpty(), field);
        return found.getFirst();
    }

    /// With the IPv4 address, at belt's default exchange rate.
    static double dollarsPerHour(Map<?, ?> type, String location) {
        Map<?, ?> price =
                Documents.list(type, "prices").stream()
                        .map(Documents::object)
                        .filter(each -> location.equals(each.get("location")))
                        .findFirst()
                        .orElseThrow();
        return DOLLARS_PER_EURO
                * (Double.parseDouble(
                                Documents.text(Documents.object(price.get("price_hourly")), "net"))
                        + Double.parseDouble(ADDRESS_PRICE));
    }
}
