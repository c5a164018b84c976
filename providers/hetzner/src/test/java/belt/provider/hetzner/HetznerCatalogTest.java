package belt.provider.hetzner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Labels;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.Selection;
import belt.provider.hetzner.testkit.FakeHetzner;
import belt.provider.testkit.FakeClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plans and orders while Hetzner's stock, prices and images change.
class HetznerCatalogTest {
    @TempDir private Path folder;
    private final FakeClock clock = new FakeClock();
    private final FakeHetzner cloud = new FakeHetzner(clock, Optional.empty());

    @AfterEach
    void stop() {
        cloud.close();
    }

    private MachineProvider open() {
        return new HetznerType()
                .open(
                        HetznerBed.context(
                                "demo",
                                folder,
                                clock,
                                Map.of("HCLOUD_ENDPOINT", cloud.endpoint().toString())));
    }

    private CreatePlan plan(MachineSpec spec, String... names) throws InterruptedException {
        try (MachineProvider provider = open()) {
            return provider.plan(
                    CreateRequest.of(List.of(names), spec)
                            .withSpread(Set.of("boss", "n1", "late")));
        }
    }

    private List<Machine> buy(CreatePlan plan) throws InterruptedException {
        var made = new ArrayList<Machine>();
        try (MachineProvider provider = open()) {
            for (Batch batch : provider.prepare(plan).batches()) {
                provider.create(batch, made::add);
            }
        }
        return made;
    }

    @Test
    void memoryMeansTheCheapestTypeOnSaleInTheZone() throws InterruptedException {
        MachineSpec small = HetznerBed.SPEC.withSize("1gb");
        cloud.markUnavailable("cx23", "fsn1", "nbg1");
        assertThat(plan(small, "a").notes())
                .anyMatch(note -> note.startsWith("size 1gb is cx23 in hel1"));
        cloud.markUnavailable("cx23", "hel1");
        assertThatThrownBy(() -> plan(HetznerBed.SPEC, "a"))
                .isInstanceOfSatisfying(
                        BeltException.Refused.class,
                        e ->
                                assertThat(e.detail().orElseThrow())
                                        .startsWith(
                                                "available instead: size cx33 in region fsn1 ($6.59"));
        assertThat(buy(plan(small, "a"))).extracting(Machine::size).containsExactly("cx33");
        assertThat(cloud.refusals()).isEmpty();
    }

    @Test
    void nothingIsBoughtAboveThePlannedPrice() throws InterruptedException {
        CreatePlan plan = plan(HetznerBed.SPEC, "a");
        cloud.sellOut("cx23", "fsn1");
        cloud.reprice("cx23", "nbg1", "0.0050");
        cloud.reprice("cx23", "hel1", "0.0050");
        assertThatThrownBy(() -> buy(plan))
                .hasFieldOrPropertyWithValue("code", HetznerProblem.SOLD_OUT);
        cloud.reprice("cx23", "fsn1", "0.0050");
        assertThatThrownBy(() -> buy(plan))
                .hasFieldOrPropertyWithValue("code", HetznerProblem.PRICE_CHANGED);
        assertThat(cloud.guests()).isEmpty();
    }

    @Test
    void aRepeatedOrderFindsItsServerAfterTheTypeIsGone() throws InterruptedException {
        CreatePlan plan = plan(HetznerBed.SPEC, "a");
        String id = buy(plan).getFirst().id();
        cloud.unlist("cx23");
        assertThat(buy(plan)).extracting(Machine::id).containsExactly(id);
    }

    @Test
    void adviceDoesNotLeadBackToACheaperTypeThatMayHaveFailed() {
        Stream.of("fsn1", "nbg1", "hel1").forEach(each -> cloud.sellOut("cpx22", each));
        assertThatThrownBy(() -> buy(plan(HetznerBed.SPEC.withSize("cpx22"), "a")))
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e ->
                                assertThat(e.detail().orElseThrow())
                                        .contains("available instead: size ccx13 in region fsn1"));
    }

    @Test
    void aClusterOutlivesItsTypeAndItsImage() throws InterruptedException {
        MachineSpec old = HetznerBed.SPEC.withImage("debian-12");
        cloud.deprecateImage("debian-12");
        assertThat(plan(old, "a").notes())
                .anyMatch(note -> note.contains("deprecated the image debian-12"));
        List<Machine> previous = buy(plan(old, "a"));
        cloud.unlist("cx23");
        cloud.unlist("debian-12");
        for (String name : List.of("b", "c")) {
            Machine next = buy(plan(old, name)).getFirst();
            assertThat(next.size() + " " + next.image()).isEqualTo("cx33 debian-13");
            assertThat(next.labels()).containsEntry(Labels.REPLACES_SIZE, "cx23");
            try (MachineProvider provider = open()) {
                provider.delete(previous);
            }
            previous = List.of(next);
        }
        assertThatThrownBy(() -> plan(old.withSize("cx32"), "d"))
                .hasMessageContaining("no server type cx32");
        assertThatThrownBy(() -> plan(old.withImage("debian-11"), "d"))
                .hasMessageContaining("no x86 image");
    }

    @Test
    void managersShareAPlacementGroupWhateverTheirNamesAndOrders() throws InterruptedException {
        buy(plan(HetznerBed.SPEC, "boss n1 n2 n3 n4 n5 n6 n7 n8 n9 n10 n11 n12".split(" ")));
        buy(plan(HetznerBed.SPEC, "late"));
        assertThat(cloud.groups()).containsOnlyKeys("boss.demo", "n1.demo", "late.demo");
        assertThat(cloud.groups().values()).containsOnly("belt demo role manager");
    }

    @Test
    void aNewManagerJoinsTheGroupOfOlderManagersOrThePlanWarns() throws InterruptedException {
        try (MachineProvider provider = open()) {
            HetznerBed.create(provider, List.of("n1", "boss"));
        }
        CreatePlan plan = plan(HetznerBed.SPEC, "late");
        assertThat(plan.notes())
                .anyMatch(note -> note.startsWith("manager late may share a host with n1:"));
        buy(plan);
        assertThat(cloud.groups()).containsEntry("late.demo", "belt demo boss");
    }

    @Test
    void aTypeThatTheClusterRunsIsOrderedAlthoughItIsListedAsSoldOut() throws InterruptedException {
        buy(plan(HetznerBed.SPEC, "a"));
        Stream.of("fsn1", "nbg1", "hel1").forEach(each -> cloud.understateStock("cx23", each));
        CreatePlan plan = plan(HetznerBed.SPEC, "b");
        assertThat(plan.batches().getFirst().spec().resolved()).containsKey(MachineSpec.SOLD_OUT);
        assertThat(buy(plan)).extracting(Machine::size).containsExactly("cx23");
    }

    @Test
    void anImageThatIsListedPastItsEndGetsASuccessor() throws InterruptedException {
        MachineSpec old = HetznerBed.SPEC.withImage("debian-12");
        buy(plan(old, "a"));
        cloud.deprecateImage("debian-12");
        clock.advance(Duration.ofDays(91));
        assertThat(buy(plan(old, "b"))).extracting(Machine::image).containsExactly("debian-13");
    }

    @Test
    void anOldServerThatLosesItsNetworkIsNoFailedCreation() throws InterruptedException {
        String id = buy(plan(HetznerBed.SPEC, "a")).getFirst().id();
        clock.advance(Duration.ofDays(2));
        cloud.dropNetwork(id);
        try (MachineProvider provider = open()) {
            assertThat(provider.list(Selection.cluster()))
                    .extracting(Machine::state)
                    .containsExactly(MachineState.ACTIVE);
        }
    }
}
