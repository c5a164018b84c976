package belt.client;

import static belt.client.ApiRequests.query;
import static belt.client.ApiRequests.word;

import java.io.InputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The logs of services, tasks and a node's daemons.
public final class LogClient {
    /// The part of a log to read. A stream can have more lines than `tail` and `until` select: only its reader sees all nodes.
    ///
    /// @param tail the number of last lines of each replica; negative for all
    /// @param since null to start at the beginning
    /// @param until null for no limit
    public record Query(
            long tail,
            boolean follow,
            @Nullable Instant since,
            @Nullable Instant until,
            boolean timestamps) {
        public Query(long tail, boolean follow, @Nullable Instant since, boolean timestamps) {
            this(tail, follow, since, null, timestamps);
        }
    }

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
        query.put("tail", lines(tail));
        query.put("follow", follow ? "1" : "0");
        return api.stream("/belt/v1/logs" + query(query));
    }

    /// The output of a service's tasks. With timestamps, it includes what the nodes have retained of deleted tasks.
    public LogStream service(String id, Query wanted) {
        return open(serviceTarget(id, wanted), wanted);
    }

    /// The output of services one after another, requested in one round trip. The query must not follow.
    ///
    /// @param reader receives a function for each service in turn, which opens its log
    public void services(List<String> ids, Query wanted, Consumer<Supplier<LogStream>> reader) {
        api.streams(
                ids.stream().map(id -> serviceTarget(id, wanted)).toList(),
                stream ->
                        reader.accept(() ->
                                new LogStream(stream.get(), api.place(), wanted.timestamps())));
    }

    private static String serviceTarget(String id, Query wanted) {
        Map<String, String> query = parameters(wanted);
        if (wanted.timestamps() && wanted.tail() != 0) {
            query.put("retained", lines(wanted.tail()));
            if (wanted.until() != null) {
                query.put("until", wanted.until().toString());
            }
        }
        return "/services/" + word(id) + "/logs" + query(query);
    }

    /// The output of a task.
    ///
    /// @param tail the last lines; negative for all
    public LogStream task(String id, long tail, boolean follow) {
        return task(id, new Query(tail, follow, null, false));
    }

    public LogStream task(String id, Query wanted) {
        return open("/tasks/" + word(id) + "/logs" + query(parameters(wanted)), wanted);
    }

    private LogStream open(String target, Query wanted) {
        return new LogStream(api.stream(target), api.place(), wanted.timestamps());
    }

    private static String lines(long tail) {
        return tail < 0 ? "all" : Long.toString(tail);
    }

    private static Map<String, String> parameters(Query wanted) {
        var query = new LinkedHashMap<String, String>();
        query.put("details", "1");
        query.put("stdout", "1");
        query.put("stderr", "1");
        query.put("follow", wanted.follow() ? "1" : "0");
        // This parameter counts back from the end of the log, not from `until`.
        boolean endsEarly = wanted.until() != null && !wanted.follow() && wanted.tail() != 0;
        query.put("tail", lines(endsEarly ? -1 : wanted.tail()));
        query.put("framed", "1");
        query.put("compact", "1");
        if (wanted.timestamps()) {
            query.put("timestamps", "1");
        }
        if (wanted.since() != null) {
            query.put("since", wanted.since().toString());
        }
        return query;
    }
}
