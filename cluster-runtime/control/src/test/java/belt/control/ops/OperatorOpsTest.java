package belt.control.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.core.BeltException;
import belt.model.Cluster;
import belt.model.OperatorCertificate;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OperatorOpsTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final OperatorOps ops = new OperatorOps(cluster.store, cluster.log, cluster.clock);

    @BeforeEach
    void begin() {
        cluster.propose(new Action.PutCluster(Specs.cluster(ClusterCa.create(cluster.clock)), 0));
    }

    private OperatorCertificate certificate(String serial, String name, Duration valid) {
        Instant now = cluster.clock.instant();
        return new OperatorCertificate(serial, name, "read", now, now.plus(valid), null);
    }

    private List<OperatorCertificate> stored() {
        return cluster.store
                .<Cluster>read(view -> Objects.requireNonNull(view.cluster()))
                .operators();
    }

    @Test
    void aRevokedCertificateStaysRevoked() {
        var ada = certificate("1f", "ada", Duration.ofDays(1));
        ops.add(ada);
        ops.add(certificate("2e", "ada", Duration.ofDays(1)));
        ops.revoke("1f");
        Instant when = stored().getFirst().revoked();
        ops.revoke("1f");
        ops.add(ada);

        assertThat(stored()).extracting(OperatorCertificate::serial).containsExactly("1f", "2e");
        assertThat(stored().getFirst().revoked()).isNotNull().isEqualTo(when);
        assertThat(stored().getLast().revoked()).isNull();
        assertThatThrownBy(() -> ops.revoke("3d")).isInstanceOf(BeltException.NotFound.class);
    }

    @Test
    void certificatesThatExpiredLongAgoAreForgotten() {
        Instant past = cluster.clock.instant().minus(OperatorOps.LISTED).minusSeconds(60);
        ops.add(new OperatorCertificate("1f", "old", "read", past, past, null));
        ops.add(certificate("2e", "ada", Duration.ofDays(1)));

        assertThat(stored()).extracting(OperatorCertificate::name).containsExactly("ada");
    }

    @Test
    void anExpiredCreatorStaysListedAndARevokedOneCreatesNothing() {
        ops.add(certificate("1f", "ada", Duration.ofDays(-100)));
        ops.add(certificate("2e", "bob", Duration.ofDays(1)).createdBy("", "1f"));
        assertThat(stored()).extracting(OperatorCertificate::creator).containsExactly("", "ada");
        ops.revoke("1f");
        assertThatThrownBy(() ->
                        ops.add(certificate("3d", "eve", Duration.ofDays(1)).createdBy("", "1f")))
                .isInstanceOf(BeltException.Conflict.class);
    }
}
