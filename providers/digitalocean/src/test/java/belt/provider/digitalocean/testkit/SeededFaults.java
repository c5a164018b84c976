package belt.provider.digitalocean.testkit;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/// Chooses faults and catalog changes by seed. Late keys and droplets that disappear after they were accepted are not in the
/// vendor's specification; users of its Terraform provider report both. Used under the server's lock.
record SeededFaults(FakeAccount account, Faults faults, SplittableRandom random) {
    private static final List<String> CALLS =
            List.of(
                    "POST /v2/droplets",
                    "GET /v2/droplets",
                    "POST /v2/account/keys",
                    "POST /v2/firewalls",
                    "POST /v2/tags",
                    "GET /v2/sizes");
    private static final List<String> SIZES = List.of("s-1vcpu-1gb", "s-1vcpu-2gb");

    SeededFaults(FakeAccount account, Faults faults, long seed) {
        this(account, faults, new SplittableRandom(seed));
    }

    void misbehave() {
        if (oneIn(4)) {
            account.catalogue.restrict(pick(SIZES), List.of("sgp1", "syd1"));
        }
        if (oneIn(8)) {
            account.soldOutSizes.add(pick(SIZES));
        }
        if (oneIn(6)) {
            account.dropletLimit = random.nextInt(1, 4);
        }
        if (oneIn(4)) {
            account.failingCreations = random.nextInt(1, 3);
        }
        if (oneIn(2)) {
            account.keyDelay = Duration.ofSeconds(random.nextInt(1, 30));
        }
        if (oneIn(3)) {
            Duration lag = Duration.ofSeconds(random.nextInt(1, 8));
            faults.delays(
                    new Faults.Delays(lag, lag.multipliedBy(2), lag.multipliedBy(3), lag, lag));
        }
        if (oneIn(3)) {
            faults.plan(pick(CALLS), Faults.Fault.TOO_MANY, random.nextInt(1, 3));
        }
        if (oneIn(3)) {
            faults.plan(
                    pick(CALLS),
                    pick(
                            List.of(
                                    Faults.Fault.LOST_REPLY,
                                    Faults.Fault.BAD_GATEWAY_AFTER,
                                    Faults.Fault.UNAVAILABLE)),
                    1);
        }
        if (oneIn(5)) {
            changeCatalog();
        }
    }

    void changeCatalog() {
        account.catalogue.restrict(pick(SIZES), List.of());
        account.catalogue.retireImage(
                pick(List.of("ubuntu-24-04-x64", "ubuntu-22-04-x64", "debian-12-x64")));
        double factor = pick(List.of(1.0, 1.1, 1.2));
        account.catalogue.sizes.replaceAll(size -> size.variant(size.slug(), factor));
        account.existing()
                .forEach(droplet ->
                        droplet.size = account.catalogue.size(droplet.size.slug()).orElseThrow());
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
