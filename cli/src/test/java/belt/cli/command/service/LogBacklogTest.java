package belt.cli.command.service;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.LogStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogBacklogTest {
    private final List<String> printed = new ArrayList<>();
    private final LogBacklog backlog = new LogBacklog(false, line -> printed.add(line.text()));

    private void add(String task, String text) {
        backlog.add(new LogStream.Line(false, task, "node", text));
    }

    @Test
    void sortsEarlierLinesAndThenFollows() throws InterruptedException {
        add("new", "2026-01-01T00:00:05Z second");
        add("new", "2026-01-01T00:00:01Z clock went back");
        add("new", "no timestamp");
        add("old", "2026-01-01T00:00:02Z first");
        backlog.releaseWhenQuiet();
        add("old", "2026-01-01T00:00:03Z ");
        assertThat(printed)
                .containsExactly("first", "second", "clock went back", "no timestamp", "");
    }
}
