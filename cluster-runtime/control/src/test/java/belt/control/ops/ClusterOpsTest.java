package belt.control.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ca.CaLoader;
import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.ManagerLock;
import belt.model.SigningCa;
import belt.pki.ClusterCa;
import belt.pki.storage.UnlockKey;
import belt.pki.tls.CurrentIdentity;
import belt.store.Action;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ClusterOpsTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final ClusterOps ops =
            new ClusterOps(
                    cluster.store, cluster.log, new CaLoader(new CurrentIdentity(), cluster.clock));

    private Cluster stored() {
        return cluster.store.read(view -> Objects.requireNonNull(view.cluster()));
    }

    private ManagerLock lock(boolean wanted, boolean rotate) {
        ClusterSpec spec = stored().spec().withAutoLock(wanted);
        ops.update(
                stored().meta().version(),
                spec,
                new ClusterOps.Rotation(false, false, rotate, SigningCa.NONE));
        return Objects.requireNonNull(stored().lock());
    }

    @Test
    void theUnlockKeyIsMadeReplacedAndDropped() {
        var ca = ClusterCa.create(cluster.clock);
        cluster.propose(new Action.PutCluster(Specs.cluster(ca).withLock(ManagerLock.OPEN), 0));

        ManagerLock first = lock(true, false);
        assertThat(UnlockKey.parse(first.key()).text()).isEqualTo(first.key());
        assertThat(lock(true, false)).as("nothing was requested").isEqualTo(first);
        ManagerLock second = lock(true, true);
        assertThat(second.key()).isNotEqualTo(first.key());
        ManagerLock last = lock(false, false);

        assertThat(last.isOpen()).isTrue();
        assertThat(last.number()).isGreaterThan(second.number());
        assertThat(second.number()).isGreaterThan(first.number());
    }

    @Test
    void managersWithAnUnencryptedLogAreNotLocked() {
        var ca = ClusterCa.create(cluster.clock);
        cluster.propose(new Action.PutCluster(Specs.cluster(ca), 0));

        assertThatThrownBy(() -> lock(true, false))
                .isInstanceOfSatisfying(
                        BeltException.InvalidInput.class,
                        e -> assertThat(e.code()).isEqualTo(ControlProblem.LOG_NOT_ENCRYPTED));
        assertThat(stored().spec().autoLockManagers()).isFalse();
    }
}
