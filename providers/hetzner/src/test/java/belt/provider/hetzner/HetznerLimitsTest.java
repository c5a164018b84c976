package belt.provider.hetzner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.Secret;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Credentials;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineState;
import belt.provider.ProviderContext;
import belt.provider.ProviderProblem;
import belt.provider.Selection;
import belt.provider.Site;
import belt.provider.hetzner.testkit.FakeHetzner;
import belt.provider.testkit.FakeClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is Hetzner's own: its budget, its small networks, sold-out locations and unique names.
class HetznerLimitsTest {
    @TempDir private Path folder;
    private final FakeClock clock = new FakeClock();
    private final FakeHetzner cloud = new FakeHetzner(clock, Optional.empty());

    @AfterEach
    void stop() {
        cloud.close();
    }

    private ProviderContext context(String cluster) {
        return HetznerBed.context(
                cluster, folder, clock, Map.of("HCLOUD_ENDPOINT", cloud.endpoint().toString()));
    }

    private MachineProvider open(String cluster, Map<String, String> options) {
        return new HetznerType().open(context(cluster).withOptions(options));
    }

    private static List<String> names(String stem, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> stem + number).toList();
    }

    @Test
    void aNewServerIsInItsSiteBeforeItHasAPrivateAddress() throws InterruptedException {
        try (MachineProvider provider = open("demo", Map.of())) {
            Machine ordered = HetznerBed.create(provider, List.of("w1")).getFirst();
            Machine listed = provider.list(Selection.cluster()).getFirst();
            assertThat(List.of(ordered, listed))
                    .allSatisfy(each -> {
                        assertThat(each.addresses())
                                .noneMatch(address -> address.startsWith("172.16."));
                        assertThat(each.network().site()).isEqualTo("hetzner/eu-central");
                    });
        }
    }

    @Test
    void moreMachinesThanANetworkAndTheBudgetHoldAreMadeWithoutARefusal()
            throws InterruptedException {
        cloud.leaveCalls(130);
        try (MachineProvider provider = open("demo", Map.of())) {
            var request = CreateRequest.of(names("w", 120), HetznerBed.SPEC);
            assertThat(provider.plan(request).notes())
                    .anyMatch(note -> note.endsWith("it takes at least 2 minutes"))
                    .anyMatch(note -> note.contains("separate sites"));
            assertThat(provider.sites(request))
                    .extracting(Site::name)
                    .containsExactly("hetzner/eu-central", "hetzner/eu-central/2");
            HetznerBed.create(provider, request.names());
            clock.advance(Duration.ofSeconds(15));
            List<Machine> all = provider.list(Selection.cluster());
            assertThat(
                            all.stream()
                                    .collect(
                                            Collectors.groupingBy(
                                                    each -> each.network().site(),
                                                    Collectors.counting())))
                    .isEqualTo(Map.of("hetzner/eu-central", 100L, "hetzner/eu-central/2", 20L));
            int before = cloud.calls().size();
            assertThat(provider.delete(all)).allMatch(Outcome.Done.class::isInstance);
            assertThat(cloud.calls().size() - before)
                    .as("three pages, and a call for each")
                    .isEqualTo(123);
            provider.forgetCluster();
        }
        assertThat(cloud.refusals()).isEmpty();
        assertThat(cloud.things()).isEmpty();
    }

    @Test
    void aBudgetThatOthersHaveSpentIsWaitedFor() throws InterruptedException {
        cloud.leaveCalls(0);
        try (MachineProvider provider = open("demo", Map.of())) {
            assertThat(provider.check().machines()).isZero();
        }
        assertThat(clock.waited())
                .as("not until the budget is full")
                .isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void aSoldOutLocationGivesWayToAnotherOfItsZone() throws InterruptedException {
        cloud.sellOut("cx23", "fsn1");
        cloud.sellOut("cx23", "nbg1");
        try (MachineProvider provider = open("demo", Map.of());
                MachineProvider exact = open("demo", Map.of("exact-region", "true"))) {
            assertThat(HetznerBed.create(provider, List.of("a")))
                    .extracting(Machine::region)
                    .containsExactly("hel1");
            assertThatThrownBy(() -> HetznerBed.create(exact, List.of("b")))
                    .isInstanceOf(BeltException.Refused.class)
                    .hasMessage("Hetzner has no cx23 left in fsn1");
            cloud.sellOut("cx23", "hel1");
            assertThatThrownBy(() -> HetznerBed.create(provider, List.of("b")))
                    .hasMessage("Hetzner has no cx23 left in fsn1, nbg1, hel1");
        }
    }

    @Test
    void removesAReplacedSshKeyOnlyForTheClusterThatUploadedIt() throws InterruptedException {
        try (MachineProvider one = open("one", Map.of());
                MachineProvider other = open("other", Map.of())) {
            HetznerBed.create(one, List.of("a"));
            int before = cloud.things().size();
            other.removeSshKey(HetznerBed.SPEC.sshPublicKey());
            one.removeSshKey("ssh-ed25519 AAAA other");
            assertThat(cloud.things()).hasSize(before);
            one.removeSshKey(HetznerBed.SPEC.sshPublicKey());
            assertThat(cloud.things()).hasSize(before - 1);
        }
    }

    @Test
    void lostAnswersMakeNothingTwice() throws InterruptedException {
        Stream.of("servers", "networks", "firewalls", "ssh_keys", "placement_groups")
                .forEach(kind -> cloud.loseAnswer("POST /" + kind));
        try (MachineProvider provider = open("demo", Map.of())) {
            Batch batch =
                    provider.prepare(provider.plan(CreateRequest.of(List.of("a"), HetznerBed.SPEC)))
                            .batches()
                            .getFirst();
            assertThatThrownBy(() -> provider.create(batch, _ -> {}))
                    .hasFieldOrPropertyWithValue("code", ProviderProblem.OUTCOME_UNKNOWN);
            assertThat(provider.create(batch, _ -> {}))
                    .singleElement()
                    .isInstanceOf(Outcome.Done.class);
            assertThatThrownBy(() ->
                            provider.create(Batch.of(batch.names(), batch.spec(), null), _ -> {}))
                    .hasMessageContaining("already has a server named a.demo");
        }
        assertThat(cloud.things()).hasSize(6);
    }

    @Test
    void twoClustersShareNamesAndAKeyAndSmallGroupsAreSpread() throws InterruptedException {
        try (MachineProvider one = open("one", Map.of());
                MachineProvider other = open("My_other", Map.of())) {
            HetznerBed.create(one, names("manager", 3));
            HetznerBed.create(one, names("w", 11));
            HetznerBed.create(other, List.of("manager1"));
            assertThat(other.list(Selection.cluster()))
                    .extracting(Machine::name)
                    .containsExactly("manager1");
        }
        assertThat(cloud.groups()).hasSize(4).containsEntry("manager3.one", "belt one manager");
    }

    @Test
    void pricesIncludeTheAddressAndAreInDollars() throws InterruptedException {
        try (MachineProvider provider = open("demo", Map.of("dollars-per-euro", "2"))) {
            CreatePlan plan = provider.plan(CreateRequest.of(List.of("a"), HetznerBed.SPEC));
            assertThat(plan.price().orElseThrow().perHour()).isEqualByComparingTo("0.0112");
            assertThat(provider.size("1gb").text()).isEqualTo("cx23");
            assertThat(provider.size("5gb").text()).isEqualTo("cx33");
            assertThat(plan.notes()).singleElement().asString().contains("charges in euros");
        }
    }

    @Test
    void aDeletionBetweenTwoPagesHidesNoOtherServer() throws InterruptedException {
        try (MachineProvider provider = open("demo", Map.of())) {
            List<Machine> made = HetznerBed.create(provider, names("w", 53));
            cloud.deleteBetweenPages(made.get(3).id());
            cloud.deleteBetweenPages(made.get(7).id());
            assertThat(provider.list(Selection.cluster()))
                    .extracting(Machine::name)
                    .contains("w50", "w51", "w52", "w53");
            assertThat(provider.find(List.of(made.get(3), made.get(50))))
                    .extracting(Machine::name)
                    .containsExactly("w51");
        }
    }

    @Test
    void aGuestThatIgnoresTheSignalLosesItsPower() throws InterruptedException {
        try (MachineProvider provider = open("demo", Map.of())) {
            List<Machine> made = HetznerBed.create(provider, List.of("a"));
            cloud.hang(made.getFirst().id());
            assertThat(provider.stop(made)).singleElement().isInstanceOf(Outcome.Done.class);
            assertThat(provider.list(Selection.cluster()))
                    .extracting(Machine::state)
                    .containsExactly(MachineState.STOPPED);
        }
    }

    @Test
    void anAcceptedPowerOffThatDoesNotFinishIsNoRefusal() throws InterruptedException {
        try (MachineProvider provider = open("demo", Map.of())) {
            List<Machine> made = HetznerBed.create(provider, List.of("a"));
            clock.advance(Duration.ofMinutes(10));
            cloud.route(() -> "192.0.2.1", Duration.ofDays(1));
            assertThat(provider.kill(made))
                    .singleElement()
                    .hasFieldOrPropertyWithValue("problem.code", ProviderProblem.STOP_UNFINISHED);
            assertThat(provider.kill(made))
                    .as("the first one still locks the server")
                    .singleElement()
                    .hasFieldOrPropertyWithValue("problem.code", ProviderProblem.STOP_UNFINISHED);
        }
    }

    @Test
    void whatCannotWorkIsRefusedWithItsCause() throws InterruptedException {
        try (MachineProvider provider = open("demo", Map.of())) {
            Map.of(
                            HetznerBed.SPEC.withSize("cx11"),
                            "no server type cx11",
                            HetznerBed.SPEC.withSize("9gb"),
                            "no server type with 9gb",
                            HetznerBed.SPEC.withRegion("ash"),
                            "location ash has no server type cx23",
                            HetznerBed.SPEC.withSize("cax11").withImage("ubuntu-24.04"),
                            "no arm image ubuntu-24.04",
                            HetznerBed.SPEC.withImage("99"),
                            "no x86 image 99",
                            HetznerBed.SPEC.withLabels(Map.of("a", "ä".repeat(15))),
                            "too long for a label",
                            HetznerBed.SPEC.withUserData("x".repeat(32_769)),
                            "32769 bytes")
                    .forEach((spec, cause) ->
                            assertThatThrownBy(() ->
                                            provider.plan(CreateRequest.of(List.of("a"), spec)))
                                    .isInstanceOf(BeltException.InvalidInput.class)
                                    .hasMessageContaining(cause));
            assertThat(cloud.things()).isEmpty();
            cloud.limit(0);
            assertThatThrownBy(() -> HetznerBed.create(provider, List.of("a")))
                    .hasFieldOrPropertyWithValue("code", ProviderProblem.QUOTA);
        }
        try (MachineProvider provider =
                new HetznerType()
                        .open(
                                context("demo")
                                        .withCredentials(
                                                new Credentials(
                                                        "test",
                                                        Map.of(
                                                                Settings.TOKEN,
                                                                Secret.of("wrong")))))) {
            assertThatThrownBy(provider::check)
                    .isInstanceOf(BeltException.MissingCredentials.class)
                    .hasMessageNotContaining("wrong");
        }
    }
}
