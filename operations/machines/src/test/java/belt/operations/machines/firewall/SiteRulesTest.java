package belt.operations.machines.firewall;

import static belt.operations.machines.firewall.FirewallWorld.AWS;
import static belt.operations.machines.firewall.FirewallWorld.EAST;
import static belt.operations.machines.firewall.FirewallWorld.OCEAN;
import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.Progress;
import belt.operations.machines.MachinesWiring;
import belt.provider.MachineProvider;
import belt.provider.Site;
import belt.provider.digitalocean.testkit.Faults;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The rules between sites at the clouds' firewalls.
class SiteRulesTest {
    @TempDir Path folder;
    private FirewallWorld world;

    @BeforeEach
    void begin() {
        world = new FirewallWorld(folder);
    }

    @AfterEach
    void end() {
        world.close();
    }

    private SiteRules rules() {
        return new MachinesWiring(world.context).siteRules();
    }

    private String address(String machine) {
        return world.machine(machine).network().publicAddress() + "/32";
    }

    @Test
    void oneSiteNeedsNone() throws InterruptedException {
        world.create(AWS, EAST, "a", "b");
        world.ec2.forgetCalls();
        rules().admit(() -> Set.of("a"));
        assertThat(world.ec2.calls()).isEmpty();
    }

    @Test
    void rulesThatAProviderRefusesAreUnfinishedUntilAnotherAttemptSucceeds()
            throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.create(OCEAN, "fra1", "c");
        rules().admit(() -> Set.of("a", "c"));
        world.place("a", world.machine("a").network().site(), "192.0.2.99");
        world.ocean.faults().plan("GET /v2/firewalls", Faults.Fault.FORBIDDEN, 1);
        rules().follow();
        assertThat(world.unfinished).containsExactly("site rules at digitalocean");
        rules().follow();
        assertThat(world.unfinished).isEmpty();
        assertThat(world.oceanRules()).anyMatch(rule -> rule.contains("192.0.2.99/32"));
    }

    @Test
    void everyProviderAdmitsTunnelsJoinsAndTheOtherSitesManagers() throws InterruptedException {
        world.create(AWS, EAST, "a", "b");
        world.create(OCEAN, "fra1", "c", "d");
        List<String> before = world.ec2Rules(EAST);
        rules().admit(() -> Set.of("a", "c"));
        assertThat(world.ec2Rules(EAST))
                .containsAll(before)
                .filteredOn(rule -> !before.contains(rule))
                .containsExactlyInAnyOrder(
                        "udp 51820-51821 from 0.0.0.0/0",
                        "udp 51820-51821 from ::/0",
                        "icmp 3-4 from 0.0.0.0/0",
                        "managers: tcp 2377 from 0.0.0.0/0",
                        "managers: tcp 2377 from ::/0",
                        "managers: tcp 2376 from " + address("c"),
                        "managers: tcp 2378 from " + address("c"));
        assertThat(world.oceanRules())
                .contains(
                        "managers: tcp 2378 from { tags :[ belt:managers:demo ], addresses :[ "
                                + address("a")
                                + " ]}");

        List<String> withTwoWorkers = world.ec2Rules(EAST);
        world.create(OCEAN, "fra1", "e", "f", "g");
        world.ec2.forgetCalls();
        rules().admit(() -> Set.of("a", "c"));
        assertThat(world.ec2.calls()).isEmpty();
        world.apply(AWS, "192.0.2.7/32", Optional.of(List.of()));
        assertThat(world.ec2Rules(EAST)).isEqualTo(withTwoWorkers);
    }

    @Test
    void theyFollowAManagersAddressAndRole() throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.create(OCEAN, "fra1", "c");
        rules().admit(() -> Set.of("a", "c"));
        String first = address("a");
        new MachinesWiring(world.context).power(Progress.NONE).stop(List.of(world.machine("a")));
        assertThat(world.oceanRules()).noneMatch(rule -> rule.contains(first));
        new MachinesWiring(world.context).power(Progress.NONE).start(List.of(world.machine("a")));
        assertThat(address("a")).isNotEqualTo(first);
        assertThat(world.oceanRules()).filteredOn(rule -> rule.contains(address("a"))).hasSize(2);
        rules().dismiss("a");
        assertThat(world.oceanRules()).noneMatch(rule -> rule.contains(address("a")));
    }

    @Test
    void theyEndWithTheSecondSite() throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.create(OCEAN, "fra1", "c");
        List<String> ec2 = world.ec2Rules(EAST);
        List<String> ocean = world.oceanRules();
        rules().admit(() -> Set.of("a", "c"));
        new MachinesWiring(world.context)
                .remover(Progress.NONE)
                .delete(List.of(world.machine("c")));
        assertThat(world.ec2Rules(EAST)).isEqualTo(ec2);
        assertThat(world.oceanRules()).containsExactlyInAnyOrderElementsOf(ocean);
        assertThat(rules().exist()).isFalse();
    }

    @Test
    void regionsOfOneProviderAdmitEachOthersManagers() throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.create(AWS, "eu-west-1", "b");
        rules().admit(() -> Set.of("a", "b"));
        assertThat(world.ec2Rules(EAST)).contains("managers: tcp 2378 from " + address("b"));
        assertThat(world.ec2Rules("eu-west-1")).contains("managers: tcp 2378 from " + address("a"));
    }

    @Test
    void theyAreThereBeforeMachinesThatJoinByThemselves() throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.apply(OCEAN, "192.0.2.7/32", Optional.empty());
        try (MachineProvider ocean = world.context.providers().open(OCEAN)) {
            rules().admit(
                            ocean,
                            List.of(new Site("digitalocean/fra1", List.of(), true)),
                            () -> Set.of("a"));
        }
        assertThat(world.ec2Rules(EAST)).contains("managers: tcp 2377 from 0.0.0.0/0");
        assertThat(world.oceanRules()).anyMatch(rule -> rule.startsWith("udp 51820-51821 "));
        assertThat(world.oceanRules()).filteredOn(rule -> rule.contains(address("a"))).hasSize(2);

        world.create(OCEAN, "fra1", "c");
        assertThat(rules().plan(Set.of("a", "c"), Set.of("a"))).isEmpty();
    }

    @Test
    void anAddressThatChangedWithoutBeltShowsInThePlan() throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.create(OCEAN, "fra1", "c");
        rules().admit(() -> Set.of("a", "c"));
        assertThat(rules().plan(Set.of("a", "c"), Set.of("a", "c"))).isEmpty();
        String first = address("a");
        world.place("a", "aws/us-east-1", "198.51.100.99");
        assertThat(rules().plan(Set.of(), Set.of()))
                .extracting(each -> each.planned().line())
                .containsExactly(
                        "~ firewall digitalocean  open 2376/tcp, 2378/tcp to 198.51.100.99/32;"
                                + " close 2376/tcp, 2378/tcp to "
                                + first);
    }
}
