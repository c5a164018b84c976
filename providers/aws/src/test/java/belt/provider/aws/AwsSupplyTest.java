package belt.provider.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.provider.Batch;
import belt.provider.CreateRequest;
import belt.provider.MachineProvider;
import belt.provider.Price;
import belt.provider.Selection;
import belt.provider.aws.testkit.Ec2Bed;
import belt.provider.aws.testkit.Faults;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Orders at an EC2 whose zones fill up, whose catalog changes and whose new resources appear late.
class AwsSupplyTest {
    private static final String HOME = "us-east-1";
    private static final Set<String> MANAGERS = Set.of("m1", "m2", "m3");

    @TempDir Path folder;
    private Ec2Bed bed;
    private Faults faults;
    private MachineProvider provider;

    @BeforeEach
    void start() {
        bed = new Ec2Bed(folder);
        faults = bed.ec2().faults();
        provider = bed.open(Map.of());
    }

    @AfterEach
    void stop() {
        provider.close();
        bed.close();
    }

    private static CreateRequest request(String... names) {
        return CreateRequest.of(List.of(names), Ec2Bed.spec().withSize("1gb")).withSpread(MANAGERS);
    }

    private List<Batch> order(String... names) throws InterruptedException {
        List<Batch> batches = provider.prepare(provider.plan(request(names))).batches();
        for (Batch batch : batches) {
            launch(batch);
        }
        return batches;
    }

    private void launch(Batch batch) throws InterruptedException {
        provider.create(batch, _ -> {});
        bed.clock().advance(Duration.ofMinutes(1));
    }

    /// Each machine with the letter of its zone.
    private List<String> zones() throws InterruptedException {
        return provider.list(Selection.cluster()).stream()
                .map(each ->
                        each.name()
                                + bed.ec2()
                                        .launchOf(HOME, each.id())
                                        .getOrDefault("NetworkInterface.1.SubnetId", "")
                                        .replace("subnet-" + HOME, " "))
                .sorted()
                .toList();
    }

    @Test
    void managersGetDifferentZonesAlsoWhenAddedLater() throws InterruptedException {
        order("w1", "m2", "w2", "m3");
        order("m1");
        assertThat(zones()).containsExactly("m1 c", "m2 a", "m3 b", "w1 a", "w2 a");
    }

    @Test
    void thePlanWarnsIfManagersMustShareAZone() throws InterruptedException {
        assertThat(provider.plan(request("m1", "m2", "m3")).notes())
                .noneMatch(note -> note.contains("share"));
        try (MachineProvider pinned = bed.open(Map.of("zone", "b"))) {
            assertThat(pinned.plan(request("m1", "m2", "m3")).notes())
                    .anyMatch(note -> note.startsWith("3 of 3 managers share zone us-east-1b"));
        }
    }

    @Test
    void aFullZoneIsSkippedAndARepeatedCallBuysNothing() throws InterruptedException {
        faults.capacity(HOME + "a", 0);
        Batch batch = order("w1").getFirst();
        faults.restock();
        launch(batch);
        assertThat(zones()).containsExactly("w1 b");
    }

    @Test
    void aSoldOutTypeNamesAlternatives() {
        faults.sellOut("t3.micro");
        assertThatThrownBy(() -> order("w1"))
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e ->
                                assertThat(e.detail().orElse(""))
                                        .contains(
                                                "available instead: size t3a.micro in region us-east-1"));
    }

    @Test
    void aLaunchAbortedForCapacityIsRepeatedInAnotherZone() throws InterruptedException {
        faults.abortLaunches("Server.InsufficientInstanceCapacity", 1);
        Batch batch = order("w1").getFirst();
        assertThat(zones()).isEmpty();
        launch(batch.only(batch.names()));
        assertThat(zones()).containsExactly("w1 b");
    }

    @Test
    void aLaunchAbortedByAQuotaIsReportedAndCanBeResumed() throws InterruptedException {
        faults.abortLaunches("Client.VolumeLimitExceeded", 1);
        Batch batch = order("w1").getFirst();
        assertThatThrownBy(() -> launch(batch.only(batch.names())))
                .hasMessageContaining("Client.VolumeLimitExceeded");
        provider.close();
        provider = bed.open(Map.of());
        launch(batch.only(batch.names()));
        assertThat(zones()).containsExactly("w1 a");
    }

    @Test
    void newKeysAndGroupsAreAwaitedEvenIfTheirRepliesWereLost() throws InterruptedException {
        faults.propagation(Duration.ofSeconds(50));
        faults.loseReply("ImportKeyPair", 1);
        faults.loseReply("CreateSecurityGroup", 1);
        order("w1");
        assertThat(zones()).containsExactly("w1 a");
    }

    @Test
    void thePolicyOfTheFirstReleaseStillWorks() throws InterruptedException {
        faults.forbid("DescribeInstanceTypeOfferings");
        bed.ec2().withhold(HOME, "t3.micro", HOME + "a");
        order("w1");
        assertThat(zones()).containsExactly("w1 b");
    }

    @Test
    void whatThePolicyDoesNotListIsDenied() {
        try (MachineProvider withRole = bed.open(Map.of("iam-instance-profile", "node"))) {
            assertThatThrownBy(() -> withRole.prepare(withRole.plan(request("w1"))))
                    .hasMessageContaining("UnauthorizedOperation");
        }
    }

    @Test
    void anOrderByMemoryOutlivesItsTypeAndImage() throws InterruptedException {
        var notes = new ArrayList<String>();
        for (int seed = 0; seed < 8; seed++) {
            bed.ec2().changeCatalog(seed);
            provider.close();
            provider = bed.open(Map.of());
            notes.addAll(provider.plan(request("w1")).notes());
        }
        assertThat(notes).anyMatch(note -> note.contains("debian-13 is deprecated"));
        assertThat(order("w1").getFirst().spec().size()).isEqualTo("t3a.micro");
        assertThatThrownBy(() -> provider.plan(request("w2").withSpec(Ec2Bed.spec())))
                .hasMessageContaining("does not offer t3.micro");
    }

    @Test
    void pricesIncludeTheAddressAndTheDiskWhichAStoppedMachineKeeps() throws InterruptedException {
        assertThat(provider.plan(request("w1")).price().orElseThrow().toString())
                .endsWith("$12.52 a month");
        try (MachineProvider large =
                bed.open(
                        Map.of(
                                "root-size",
                                "73",
                                "prices",
                                "eu-west-1 t3.small 1, us-east-1 t3.micro 0.02"))) {
            Batch batch = large.prepare(large.plan(request("w1"))).batches().getFirst();
            assertThat(batch.price()).isEqualTo(Price.hourly(new BigDecimal("0.033")));
            large.create(batch, _ -> {});
        }
        bed.clock().advance(Duration.ofMinutes(1));
        provider.stop(provider.list(Selection.cluster()));
        bed.clock().advance(Duration.ofMinutes(1));
        assertThat(provider.list(Selection.cluster()).getFirst().pricePerHour())
                .isEqualByComparingTo("0.008");
    }

    @Test
    void aClusterFromAnEarlierVersionKeepsUbuntu() throws InterruptedException {
        CreateRequest first = request("w1").withSpec(Ec2Bed.spec().withImage("ubuntu-24.04"));
        launch(provider.prepare(provider.plan(first)).batches().getFirst());
        assertThat(provider.plan(request("w2")).platform().orElseThrow().image())
                .isEqualTo("ubuntu-24.04");
    }
}
