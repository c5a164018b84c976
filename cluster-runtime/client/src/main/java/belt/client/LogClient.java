package belt.client;

import static belt.client.ApiRequests.query;
import static belt.client.ApiRequests.word;

import java.io.InputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The logs of services, tasks and a node's daemons.
public final class LogClient {
    /// The part of a log to read.
    ///
    /// @param tail the number of lines from the end of each task's log; negative for all
    /// @param since null to start at the beginning
    public record Query(long tail, boolean follow, @Nullable Instant since, boolean timestamps) {}

    private final ApiRequests api;

    LogClient(ApiRequests api) {
        this.api = api;
    }

    /// The node's own logs. Close the stream to stop.
    ///
    /// @param unit `beltd` or `engine`
    /// @param tail the last lines; negative for all
    public InputStream unit(String unit, long tail, boolean follow) {
        var query = new LinkedHashMap<String, String>();
        query.put("unit", unit);
        query.put("tail", tail < 0 ? "all" : Long.toString(tail));
        query.put("follow", follow ? "1" : "0");
        return api.stream("/belt/v1/logs" + query(query));
    }

    /// The output of a service's tasks.
    public LogStream service(String id, Query wanted) {
        return logs(servicePath(id), wanted);
    }

    /// The output of services one after another, requested in one round trip. The query must not follow.
    ///
    /// @param reader receives a function for each service in turn, which opens its log
    public void services(List<String> ids, Query wanted, Consumer<Supplier<LogStream>> reader) {
        api.streams(
                ids.stream().map(id -> target(servicePath(id), wanted)).toList(),
                stream ->
                        reader.accept(() ->
                                new LogStream(stream.get(), api.place(), wanted.timestamps())));
    }

    private static String servicePath(String id) {
        return "/services/" + word(id) + "/logs";
    }

    /// The output of a task.
    ///
    /// @param tail the last lines; negative for all
    public LogStream task(String id, long tail, boolean follow) {
        return task(id, new Query(tail, follow, null, false));
    }

    public LogStream task(String id, Query wanted) {
        return logs("/tasks/" + word(id) + "/logs", wanted);
    }

    private LogStream logs(String path, Query wanted) {
        return new LogStream(api.stream(target(path, wanted)), api.place(), wanted.timestamps());
    }

    private static String target(String path, Query wanted) {
        var query = new LinkedHashMap<String, String>();
        query.put("details", "1");
        query.put("stdout", "1");
        query.put("stderr", "1");
        query.put("follow", wanted.follow() ? "1" : "0");
        query.put("tail", wanted.tail() < 0 ? "all" : Long.toString(wanted.tail()));
        query.put("framed", "1");
        if (wanted.timestamps()) {
            query.put("timestamps", "1");
        }
        if (wanted.since() != null) {
            query.put("since", wanted.since().toString());
        }
        return path + query(query);
    }
}
