package belt.control.alert;

import belt.core.Words;
import belt.core.json.Json;
import belt.model.health.AlertReceiver;
import belt.model.health.ClusterProblem;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// One message to a webhook. A message without changes is a test.
///
/// @param open all open problems, including those that started
record Alert(
        Instant time,
        List<ClusterProblem> started,
        List<ClusterProblem> resolved,
        List<ClusterProblem> open) {
    /// ntfy turns a message of more than 4,096 bytes into an attachment.
    private static final int MAX_TEXT_BYTES = 3_800;

    private static final Map<String, String> JSON_HEADERS =
            Map.of("Content-Type", "application/json");

    static Alert test(Instant time) {
        return new Alert(time, List.of(), List.of(), List.of());
    }

    boolean hasChanges() {
        return !started.isEmpty() || !resolved.isEmpty();
    }

    WebhookSender.Request toRequest(AlertReceiver receiver) {
        String title =
                receiver.cluster()
                        + ": "
                        + (hasChanges()
                                ? Words.count(started.size(), "new problem")
                                        + ", "
                                        + resolved.size()
                                        + " resolved, "
                                        + open.size()
                                        + " open"
                                : "test alert");
        return switch (receiver.format()) {
            case JSON ->
                    new WebhookSender.Request(
                            JSON_HEADERS,
                            Json.compact(
                                    Map.of(
                                            "cluster",
                                            receiver.cluster(),
                                            "time",
                                            time.truncatedTo(ChronoUnit.SECONDS).toString(),
                                            "title",
                                            title,
                                            "test",
                                            !hasChanges(),
                                            "started",
                                            fields(started),
                                            "resolved",
                                            fields(resolved),
                                            "open",
                                            fields(open))));
            case SLACK ->
                    new WebhookSender.Request(
                            JSON_HEADERS,
                            Json.compact(
                                    Map.of(
                                            "mrkdwn",
                                            false,
                                            "text",
                                            (title + "\n" + text())
                                                    .replace("&", "&amp;")
                                                    .replace("<", "&lt;")
                                                    .replace(">", "&gt;"))));
            case NTFY ->
                    new WebhookSender.Request(
                            Map.of(
                                    "Content-Type",
                                    "text/plain; charset=utf-8",
                                    "Title",
                                    title,
                                    "Priority",
                                    started.isEmpty() ? "default" : "high"),
                            text());
            case HEARTBEAT -> new WebhookSender.Request(Map.of(), "");
        };
    }

    private static List<Map<String, String>> fields(List<ClusterProblem> problems) {
        return problems.stream().map(ClusterProblem::fields).toList();
    }

    private String text() {
        var lines = new ArrayList<String>();
        started.forEach(
                each -> lines.add("PROBLEM: " + each.message() + " (try: " + each.command() + ")"));
        resolved.forEach(each -> lines.add("RESOLVED: " + each.message()));
        int bytes = 0;
        for (int i = 0; i < lines.size(); i++) {
            bytes += lines.get(i).getBytes(StandardCharsets.UTF_8).length + 1;
            if (bytes > MAX_TEXT_BYTES) {
                return String.join("\n", lines.subList(0, i))
                        + "\nand "
                        + (lines.size() - i)
                        + " more: belt alert ls";
            }
        }
        return lines.isEmpty()
                ? "This webhook receives the cluster's alerts."
                : String.join("\n", lines);
    }
}
