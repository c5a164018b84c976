package belt.http.swarm.monitor;

import belt.model.NodeCondition;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recognizes the events of the node's start trial in one stream of the engine. The first event of its image and of its container has the
/// name; others, such as those of the network, have only the id. Not thread-safe.
final class TrialEvents {
    private static final Pattern NAMED =
            Pattern.compile("\"name\":\"" + NodeCondition.START_TRIAL + "(:latest)?\"");
    private static final Pattern ACTOR = Pattern.compile("\"ID\":\"(?:sha256:)?([0-9a-f]{64})\"");

    /// An image and a container, of this trial and the one before.
    private static final int KEPT_IDS = 4;

    private final SequencedSet<String> ids = new LinkedHashSet<>();

    boolean includes(byte[] line) {
        String text = new String(line, StandardCharsets.UTF_8);
        Matcher actor = ACTOR.matcher(text);
        if (NAMED.matcher(text).find() && actor.find()) {
            ids.addLast(actor.group(1));
            if (ids.size() > KEPT_IDS) {
                ids.removeFirst();
            }
        }
        return ids.stream().anyMatch(text::contains);
    }
}
