package belt.model.health;

import belt.model.ServiceId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The results of the proxy's connection checks, which it serves as HAProxy's CSV statistics at {@link ProxyLabels#PROBE_PORT}.
public final class BackendChecks {
    /// The missing `Host` header distinguishes it from a {@link ProbeRequest}.
    public static final String REQUEST = "GET /;csv HTTP/1.0\r\n\r\n";

    /// A check of a closed port, which only an HAProxy without Lua runs.
    public static final NodeWarning.Backend NO_LUA =
            new NodeWarning.Backend(new ServiceId("nolua"), 82, false);

    private static final Pattern SERVER = Pattern.compile("(.+)_(\\d{1,5})");
    private static final int NAME = 1;
    private static final int STATUS = 17;
    private static final int CHECK_STATUS = 36;

    private BackendChecks() {}

    public static String serverName(ServiceId service, int port) {
        return service.value() + "_" + port;
    }

    /// The failing backends in a response.
    ///
    /// @param previous the last result, which still applies to backends that a new proxy has not checked yet
    public static List<NodeWarning.Backend> failures(
            String response, List<NodeWarning.Backend> previous) {
        var failures = new ArrayList<NodeWarning.Backend>();
        for (String line : response.lines().toList()) {
            String[] fields = line.split(",", -1);
            Matcher server = SERVER.matcher(fields.length > CHECK_STATUS ? fields[NAME] : "");
            if (!server.matches()) {
                continue;
            }
            if (fields[CHECK_STATUS].endsWith("INI")) {
                previous.stream()
                        .filter(each ->
                                serverName(each.service(), each.port()).equals(fields[NAME]))
                        .forEach(failures::add);
            } else if (fields[STATUS].startsWith("DOWN")) {
                failures.add(
                        new NodeWarning.Backend(
                                new ServiceId(server.group(1)),
                                Integer.parseInt(server.group(2)),
                                fields[CHECK_STATUS].endsWith("L4TOUT")));
            }
        }
        return failures;
    }
}
