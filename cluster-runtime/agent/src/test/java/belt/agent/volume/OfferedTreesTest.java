package belt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Deadline;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.core.tar.TarOutput;
import belt.linux.Command;
import belt.model.TaskId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfferedTreesTest {
    private static final TaskId TASK = new TaskId("task");
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir private Path root;
    private final OfferedTrees trees = new OfferedTrees();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final FutureTask<Boolean> task =
            new FutureTask<>(() -> {
                trees.offer(TASK, root, LONG, Deadline.in(LONG));
                return true;
            });
    private final Thread thread = Thread.ofVirtual().unstarted(task);

    private TarOutput.Content offerAndTake() throws InterruptedException {
        thread.start();
        var taken = new ArrayList<TarOutput.Content>();
        Deadline.in(LONG)
                .await(Duration.ofMillis(5), () -> trees.take(TASK).map(taken::add).orElse(false));
        return taken.getFirst();
    }

    @Test
    void oneClientGetsTheFilesAndNoLinkIsFollowed() throws Exception {
        Files.writeString(Files.createDirectory(root.resolve("sub")).resolve("rows"), "42");
        Files.createSymbolicLink(root.resolve("link"), Path.of(".."));
        Command.of("mkfifo", root.resolve("pipe").toString()).output();
        TarOutput.Content archive = offerAndTake();
        assertThat(trees.take(TASK)).isEmpty();
        archive.writeTo(bytes);
        assertThat(task.get()).isTrue();

        var tar = new TarInput(new ByteArrayInputStream(bytes.toByteArray()));
        var entries = new ArrayList<String>();
        for (Optional<TarEntry> next = tar.next(); next.isPresent(); next = tar.next()) {
            entries.add(
                    next.get().name()
                            + "="
                            + next.get().linkTarget()
                            + new String(tar.readAllBytes(), StandardCharsets.UTF_8));
        }
        assertThat(entries)
                .containsExactlyInAnyOrder(
                        "data=", "data/sub=", "data/sub/rows=42", "data/link=..");
    }

    @Test
    void theArchiveOfAStoppedTaskHasNoEnd() throws Exception {
        TarOutput.Content archive = offerAndTake();
        thread.interrupt();
        thread.join();
        assertThatThrownBy(() -> archive.writeTo(bytes)).hasMessageContaining("stopped");
        assertThat(bytes.size()).isZero();
    }

    @Test
    void anOfferThatNobodyTakesEnds() {
        assertThatThrownBy(() -> trees.offer(TASK, root, Duration.ZERO, Deadline.in(LONG)))
                .hasMessageContaining("no client");
        assertThat(trees.take(TASK)).isEmpty();
    }

    @Test
    void aNameThatWouldChangeIsRefused() throws InterruptedException {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")));
        Command.of("sh", "-c", "touch \"$0/$(printf 'caf\\351')\"", root.toString()).output();
        assertThatThrownBy(() -> trees.offer(TASK, root, LONG, Deadline.in(LONG)))
                .hasMessageContaining("is not UTF-8");
    }
}
