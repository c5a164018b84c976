package belt.operations.machines.firewall;

import static belt.operations.machines.firewall.FirewallWorld.AWS;
import static belt.operations.machines.firewall.FirewallWorld.EAST;
import static belt.operations.machines.firewall.FirewallWorld.OCEAN;
import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.machines.MachinesWiring;
import belt.provider.ClusterRules;
import belt.provider.FirewallPlan;
import belt.provider.MachineProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorRangesTest {
    private static final RangeRequest ADA =
            new RangeRequest(
                    "ada",
                    Optional.of(List.of("192.0.2.20/32")),
                    false,
                    Optional.of(List.of("198.51.100.0/24")));

    @TempDir private Path folder;

    private static void admitAda(FirewallWorld world, String name) throws InterruptedException {
        try (MachineProvider provider = world.context.providers().open(name)) {
            new MachinesWiring(world.context).operatorRanges().open(provider, ADA);
        }
    }

    @Test
    void newRegionsAndProvidersGetTheRangesThatAreOpen() throws Exception {
        try (var world = new FirewallWorld(folder)) {
            world.create(AWS, EAST, "a");
            admitAda(world, AWS);
            world.apply(AWS, "192.0.2.8/32", Optional.empty());
            world.create(AWS, "eu-west-1", "b"); // its options still name 192.0.2.7
            assertThat(world.ec2Rules("eu-west-1"))
                    .contains(
                            "tcp 22 from 192.0.2.8/32",
                            "tcp 22 from 192.0.2.20/32",
                            "managers: tcp 2376 from 198.51.100.0/24")
                    .noneMatch(rule -> rule.contains("192.0.2.7/"));
            world.create(OCEAN, "fra1", "c");
            assertThat(world.oceanRules().toString()).contains("192.0.2.20/32", "198.51.100.0/24");
            new MachinesWiring(world.context).operatorRanges().close(Set.of("ada"));
            assertThat(
                            List.of(
                                    world.oceanRules(),
                                    world.ec2Rules(EAST),
                                    world.ec2Rules("eu-west-1")))
                    .allSatisfy(rules ->
                            assertThat(rules.toString())
                                    .contains("192.0.2.8/32")
                                    .doesNotContain("192.0.2.20/32", "198.51.100.0/24"));
        }
    }

    @Test
    void anOutdatedPlanNeitherDropsNorReopensARange() throws Exception {
        try (var world = new FirewallWorld(folder)) {
            world.create(OCEAN, "fra1", "a");
            try (MachineProvider provider = world.context.providers().open(OCEAN)) {
                FirewallPlan outdated =
                        provider.firewall(
                                ClusterRules.of(List.of("192.0.2.7/32"), List.of(22), List.of(80)));
                admitAda(world, OCEAN);
                world.apply(OCEAN, "192.0.2.8/32", Optional.empty());
                provider.apply(outdated);
            }
            assertThat(world.oceanRules().toString())
                    .contains("tcp 80 ", "192.0.2.8/32", "192.0.2.20/32")
                    .doesNotContain("192.0.2.7/32");
        }
    }

    @Test
    void aRuleForTheApiAloneNeverOpensSsh() throws Exception {
        try (var world = new FirewallWorld(folder)) {
            world.create(AWS, EAST, "a");
            world.context.cluster().markShared();
            try (MachineProvider provider = world.context.providers().open(AWS)) {
                var rules = new ArrayList<>(KeptRules.present(provider));
                rules.addAll(ClusterRules.admin("0.0.0.0/0", List.of()));
                provider.apply(provider.firewall(rules));
            }
            assertThat(world.ec2Rules(EAST)).contains("tcp 2376 from 0.0.0.0/0");
            world.create(AWS, "eu-west-1", "b");
            assertThat(world.ec2Rules("eu-west-1"))
                    .contains("tcp 22 from 192.0.2.7/32")
                    .doesNotContain("tcp 22 from 0.0.0.0/0");
            world.apply(AWS, "192.0.2.7/32", Optional.empty());
            assertThat(world.ec2Rules(EAST))
                    .doesNotContain("tcp 22 from 0.0.0.0/0", "tcp 2376 from 0.0.0.0/0");
        }
    }
}
