package belt.provider.aws.testkit;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Chooses faults and catalog changes by seed. They follow the EC2 documentation on error codes, `StateReason`, eventual
/// consistency and AMI deprecation.
record SeededFaults(FakeAccount account, SplittableRandom random) {
    private static final List<String> CALLS =
            List.of(
                    "RunInstances",
                    "DescribeInstances",
                    "CreateSecurityGroup",
                    "AuthorizeSecurityGroupIngress",
                    "ImportKeyPair",
                    "TerminateInstances");
    private static final List<String> TYPES = List.of("t3.micro", "t3.small");
    private static final List<String> ZONES = List.of("a", "b", "c");

    SeededFaults(FakeAccount account, long seed) {
        this(account, new SplittableRandom(seed));
    }

    void misbehave() {
        Faults faults = account.faults();
        if (oneIn(3)) {
            String zone = pick(ZONES);
            int room = random.nextInt(2);
            inEachRegion(region -> faults.capacity(region.name + zone, room));
        }
        if (oneIn(4)) {
            String zone = pick(ZONES);
            inEachRegion(region ->
                    TYPES.forEach(type -> region.withheld.add(type + " " + region.name + zone)));
        }
        if (oneIn(8)) {
            faults.sellOut(pick(TYPES));
        }
        if (oneIn(6)) {
            faults.quota(pick(List.of(1, 5, 8)));
        }
        if (oneIn(4)) {
            faults.abortLaunches(
                    pick(List.of("Server.InternalError", "Server.InsufficientInstanceCapacity")),
                    random.nextInt(1, 3));
        }
        if (oneIn(2)) {
            faults.propagation(Duration.ofSeconds(random.nextInt(1, 40)));
        }
        if (oneIn(3)) {
            faults.delay(Duration.ofSeconds(random.nextInt(1, 10)));
        }
        if (oneIn(3)) {
            faults.fail(pick(CALLS), Ec2Error.REQUEST_LIMIT_EXCEEDED, random.nextInt(1, 4));
        }
        if (oneIn(5)) {
            faults.fail(pick(CALLS), Ec2Error.UNAVAILABLE, 1);
        }
        if (oneIn(5)) {
            faults.loseReply(pick(CALLS), 1);
        }
        if (oneIn(5)) {
            changeCatalog();
        }
    }

    void changeCatalog() {
        String retired = pick(TYPES);
        boolean newImage = oneIn(2);
        double spotFactor = random.nextDouble(0.8, 1.6);
        inEachRegion(region -> {
            region.zones.forEach(zone -> region.withheld.add(retired + " " + zone));
            region.deprecated.addAll(region.images.keySet());
            region.spotFactor *= spotFactor;
            if (newImage) {
                region.image("noble-24.04", "20270611", "amd64", "x86_64", "099720109477");
            }
        });
    }

    private void inEachRegion(Consumer<FakeRegion> change) {
        for (FakeRegion region : account.regions().values()) {
            synchronized (region) {
                change.accept(region);
            }
        }
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
