package belt.control.push;

import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.TaskState;
import belt.store.View;
import java.time.Instant;
import java.util.Locale;

/// The cluster's metrics in InfluxDB's line protocol. Series, tags and fields are those of Swarm2k's Telegraf, so that
/// its dashboards work.
final class InfluxLines {
    private final StringBuilder text = new StringBuilder(4096);
    private final String end;

    private InfluxLines(Instant now) {
        this.end = " " + now.getEpochSecond() + "000000000\n";
    }

    static String of(View view, Instant now) {
        var lines = new InfluxLines(now);
        view.nodes().forEach(lines::node);

        lines.add(
                "swarm",
                "n_nodes=%di,n_services=%di,n_tasks=%di"
                        .formatted(
                                view.nodes().size(), view.services().size(), view.tasks().size()));
        for (TaskState state : TaskState.values()) {
            if (view.count(state) > 0) {
                lines.add(
                        "swarm_task_status,status=" + word(state),
                        "count=" + view.count(state) + "i");
            }
        }
        return lines.text.toString();
    }

    private void node(Node node) {
        NodeDescription description = node.description();
        if (!description.hostname().isEmpty()) { // else it has never connected
            add(
                    "swarm_node,node_hostname="
                            + tag(description.hostname())
                            + ",node_id="
                            + node.id().value(),
                    "cpu_shares=%di,memory=%di"
                            .formatted(
                                    description.resources().nanoCpus(),
                                    description.resources().memoryBytes()));
        }
    }

    private void add(String series, String fields) {
        text.append(series).append(' ').append(fields).append(end);
    }

    /// `RUNNING` → `Running`.
    private static String word(TaskState state) {
        return state.name().charAt(0) + state.name().substring(1).toLowerCase(Locale.ROOT);
    }

    private static String tag(String value) {
        return value.replaceAll("([,= ])", "\\\\$1");
    }
}
