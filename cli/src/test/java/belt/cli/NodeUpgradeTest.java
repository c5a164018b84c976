package belt.cli;

import static belt.cli.Interruption.CTRL_C;
import static belt.cli.Interruption.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.Scenario.Attempt;
import belt.cli.hosts.ChangeGate.Change;
import belt.cli.hosts.Host;
import belt.model.Availability;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/// `belt node upgrade` in a real cluster.
@ExtendWith(SharedCluster.Resolver.class)
@Tag("slow")
class NodeUpgradeTest {
    private static final Scenario BELTD =
            new Scenario(cluster -> {
                cluster.deploy("");
                Map<String, String> tasks = cluster.tasks();
                String version = cluster.release();
                return new Attempt(
                        "node upgrade",
                        cluster.workers().getFirst(),
                        () -> {
                            assertThat(cluster.versions(cluster.workers())).containsOnly(version);
                            assertThat(cluster.versions(cluster.managers()))
                                    .doesNotContain(version);
                            assertThat(cluster.tasks()).isEqualTo(tasks);
                        });
            });

    private static final Scenario ENGINE =
            disruptive(
                    "--engine",
                    host -> {
                        host.offerEngine();
                        int boots = host.boots();
                        return () -> {
                            assertThat(host.engine())
                                    .matches(Host.Releases::isCurrent, "is current");
                            assertThat(host.boots()).isEqualTo(boots);
                        };
                    });

    private static final Scenario SYSTEM =
            disruptive(
                    "--system",
                    host -> {
                        host.offerEngine();
                        host.offerKernel();
                        int boots = host.boots();
                        return () -> {
                            assertThat(List.of(host.engine(), host.kernel()))
                                    .allMatch(Host.Releases::isCurrent, "is current");
                            assertThat(host.boots()).isEqualTo(boots + 1);
                        };
                    });

    private static final Scenario REBOOT =
            disruptive(
                    "--reboot",
                    host -> {
                        int boots = host.boots();
                        return () -> assertThat(host.boots()).isGreaterThan(boots);
                    });

    @Test
    void anAdminUpgradesANodeFromAFolderOfTheirOwn() throws Exception {
        try (HostedCluster cluster = HostedCluster.start()) {
            String version = cluster.release();
            Path given = Path.of(cluster.belt("operator create ada --role admin").out.strip());
            Files.createSymbolicLink(given.resolve("bundle"), cluster.folder().resolve("bundle"));
            var ada = new BeltRun(given);
            ada.env.putAll(cluster.operator().env);
            String worker = cluster.workers().getFirst();

            ada.belt(0, "node", "upgrade", worker);

            assertThat(cluster.versions(List.of(worker))).containsExactly(version);
        }
    }

    /// The upgrade of a worker that would end its tasks, had they not moved.
    ///
    /// @param prepare gives the machine a reason, and returns what asserts its end
    private static Scenario disruptive(String option, Function<Host, Runnable> prepare) {
        return new Scenario(cluster -> {
            cluster.deploy("");
            Host host = cluster.host(cluster.workers().getFirst());
            int disrupted = host.disruptedTasks();
            String version = cluster.release();
            Runnable check = prepare.apply(host);
            return new Attempt(
                    "node upgrade " + option + " " + host.name(),
                    host.name(),
                    () -> {
                        check.run();
                        assertThat(cluster.api(host.name()).ping().version()).isEqualTo(version);
                        assertThat(host.disruptedTasks()).isEqualTo(disrupted);
                        assertThat(cluster.tasks()).hasSize(5);
                    });
        });
    }

    @Test
    void nothingIsLeftOfAnUpgradeThatEndedBeforeItCouldSaySo(SharedCluster shared)
            throws Throwable {
        // one of the two workers loses the label of its restart
        shared.use(cluster -> BELTD.run(cluster, KILL, new Change("POST /nodes/ID/update", 3)));
    }

    @Test
    void anEngineThatWasOnlyInstalledIsRestarted(SharedCluster shared) throws Throwable {
        shared.use(cluster -> ENGINE.run(cluster, KILL, new Change("NODE: upgrade the engine", 1)));
    }

    @Test
    void aMachineThatWasStoppedForItsRebootIsStarted(SharedCluster shared) throws Throwable {
        shared.use(cluster -> SYSTEM.run(cluster, KILL, new Change("NODE: stop", 1)));
    }

    @Test
    void aNodeThatStaysDrainedIsNamed(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String name = cluster.workers().getFirst();
            Host host = cluster.host(name);
            cluster.gate().at(new Change(name + ": start", 1), host::failNextBoot);
            assertThat(cluster.belt(7, "node upgrade --reboot --timeout 1s " + name).err)
                    .contains(name + " is still drained: run the same command to continue");
            assertThat(cluster.node(name).availability()).isEqualTo(Availability.DRAIN);

            cluster.belt("node upgrade --reboot " + name);
            cluster.assertWhole();
        });
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> beltdAtEveryStep(SharedCluster shared) throws Throwable {
        return BELTD.sweep(shared, KILL, CTRL_C);
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> theEngineAtEveryStep(SharedCluster shared) throws Throwable {
        return ENGINE.sweep(shared, KILL, CTRL_C);
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> theSystemAtEveryStep(SharedCluster shared) throws Throwable {
        return SYSTEM.sweep(shared, KILL, CTRL_C);
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> aRebootAtEveryStep(SharedCluster shared) throws Throwable {
        return REBOOT.sweep(shared, KILL, CTRL_C);
    }
}
