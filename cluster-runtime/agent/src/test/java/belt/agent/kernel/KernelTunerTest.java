package belt.agent.kernel;

import static belt.core.testkit.KernelDirectory.DROP_IN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import belt.core.BeltException;
import belt.core.kernel.KernelProfile;
import belt.core.testkit.KernelDirectory;
import belt.linux.LinuxProblem;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelOrder.Mode;
import belt.model.kernel.KernelPolicy;
import belt.model.kernel.KernelStatus;
import belt.model.kernel.KernelValue;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KernelTunerTest {
    private static final String BACKLOG = "net.core.somaxconn";
    private static final String NEIGHBOURS = "net.ipv4.neigh.default.gc_thresh3";
    private static final String MAPS = "vm.max_map_count";
    private static final String PIPE = "fs.pipe-max-size";
    private static final String ORIGINALS = "etc/belt/sysctl.before";
    private static final long LARGEST = Integer.MAX_VALUE;

    @TempDir private Path root;
    private KernelDirectory kernel;
    private KernelTuner tuner;
    private Instant now = Instant.EPOCH;

    @BeforeEach
    void aMachine() {
        kernel = KernelDirectory.create(root);
        restart();
    }

    private void restart() {
        var running =
                new RunningKernel(
                        root,
                        (key, value) -> {
                            if (Long.parseLong(value) > LARGEST) {
                                throw new BeltException.OperationFailed(
                                        LinuxProblem.SYSCTL, "invalid argument");
                            }
                            long powerOfTwo = Long.highestOneBit(2 * Long.parseLong(value) - 1);
                            kernel.set(key, key.equals(PIPE) ? powerOfTwo : value);
                        });
        tuner = new KernelTuner(running, new KernelFiles(root), () -> now);
    }

    private static KernelOrder order(KernelPolicy policy, int nodes, Mode mode) {
        return new KernelOrder(1, policy, KernelProfile.of(nodes, 0), mode, false);
    }

    private KernelStatus follow(int nodes) throws IOException {
        return tuner.apply(order(KernelPolicy.DEFAULT, nodes, Mode.AS_MARKED), false);
    }

    private KernelStatus follow(Map<String, Long> minimums) throws IOException {
        return tuner.apply(order(new KernelPolicy(true, 0, minimums), 3, Mode.AS_MARKED), false);
    }

    private void follow(Mode mode) throws IOException {
        tuner.apply(order(KernelPolicy.DEFAULT, 3, mode), false);
    }

    private KernelStatus preview(int nodes) throws IOException {
        return tuner.preview(order(KernelPolicy.DEFAULT, nodes, Mode.TUNED));
    }

    @Test
    void theProfileGrowsAndNeverShrinks() throws IOException {
        follow(3);
        assertThat(kernel.get(NEIGHBOURS)).isEqualTo("8192");
        assertThat(preview(3).isPending()).isFalse();
        assertThat(preview(3000).isPending()).isTrue();
        assertThat(kernel.get(NEIGHBOURS)).as("after a preview").isEqualTo("8192");

        follow(3000);
        follow(3);

        assertThat(kernel.get(NEIGHBOURS)).isEqualTo("1048576");
        assertThat(kernel.read(DROP_IN))
                .contains(NEIGHBOURS + " = 1048576\n", "fs.nr_open = 1048576\n");
    }

    @Test
    void valuesReturnAfterARebootWithoutALeader() throws IOException {
        follow(Map.of(MAPS, 262_144L));
        KernelDirectory.create(root);
        restart();

        tuner.resume();

        assertThat(List.of(kernel.get(MAPS), kernel.get(BACKLOG)))
                .containsExactly("262144", "4096");
        assertThat(follow(Map.of(MAPS, 262_144L)).troubles()).isEmpty();
    }

    @Test
    void aHigherValueOfTheOwnerSurvivesEverything() throws IOException {
        kernel.set("fs.file-max", "18446744073709551615");
        follow(3000);
        kernel.set(BACKLOG, 65_535);
        follow(3000);
        assertThat(kernel.read(DROP_IN)).contains(BACKLOG + " = 65535\n");

        follow(Mode.REVERTED);

        assertThat(kernel.get(BACKLOG)).isEqualTo("65535");
        assertThat(kernel.get("fs.file-max")).isEqualTo("18446744073709551615");
        assertThat(kernel.get(NEIGHBOURS)).isEqualTo("128");
    }

    @Test
    void theOwnersFileIsNotOverriddenAtBoot() throws IOException {
        follow(3);
        kernel.write("usr/lib/sysctl.d/50-own.conf", BACKLOG + " = 99999\n");
        kernel.write("etc/sysctl.d/50-own.conf", "# more\n-net/core/somaxconn=20000\n");

        follow(3);

        assertThat(kernel.get(BACKLOG)).isEqualTo("20000");
        assertThat(kernel.read(DROP_IN)).doesNotContain(BACKLOG);
        follow(3000);
        assertThat(kernel.read(DROP_IN)).contains(BACKLOG + " = 32768\n");
    }

    @Test
    void aMinimumCanBeLoweredAndRemoved() throws IOException {
        follow(Map.of(MAPS, 500_000L, BACKLOG, 9000L));
        follow(Map.of(MAPS, 262_144L));
        assertThat(List.of(kernel.get(MAPS), kernel.get(BACKLOG)))
                .containsExactly("262144", "4096");

        follow(Map.of(MAPS, 5L));
        assertThat(kernel.get(MAPS)).isEqualTo("65530");

        follow(Map.of());
        assertThat(kernel.read(DROP_IN) + kernel.read(ORIGINALS)).doesNotContain(MAPS);
    }

    @Test
    void withoutTheAutomaticProfileTheLimitsStayAsTheyAre() throws IOException {
        follow(50);

        tuner.apply(order(new KernelPolicy(false, 0, Map.of()), 3000, Mode.AS_MARKED), false);
        assertThat(kernel.get(NEIGHBOURS)).isEqualTo("16384");

        tuner.apply(order(new KernelPolicy(false, 100, Map.of()), 3000, Mode.AS_MARKED), false);
        assertThat(kernel.get(NEIGHBOURS)).isEqualTo("32768");
    }

    @Test
    void theUninstallationRestoresWhatTheOwnerHasConfiguredSince() throws IOException {
        follow(3);
        kernel.write("etc/sysctl.d/50-own.conf", BACKLOG + " = 2000\n" + NEIGHBOURS + " = 5\n");

        follow(3);

        assertThat(kernel.read(ORIGINALS)).contains(BACKLOG + "=2000\n", NEIGHBOURS + "=128\n");
    }

    @Test
    void aValueThatTheKernelRoundsUpIsStillRestored() throws IOException {
        kernel.set(PIPE, 4096);
        for (long minimum : List.of(100_000L, 100_000L, 120_000L, 70_000L)) {
            var policy = new KernelPolicy(true, 0, Map.of(PIPE, minimum));
            assertThat(follow(policy.minimums()).troubles()).isEmpty();
            assertThat(kernel.get(PIPE)).isEqualTo("131072");
            restart();
            assertThat(tuner.preview(order(policy, 3, Mode.TUNED)).isPending()).isFalse();
        }

        follow(Map.of());

        assertThat(kernel.get(PIPE)).isEqualTo("4096");
    }

    @Test
    void driftIsCorrectedAndReportedForAWhile() throws IOException {
        follow(3);
        kernel.set(BACKLOG, 100);
        assertThat(preview(3).troubles())
                .extracting(KernelValue::state)
                .containsExactly(KernelValue.State.DIFFERS);

        assertThat(follow(3).troubles())
                .containsExactly(
                        new KernelValue(
                                BACKLOG, "4096", "4096", KernelValue.State.GOOD, false, "100"));
        assertThat(follow(3).troubles()).hasSize(1);
        now = now.plus(KernelTuner.DRIFT_NOTICE).plusSeconds(1);
        assertThat(follow(3).troubles()).isEmpty();

        kernel.set(BACKLOG, 100);
        assertThat(tuner.apply(order(KernelPolicy.DEFAULT, 3, Mode.TUNED), true).troubles())
                .isEmpty();
    }

    @Test
    void rejectedValuesAreReportedAndNotWrittenForTheNextBoot() throws IOException {
        follow(3);
        KernelStatus status =
                follow(Map.of(BACKLOG, LARGEST + 1, MAPS, LARGEST + 1, "vm.unknown", 1L));

        assertThat(status.troubles())
                .extracting(KernelValue::describeRejection)
                .containsExactly(
                        "the kernel refuses net.core.somaxconn = 2147483648 and keeps 4096",
                        "the kernel refuses vm.max_map_count = 2147483648 and keeps 65530",
                        "vm.unknown is not a numeric setting of the kernel");
        assertThat(DropIn.parse(kernel.read(DROP_IN)).values())
                .containsEntry(BACKLOG, BigInteger.valueOf(4096))
                .doesNotContainKeys(MAPS, "vm.unknown");
        follow(Mode.REVERTED);
        assertThat(kernel.get(BACKLOG)).isEqualTo("128");
    }

    @Test
    void aContainerChangesOnlyItsOwnNetworkNamespace() throws IOException {
        kernel.contained().set("user.max_user_namespaces", 5);
        restart();

        KernelStatus status = follow(Map.of("user.max_user_namespaces", 9L));

        assertThat(kernel.get(BACKLOG)).isEqualTo("4096");
        assertThat(kernel.get("user.max_user_namespaces")).isEqualTo("5");
        assertThat(List.of("net.netfilter.nf_conntrack_max", "fs.inotify.max_user_watches"))
                .allSatisfy(key -> assertThat(kernel.get(key)).isEqualTo("128"));
        assertThat(DropIn.parse(kernel.read(DROP_IN)).values().keySet())
                .allMatch(key -> key.startsWith("net.") && !key.endsWith("conntrack_max"));
        assertThat(status.troubles())
                .extracting(KernelValue::key)
                .containsExactly("user.max_user_namespaces");
    }

    @Test
    void aContainerOnTheHostsNetworkChangesNothing() throws IOException {
        kernel.inPidNamespace(4_026_532_500L);
        restart();

        assertThat(follow(3000).values())
                .isNotEmpty()
                .allMatch(value ->
                        value.state() == KernelValue.State.OF_HOST && value.now().equals("128"));
    }

    @Test
    void theFilesOfAnOlderReleaseAreUnderstood() throws IOException {
        kernel.set(NEIGHBOURS, 1 << 20);
        kernel.set(BACKLOG, 65_535);
        kernel.set("net.ipv4.ip_forward", 1);
        kernel.write(
                DROP_IN,
                """
                # Written by belt for up to 524288 neighbours; changes are overwritten.
                net.ipv4.neigh.default.gc_thresh3 = 1048576
                net.core.somaxconn = 65535
                """);
        kernel.write(ORIGINALS, NEIGHBOURS + "=1024\n" + BACKLOG + "=128\nnet.ipv4.ip_forward=0\n");

        follow(3);
        assertThat(kernel.get(NEIGHBOURS)).isEqualTo("1048576");
        follow(Mode.REVERTED);

        assertThat(
                        List.of(
                                kernel.get(NEIGHBOURS),
                                kernel.get(BACKLOG),
                                kernel.get("net.ipv4.ip_forward")))
                .containsExactly("1024", "65535", "1");
        assertThat(List.of(DROP_IN, ORIGINALS)).noneMatch(kernel::exists);
    }

    @Test
    void aRevertedMachineStaysSoUntilItIsTunedExplicitly() throws IOException {
        kernel.write("etc/belt/sysctl.off", "");
        follow(3);
        assertThat(kernel.get(BACKLOG)).isEqualTo("128");
        assertThat(preview(3).marked()).isTrue();

        follow(Mode.TUNED);

        assertThat(kernel.get(BACKLOG)).isEqualTo("4096");
        assertThat(kernel.exists("etc/belt/sysctl.off")).isFalse();
    }

    @Test
    void aPassThatCouldNotWriteItsFileIsCompletedLater() throws IOException {
        follow(3);
        kernel.write("etc/sysctl.d/.90-belt.conf.new/obstacle", "");
        assertThatIOException().isThrownBy(() -> follow(3000));
        kernel.remove("etc/sysctl.d/.90-belt.conf.new/obstacle");
        restart();

        tuner.resume();
        follow(3000);
        follow(Mode.REVERTED);

        assertThat(kernel.get(NEIGHBOURS)).isEqualTo("128");
    }

    @Test
    void aKeyCannotLeaveItsLine() {
        assertThatIOException().isThrownBy(() -> follow(Map.of("vm.a = 1\nkernel.panic", 1L)));
        assertThat(kernel.exists(DROP_IN)).isFalse();
    }
}
