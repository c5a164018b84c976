package belt.agent.exec;

import belt.engine.LogQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log of a task that beltd runs itself, in the format of a process's log.
public final class InternalTaskLog {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTaskLog.class);

    private final TaskLog log;
    private final InstantSource clock;

    public InternalTaskLog(Path directory, InstantSource clock) {
        this.log = new TaskLog(directory);
        this.clock = clock;
    }

    public void append(String text) {
        var entries = new ByteArrayOutputStream();
        text.lines()
                .forEach(line ->
                        TaskLog.entry(
                                entries,
                                clock.instant(),
                                'o',
                                0,
                                line.getBytes(StandardCharsets.UTF_8)));
        try {
            log.append(entries.toByteArray());
        } catch (IOException e) {
            LOG.warn("cannot write to {}: {}", log.current(), e.getMessage());
        }
    }

    public void read(LogQuery query, LogQuery.Sink sink, BooleanSupplier ended)
            throws InterruptedException {
        new LogReader(log, ended).read(query, sink);
    }
}
