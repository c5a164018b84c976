package belt.operations.applications.monitor;

import static belt.operations.machines.firewall.FirewallWorld.AWS;
import static belt.operations.machines.firewall.FirewallWorld.EAST;
import static belt.operations.machines.firewall.FirewallWorld.OCEAN;
import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.applications.ApplicationsWiring;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.firewall.FirewallWorld;
import belt.operations.machines.firewall.RuleChange;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the stack `monitor` opens at the clouds' firewalls.
class MonitorRulesTest {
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

    private List<String> up(MonitorStack.Database database, String node)
            throws InterruptedException {
        return apply(
                new ApplicationsWiring(world.context)
                        .monitorRules()
                        .plan(database, world.machine(node), 3000));
    }

    private List<String> apply(List<RuleChange> changes) throws InterruptedException {
        for (RuleChange change : changes) {
            new MachinesWiring(world.context).keptRules().apply(change);
        }
        return changes.stream().map(each -> each.planned().line()).toList();
    }

    @Test
    void grafanaIsOpenToTheOperatorWhereverThatIsAndMetricsToMembers() throws InterruptedException {
        world.create(AWS, EAST, "a");
        List<String> before = world.ec2Rules(EAST);
        assertThat(up(MonitorStack.Database.PROMETHEUS, "a"))
                .containsExactly(
                        "+ firewall aws  open 3000/tcp to 192.0.2.7/32; open 2376/tcp to members");
        assertThat(up(MonitorStack.Database.PROMETHEUS, "a")).isEmpty();
        world.apply(AWS, "192.0.2.8/32", Optional.empty());
        assertThat(world.ec2Rules(EAST))
                .contains("tcp 3000 from 192.0.2.8/32", "tcp 2376 from belt-demo")
                .doesNotContain("tcp 3000 from 192.0.2.7/32");
        world.apply(AWS, "192.0.2.7/32", Optional.empty());
        apply(new ApplicationsWiring(world.context).monitorRules().removal());
        assertThat(world.ec2Rules(EAST)).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void theRulesMoveWithTheStack() throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.create(OCEAN, "fra1", "c");
        up(MonitorStack.Database.PROMETHEUS, "a");
        assertThat(up(MonitorStack.Database.INFLUXDB, "c"))
                .containsExactly(
                        "- firewall aws  close 3000/tcp to 192.0.2.7/32; close 2376/tcp to members",
                        "+ firewall digitalocean  open 3000/tcp to 192.0.2.7/32");
    }
}
