package belt.provider.hetzner;

import belt.core.json.JsonObject;
import belt.provider.Price;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// A server type in one location.
///
/// @param price includes the IPv4 address
/// @param available what the catalog says; it can be wrong in both directions
/// @param end when the type will be retired there, if that has been announced
record Offer(
        JsonObject type, String region, Price price, boolean available, Optional<Instant> end) {
    static final Comparator<Offer> BY_PRICE =
            Comparator.comparing((Offer each) -> each.price().perHour())
                    .thenComparing(Offer::name)
                    .thenComparing(Offer::region);

    String name() {
        return type.text("name");
    }

    boolean costsAtMost(Price limit) {
        return price.perHour().compareTo(limit.perHour()) <= 0
                && price.perMonth().compareTo(limit.perMonth()) <= 0;
    }

    boolean has(String architecture, long memoryBytes) {
        return type.text("architecture").equals(architecture)
                && Catalogue.size(type).memoryBytes() >= memoryBytes;
    }

    /// Whether it has the architecture and at least the memory of another type.
    boolean holds(JsonObject other) {
        return has(other.text("architecture"), Catalogue.size(other).memoryBytes());
    }

    /// Whether it is in no respect smaller than another type.
    boolean replaces(JsonObject other) {
        return holds(other)
                && Stream.of("cores", "disk")
                        .allMatch(each -> type.fraction(each) >= other.fraction(each))
                && (other.text("cpu_type").equals("shared")
                        || type.text("cpu_type").equals(other.text("cpu_type")));
    }
}
