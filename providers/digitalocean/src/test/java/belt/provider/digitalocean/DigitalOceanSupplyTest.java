package belt.provider.digitalocean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.provider.CreateRequest;
import belt.provider.DefaultImage;
import belt.provider.MachineSpec;
import belt.provider.Selection;
import belt.provider.digitalocean.testkit.Faults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Orders at a DigitalOcean whose catalog changes and whose new keys appear late.
class DigitalOceanSupplyTest {
    @TempDir Path folder;
    private OceanBed bed;

    @BeforeEach
    void start() {
        bed = new OceanBed(folder);
    }

    @AfterEach
    void stop() {
        bed.close();
    }

    private MachineSpec resolve(String size, String region) throws InterruptedException {
        return bed.provider
                .plan(
                        CreateRequest.of(
                                List.of("a"), OceanBed.SPEC.withSize(size).withRegion(region)))
                .batches()
                .getFirst()
                .spec();
    }

    @Test
    void aNewKeyIsAwaitedEvenIfItsReplyWasLost() throws InterruptedException {
        bed.ocean.delayKeys(Duration.ofSeconds(40));
        bed.ocean.faults().plan("POST /v2/account/keys", Faults.Fault.LOST_REPLY, 1);
        assertThat(bed.made(2)).hasSize(2);
        assertThat(bed.ocean.keys()).hasSize(1);
    }

    @Test
    void memorySelectsASizeThatTheRegionSells() throws InterruptedException {
        bed.ocean.restrictSize("s-1vcpu-1gb", "sgp1");
        assertThat(resolve("1gb", "sgp1").size()).isEqualTo("s-1vcpu-1gb");
        assertThat(resolve("1gb", "fra1").size()).isEqualTo("s-1vcpu-1gb-amd");
    }

    @Test
    void theDefaultsOutliveTheirSizeAndImage() throws InterruptedException {
        bed.ocean.restrictSize("s-1vcpu-1gb");
        bed.ocean.retireImage("debian-13-x64");
        assertThat(resolve("", ""))
                .extracting(MachineSpec::size, MachineSpec::image)
                .containsExactly("s-1vcpu-1gb-amd", "debian-14-x64");
        assertThatThrownBy(() -> resolve("s-1vcpu-1gb", ""))
                .hasMessageContaining("no longer offers");
    }

    @Test
    void aSoldOutSizeNamesAlternatives() {
        bed.ocean.soldOut(true);
        assertThatThrownBy(() -> bed.made(1))
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e ->
                                assertThat(e.detail().orElse(""))
                                        .contains(
                                                "available instead: size s-1vcpu-2gb in region nyc3"));
    }

    @Test
    void pricesIncludeBackups() throws InterruptedException {
        bed.provider.close();
        bed.provider = bed.open(Map.of("backups", "true"));
        assertThat(bed.planned(1).price().orElseThrow().perMonth()).isEqualByComparingTo("7.8");
        assertThat(bed.made(1).getFirst().pricePerHour()).isEqualByComparingTo("0.011609");
    }

    @Test
    void aClusterFromAnEarlierVersionKeepsUbuntu() throws InterruptedException {
        assertThat(resolve("", "").image()).isEqualTo("debian-13-x64");
        create(OceanBed.SPEC.withImage("ubuntu-24-04-x64"));
        assertThat(resolve("", "").image()).isEqualTo("ubuntu-24-04-x64");
        bed.ocean.retireImage("ubuntu-24-04-x64");
        assertThat(resolve("", "").image()).isEqualTo("ubuntu-26-04-x64");
    }

    @Test
    void oneUbuntuMachineDoesNotChangeTheDefaultOfANewCluster() throws InterruptedException {
        create(
                OceanBed.SPEC
                        .withImage("ubuntu-24-04-x64")
                        .withLabels(DefaultImage.labels("digitalocean", false, List.of())));
        assertThat(bed.provider.list(Selection.cluster())).hasSize(1);
        assertThat(resolve("", "").image()).isEqualTo("debian-13-x64");
    }

    @Test
    void aClusterKeepsItsDefaultWithoutAMachineThatHasIt() throws InterruptedException {
        create(OceanBed.SPEC.withImage("debian-13-x64"));
        for (boolean isNew : List.of(true, false)) {
            var labels =
                    DefaultImage.labels(
                            "digitalocean", isNew, bed.provider.list(Selection.cluster()));
            var request =
                    CreateRequest.of(
                            List.of("next"), OceanBed.SPEC.withImage("").withLabels(labels));
            assertThat(bed.provider.plan(request).batches().getFirst().spec().image())
                    .isEqualTo(isNew ? "debian-13-x64" : "ubuntu-24-04-x64");
        }
    }

    private void create(MachineSpec spec) throws InterruptedException {
        var plan = bed.provider.plan(CreateRequest.of(List.of("first"), spec));
        bed.provider.create(bed.provider.prepare(plan).batches().getFirst(), _ -> {});
        bed.clock.advance(Duration.ofMinutes(1));
    }
}
