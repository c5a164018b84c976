package belt.http.swarm.log;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.LogOrigin;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class LogLinesTest {
    private static final NodeId NODE = new NodeId("n");
    private static final TaskId TASK_ID = new TaskId("t");
    private static final ServiceId SERVICE = new ServiceId("s");

    private static String copy(LogLines lines) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        lines.copyTo(out);
        return out.toString(StandardCharsets.ISO_8859_1);
    }

    private static void chunk(LogLines lines, String text) {
        lines.chunk(new LogOrigin(NODE, TASK_ID, null), 1, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aDroppedReaderIsToldWhyEvenIfTheNodesHadFinished() throws Exception {
        var lines = new LogLines(SERVICE, LogLines.Details.NONE, false, false);
        chunk(lines, "unread\n");
        lines.end(List.of());
        lines.abort("it has paused");
        assertThat(copy(lines))
                .contains("incomplete log stream", "it has paused")
                .doesNotContain("unread");
    }

    @Test
    void endsAsIncompleteWhenANodeNeverFinishes() throws Exception {
        var silent = new LogLines(new ServiceId("web"), LogLines.Details.NONE, false, false);
        var written = new ByteArrayOutputStream();
        silent.copyTo(written, Duration.ofMillis(1));
        assertThat(written.toString(StandardCharsets.UTF_8))
                .contains("incomplete log stream", "sent nothing");
    }

    @Test
    void piecesBecomeOneFrameALine() throws Exception {
        LogLines lines = new LogLines(SERVICE, LogLines.Details.NONE, false, false);
        chunk(lines, "a");
        chunk(lines, "b\nc\nrest");
        lines.end(List.of());
        assertThat(copy(lines))
                .isEqualTo("\1\0\0\0\0\0\0\3ab\n\1\0\0\0\0\0\0\2c\n\1\0\0\0\0\0\0\4rest");
    }

    @Test
    void detailsStandBetweenTimeAndText() throws Exception {
        LogLines lines = new LogLines(SERVICE, LogLines.Details.ALL, true, false);
        chunk(lines, "2026-01-01T00:00:00.000000000Z hi\n");
        lines.end(List.of());
        assertThat(copy(lines).substring(8))
                .isEqualTo(
                        "2026-01-01T00:00:00.000000000Z com.docker.swarm.node.id=n,"
                                + "com.docker.swarm.service.id=s,com.docker.swarm.task.id=t hi\n");
    }

    @Test
    void aCompactLogStatesTheOriginOnlyWhenItChanges() throws Exception {
        var lines = new LogLines(SERVICE, LogLines.Details.CHANGED, false, false);
        chunk(lines, "a\nb\nunfinished");
        lines.chunk(
                new LogOrigin(NODE, new TaskId("u"), null),
                1,
                "c\n".getBytes(StandardCharsets.UTF_8));
        chunk(lines, "\nd\n");
        lines.end(List.of());
        String ids =
                "com.docker.swarm.node.id=n,com.docker.swarm.service.id=s,com.docker.swarm.task.id=";
        assertThat(copy(lines).replaceAll("(?s)\1\0{6}.", "").lines())
                .containsExactly(ids + "t a", "= b", ids + "u c", ids + "t unfinished", "= d");
    }

    @Test
    void whatIsMissingIsSaid() throws Exception {
        LogLines lines = new LogLines(SERVICE, LogLines.Details.NONE, false, false);
        lines.end(List.of("node x is not available"));
        assertThat(copy(lines))
                .startsWith("\3\0\0\0")
                .contains("warning: incomplete log stream.")
                .endsWith("node x is not available\n");
    }

    @Test
    void thousandsOfMissingNodesMakeAShortError() throws Exception {
        LogLines lines = new LogLines(SERVICE, LogLines.Details.NONE, false, false);
        lines.end(Collections.nCopies(3_000, "node x is not available"));
        assertThat(copy(lines)).hasSizeLessThan(1_000).endsWith(", and 2970 more\n");
    }

    @Test
    void aNodeWithoutFlowControlCannotExhaustMemory() throws Exception {
        LogLines lines = new LogLines(SERVICE, LogLines.Details.NONE, false, true);
        String megabyte = "x".repeat(1 << 20);
        for (int i = 0; i < 20; i++) {
            chunk(lines, megabyte);
        }
        assertThat(copy(lines)).hasSizeLessThan(17 << 20).contains("the reader is too slow");
    }

    @Test
    void aLongLineHasOneTimestamp() throws Exception {
        LogLines lines = new LogLines(SERVICE, LogLines.Details.NONE, true, false);
        chunk(lines, "2026-01-01T00:00:00.000000000Z first,");
        chunk(lines, "2026-01-01T00:00:00.000000000Z second\n");
        lines.end(List.of());
        assertThat(copy(lines).substring(8))
                .isEqualTo("2026-01-01T00:00:00.000000000Z first,second\n");
    }

    @Test
    void aLogLargerThanTheBufferArrivesCompletelyInFewWrites() throws Exception {
        var lines = new LogLines(SERVICE, LogLines.Details.ALL, false, false);
        var node =
                new IntConsumer() {
                    int sent;

                    @Override
                    public void accept(int bytes) {
                        for (int i = 0; i < bytes / 200 && sent < 200_000; i++) {
                            chunk(lines, ++sent + "\n");
                        }
                        if (sent < 200_000) {
                            lines.whenReady(this);
                        } else {
                            lines.end(List.of());
                        }
                    }
                };
        var out =
                new ByteArrayOutputStream() {
                    int writes;

                    @Override
                    public void write(byte[] bytes) {
                        writes++;
                        writeBytes(bytes);
                    }
                };

        lines.whenReady(node);
        assertThat(node.sent).isLessThan(50_000);
        lines.copyTo(out);

        String text = out.toString(StandardCharsets.ISO_8859_1);
        assertThat(text.length()).isGreaterThan(16 << 20);
        assertThat(text.lines().count()).isEqualTo(200_000);
        assertThat(out.writes).isLessThan(1000);
    }
}
