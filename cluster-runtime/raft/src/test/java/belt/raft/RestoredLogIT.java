package belt.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class RestoredLogIT {
    @TempDir Path directory;

    @Test
    void aManagerContinuesFromABackupAndGetsCompany() throws Exception {
        byte[] saved;
        try (var group = TestGroup.of(1, directory.resolve("old"))) {
            TestManager old = group.leader();
            for (int i = 1; i <= 3; i++) {
                Samples.put(old.node(), "n" + i);
            }
            saved = old.snapshot();
        }

        try (var group = new TestGroup(directory.resolve("new"), settings -> settings)) {
            TestManager first = group.create();
            var content = new belt.store.Store();
            content.load(new ByteArrayInputStream(saved));
            RaftNode.restore(first.settings, content);
            first.start(StartMode.RESTART).leading();
            assertThat(first.snapshot()).isEqualTo(saved);

            Samples.put(first.node(), "n4");
            TestManager second = group.join();
            second.awaitApplied(first.node().status().position().applied());
            assertThat(second.snapshot()).isEqualTo(first.snapshot()).isNotEqualTo(saved);

            first.close();
            assertThatThrownBy(() -> RaftNode.restore(first.settings, content))
                    .isInstanceOf(BeltException.Conflict.class);
        }
    }
}
