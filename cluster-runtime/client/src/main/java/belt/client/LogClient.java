package belt.client;

import static belt.client.ApiRequests.query;
import static belt.client.ApiRequests.word;

import java.io.InputStream;
import java.util.LinkedHashMap;

/// The logs of services, tasks and a node's daemons.
public final class LogClient {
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
    ///
    /// @param tail the last lines of each task; negative for all
    public LogStream service(String id, long tail, boolean follow) {
        return logs("/services/" + word(id) + "/logs", tail, follow);
    }

    /// The output of a task.
    ///
    /// @param tail the last lines; negative for all
    public LogStream task(String id, long tail, boolean follow) {
        return logs("/tasks/" + word(id) + "/logs", tail, follow);
    }

    private LogStream logs(String path, long tail, boolean follow) {
        var query = new LinkedHashMap<String, String>();
        query.put("details", "1");
        query.put("stdout", "1");
        query.put("stderr", "1");
        query.put("follow", follow ? "1" : "0");
        query.put("tail", tail < 0 ? "all" : Long.toString(tail));
        return new LogStream(api.stream(path + query(query)), api.place());
    }
}
