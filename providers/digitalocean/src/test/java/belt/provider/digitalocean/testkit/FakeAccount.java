package belt.provider.digitalocean.testkit;

import belt.provider.testkit.VendorAccount;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One account's resources. Guarded by the server's lock.
final class FakeAccount {
    /// Both kinds of id exceed 32 bits: those of actions since 2025, those of droplets soon.
    private static final long FIRST_DROPLET = 4_545_000_000L;

    private static final long FIRST_ACTION = 3_169_590_176L;

    final Map<Long, FakeDroplet> droplets = new LinkedHashMap<>();
    final Map<Long, FakeKey> keys = new TreeMap<>();
    final Map<String, Map<String, Object>> firewalls = new LinkedHashMap<>();
    final Map<String, String> tags = new TreeMap<>();
    final Catalogue catalogue = new Catalogue();
    final List<VendorAccount.Purchase> purchases = new ArrayList<>();

    /// When each key becomes visible to other calls, by id.
    final Map<Long, Instant> keysVisible = new HashMap<>();

    Duration keyDelay = Duration.ZERO;

    /// How many of the next droplets are accepted and then disappear.
    int failingCreations;

    /// Sizes that are listed, but refused.
    final Set<String> soldOutSizes = new HashSet<>();

    boolean soldOut;
    int dropletLimit = 10_000;
    int vpcPrefix = 20;

    /// Public addresses that real machines can have.
    @Nullable UnaryOperator<String> routed;

    private long nextDroplet = FIRST_DROPLET;
    private long nextAction = FIRST_ACTION;
    private long nextKey = 45_000_001;
    private int nextFirewall = 1;

    record FakeKey(long id, String name, String fingerprint, String publicKey) {
        Map<String, Object> shape() {
            return Map.of(
                    "id", id, "name", name, "fingerprint", fingerprint, "public_key", publicKey);
        }
    }

    void add(FakeDroplet droplet) {
        droplets.put(droplet.id, droplet);
        if (routed != null) { // the first two of a VPC are the vendor's
            int host = droplets.size() + 1;
            droplet.privateAddress =
                    Guests.vpc(droplet.region).replace("0.0/20", (host >> 8) + "." + (host & 255));
            droplet.publicAddress = routed.apply(droplet.name);
        }
    }

    long dropletId() {
        return nextDroplet++;
    }

    long actionId() {
        return nextAction++;
    }

    long keyId() {
        return nextKey++;
    }

    String firewallId() {
        return "bb4b2611-3d72-467b-8602-%012d".formatted(nextFirewall++);
    }

    /// Tags are case-insensitive, and keep the spelling of the first one.
    String tag(String name) {
        if (!name.matches("[a-zA-Z0-9_:-]{1,255}")) {
            throw ApiFailure.unprocessable("Tag name " + name + " is invalid");
        }
        return tags.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> name);
    }

    Optional<FakeKey> key(String word) {
        return keys.values().stream()
                .filter(key ->
                        Long.toString(key.id()).equals(word) || key.fingerprint().equals(word))
                .findFirst();
    }

    Optional<FakeKey> visibleKey(String word, Instant now) {
        return key(word).filter(key -> !now.isBefore(keysVisible.getOrDefault(key.id(), now)));
    }

    List<FakeDroplet> existing() {
        return droplets.values().stream().filter(FakeDroplet::exists).toList();
    }

    static List<String> normal(List<String> tags, FakeAccount account) {
        var normal = new ArrayList<String>();
        tags.forEach(tag -> normal.add(account.tag(tag)));
        return List.copyOf(normal);
    }
}
