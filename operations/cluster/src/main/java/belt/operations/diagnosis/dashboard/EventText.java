package belt.operations.diagnosis.dashboard;

import belt.client.EventStream.Event;
import belt.model.group.GroupLabels;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/// An event in a few words: `node web3: state ready → down`.
public final class EventText {
    private static final String OLD = ".old";
    private static final String NEW = ".new";

    private EventText() {}

    public static String of(Event event) {
        String subject = event.type() + " " + event.name();
        Map<String, String> attributes = event.attributes();
        if (event.type().equals("task")) {
            String where = attributes.containsKey("node") ? " on " + attributes.get("node") : "";
            String error = attributes.containsKey("error") ? ": " + attributes.get("error") : "";
            // the slot of a global service is its node's id, and the node is named already
            String task = where.isEmpty() ? subject : subject.replaceFirst("\\.[a-z0-9]{25}$", "");
            return task + " " + past(event.action()) + where + error;
        }
        if (event.type().equals(GroupLabels.EVENT)) {
            return subject + ": " + attributes.get("decision");
        }
        String changes = changes(attributes);
        String reason = attributes.containsKey("reason") ? "; " + attributes.get("reason") : "";
        return subject + (changes.isEmpty() ? " " + past(event.action()) : ": " + changes) + reason;
    }

    /// Whether an event says more than that something about an object changed.
    static boolean tells(Event event) {
        return !event.type().equals("node")
                || !event.action().equals("update")
                || !changes(event.attributes()).isEmpty();
    }

    private static String changes(Map<String, String> attributes) {
        var changes = new ArrayList<String>();
        for (String name : new TreeMap<>(attributes).keySet()) {
            String what = name.replaceFirst("\\.(old|new)$", "");
            // the state of the last update is dropped when the next one begins
            boolean alone =
                    name.endsWith(OLD)
                            && !what.equals("updatestate")
                            && !attributes.containsKey(what + NEW);
            if (name.endsWith(NEW) || alone) {
                String before = attributes.getOrDefault(what + OLD, "");
                String after = attributes.getOrDefault(what + NEW, "none");
                changes.add(
                        what.equals("updatestate")
                                ? update(after)
                                : what + " " + (before.isEmpty() ? after : before + " → " + after));
            }
        }
        return String.join(", ", changes);
    }

    private static String update(String state) {
        return state.equals("updating")
                ? "update started"
                : state.startsWith("rollback_") ? state.replace('_', ' ') : "update " + state;
    }

    private static String past(String action) {
        return switch (action) {
            case "create" -> "created";
            case "update" -> "changed";
            case "remove" -> "removed";
            case "start" -> "started";
            case "complete" -> "completed";
            default -> action;
        };
    }
}
