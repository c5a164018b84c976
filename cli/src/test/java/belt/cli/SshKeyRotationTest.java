package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.HostKeyring;
import belt.operations.workspace.cluster.LentKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The SSH key reaches workers through the leader, and logins to a sample decide whether that is enough.
@Tag("full")
class SshKeyRotationTest {
    private static final String ROTATE = "cluster rotate-keys --restart ssh";
    private static final int WORKERS = 10;
    private static final int SAMPLE = 8;

    @AutoClose private HostedCluster cluster;
    private List<HostKeyring> workers;

    @BeforeEach
    void aCluster() throws Exception {
        cluster =
                HostedCluster.start(
                        WORKERS + 1, "swarm join node1 'node[2:" + (WORKERS + 1) + "]'");
        workers = cluster.workers().stream().map(name -> cluster.host(name).keys()).toList();
        String key = key();
        cluster.hosts().all().forEach(host -> host.keys().file.add(key));
    }

    private String key() throws IOException {
        return HostKeyring.base64(
                Files.readString(
                        cluster.folder().resolve(".belt/demo/" + LentKeys.SSH_PUBLIC_KEY)));
    }

    private void requireOnlyTheCurrentKey() throws IOException {
        String key = key();
        assertThat(cluster.hosts().all())
                .allSatisfy(host -> assertThat(host.keys().file).containsExactly(key));
    }

    @Test
    void onlyASampleNeedsLoginsUnlessItFails() throws Exception {
        String first = key();
        workers.forEach(each -> each.logins.set(0));
        cluster.belt(ROTATE);
        assertThat(key()).isNotEqualTo(first);
        requireOnlyTheCurrentKey();
        assertThat(workers.stream().mapToInt(each -> each.logins.get()).sum())
                .isEqualTo(3 * SAMPLE);

        // The old key survives outside the files, which only a login shows.
        String second = key();
        workers.forEach(each -> each.elsewhere.add(second));
        assertThat(cluster.belt(9, ROTATE).err)
                .contains("a sample failed", "except on " + WORKERS + " machines");
        workers.forEach(each -> each.elsewhere.clear());
        workers.forEach(each -> each.logins.set(0));
        cluster.belt("cluster rotate-keys --resume");
        assertThat(workers)
                .as("no sample clears a worker that has failed")
                .allMatch(each -> each.logins.get() > 0);
        requireOnlyTheCurrentKey();

        // The servers ignore the files, so the old key must not be retired.
        String third = key();
        workers.forEach(each -> {
            each.elsewhere.add(third);
            each.readsFile = false;
        });
        assertThat(cluster.belt(9, ROTATE).err)
                .contains("a sample failed", "a place that belt does not edit");
        assertThat(workers).allSatisfy(each -> assertThat(each.file).contains(third));
        workers.forEach(each -> {
            each.elsewhere.clear();
            each.readsFile = true;
        });
        cluster.belt("cluster rotate-keys --resume");
        requireOnlyTheCurrentKey();
    }
}
