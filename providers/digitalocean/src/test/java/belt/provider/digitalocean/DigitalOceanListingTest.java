package belt.provider.digitalocean;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Outcome;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.Selection;
import belt.provider.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Droplets with GPUs, which the listing by tag leaves out, and guests that do not react to a shutdown.
class DigitalOceanListingTest {
    private static final MachineSpec GPU =
            MachineSpec.of("gpu-4000adax1-20gb", OceanBed.SPEC.sshPublicKey());

    @TempDir private Path folder;
    private OceanBed bed;

    @BeforeEach
    void open() {
        bed = new OceanBed(folder);
    }

    @AfterEach
    void close() {
        bed.close();
    }

    private void make(String name, MachineSpec spec) throws InterruptedException {
        CreatePlan plan =
                bed.provider.prepare(bed.provider.plan(CreateRequest.of(List.of(name), spec)));
        for (Batch batch : plan.batches()) {
            bed.provider.create(batch, _ -> {});
        }
        bed.clock.advance(Duration.ofMinutes(2));
    }

    private List<String> names(Selection selection) throws InterruptedException {
        return bed.provider.list(selection).stream().map(Machine::name).sorted().toList();
    }

    @Test
    void readsManyPagesCompletely() throws InterruptedException {
        List<String> all = IntStream.range(1000, 2300).mapToObj(i -> "web" + i).toList();
        all.forEach(name -> bed.ocean.addDroplet(name, "belt", "belt:cluster:other"));
        bed.clock.advance(Duration.ofMinutes(2));

        assertThat(names(Selection.everythingOfBelt())).isEqualTo(all);
    }

    @Test
    void everyDropletIsListedOnce() throws InterruptedException {
        make("plain", OceanBed.SPEC);
        make("fast", GPU);
        bed.ocean.addDroplet("theirs", "other");
        bed.clock.advance(Duration.ofMinutes(1));
        assertThat(names(Selection.cluster())).containsExactly("fast", "plain");
        assertThat(names(Selection.everythingOfBelt())).containsExactly("fast", "plain");
    }

    @Test
    void nothingIsLeftOfAClusterWithoutMachines() throws InterruptedException {
        make("fast", GPU);
        bed.provider.delete(bed.provider.list(Selection.cluster()));
        bed.clock.advance(Duration.ofMinutes(1));
        bed.provider.forgetCluster();
        assertThat(bed.ocean.firewalls()).isEmpty();
        assertThat(bed.ocean.tags()).isEmpty();
        assertThat(bed.ocean.paid()).isEmpty();
    }

    @Test
    void whatAnotherClusterNeedsStays() throws InterruptedException {
        make("web", OceanBed.SPEC.withLabels(Map.of("tier", "web", "only", "here")));
        String[] theirs = {"belt", "belt:cluster:other", "belt:label:tier:web"};
        bed.ocean.addDroplet("theirs", theirs);
        bed.provider.delete(bed.provider.list(Selection.cluster()));
        bed.clock.advance(Duration.ofMinutes(1));
        bed.provider.forgetCluster();
        assertThat(bed.ocean.tags()).containsExactlyInAnyOrder(theirs);
        assertThat(bed.ocean.tagsOf("theirs")).containsExactlyInAnyOrder(theirs);
    }

    @Test
    void aGuestThatDoesNotHearLosesItsPower() throws InterruptedException {
        make("deaf", OceanBed.SPEC);
        make("good", OceanBed.SPEC);
        bed.ocean.hang("deaf");
        List<Outcome<Machine>> ends = bed.provider.stop(bed.provider.list(Selection.cluster()));
        assertThat(ends).hasSize(2).allMatch(Outcome.Done.class::isInstance);
        bed.clock.advance(Duration.ofMinutes(1));
        assertThat(bed.provider.list(Selection.cluster()))
                .extracting(Machine::state)
                .containsOnly(MachineState.STOPPED);
    }

    @Test
    void aDropletIsInItsRegionsSiteAtItsAddressInTheVpc() throws InterruptedException {
        assertThat(
                        bed.provider.sites(
                                CreateRequest.of(List.of("web"), OceanBed.SPEC.withRegion("nyc3"))))
                .containsExactly(new Site("digitalocean/nyc3", List.of("10.108.0.0/20"), true));
        make("web", OceanBed.SPEC.withRegion("nyc3"));
        Machine made = bed.provider.list(Selection.cluster()).getFirst();
        assertThat(made.network())
                .isEqualTo(
                        new MachineNetwork(
                                "digitalocean/nyc3",
                                made.addresses().getLast(),
                                made.addresses().getFirst()));
        assertThat(made.network().clusterAddress()).startsWith("10.");
    }

    @Test
    void aVpcThatIsNotTheDefaultIsASiteOfItsOwn() {
        var vpcs =
                List.of(
                        new Vpcs.Vpc("a1", "default-fra1", "fra1", List.of(), true),
                        new Vpcs.Vpc("b2", "own", "fra1", List.of(), false));
        assertThat(Vpcs.siteName(vpcs, "fra1", "a1")).isEqualTo("digitalocean/fra1");
        assertThat(Vpcs.siteName(vpcs, "fra1", "b2")).isEqualTo("digitalocean/fra1/b2");
    }
}
