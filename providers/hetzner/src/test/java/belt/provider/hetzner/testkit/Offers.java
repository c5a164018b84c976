package belt.provider.hetzner.testkit;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The fake's locations, server types, images and prices. The names are Hetzner's, the figures only plausible.
final class Offers {
    static final List<Map<String, @Nullable Object>> LOCATIONS =
            List.of(
                    location(1, "fsn1", "Falkenstein", "eu-central"),
                    location(2, "nbg1", "Nuremberg", "eu-central"),
                    location(3, "hel1", "Helsinki", "eu-central"),
                    location(4, "ash", "Ashburn", "us-east"));

    static final List<Map<String, @Nullable Object>> TYPES =
            List.of(
                    type(114, "cx23", "x86", 2, 4, "0.0048", "fsn1", "nbg1", "hel1"),
                    type(115, "cx33", "x86", 4, 8, "0.0080", "fsn1", "nbg1", "hel1"),
                    type(45, "cax11", "arm", 2, 4, "0.0053", "fsn1", "nbg1"),
                    type(22, "cpx11", "x86", 2, 2, "0.0072", "ash"));

    static final List<Map<String, @Nullable Object>> IMAGES =
            List.of(
                    image(11, "debian", "12", "x86"),
                    image(12, "debian", "12", "arm"),
                    image(21, "ubuntu", "24.04", "x86"));

    private Offers() {}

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
                                        true))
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
                "deprecated",
                null,
                "labels",
                Map.of(),
                "protection",
                Map.of("delete", false));
    }

    static Map<String, @Nullable Object> pricing() {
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
                TYPES.stream()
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
                                prices("0.0008", List.of("fsn1", "nbg1", "hel1", "ash")))));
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
}
