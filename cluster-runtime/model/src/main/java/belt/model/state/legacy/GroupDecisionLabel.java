package belt.model.state.legacy;

import belt.model.state.GroupDecision;
import java.time.Instant;
import java.util.Optional;

/// A decision as tab-separated time, group and text.
final class GroupDecisionLabel extends LabelForm<GroupDecision> {
    private static final String KEY = "belt.groups.decision";

    GroupDecisionLabel() {
        super(GroupDecision.KIND);
    }

    @Override
    public String key(String name) {
        return KEY;
    }

    @Override
    public Optional<String> findName(String key) {
        return key.equals(KEY) ? Optional.of(GroupDecision.NAME) : Optional.empty();
    }

    @Override
    GroupDecision parse(String text) {
        String[] parts = text.split("\t", 3);
        if (parts.length < 3) {
            throw new IllegalArgumentException("expected three fields");
        }
        return new GroupDecision(Instant.parse(parts[0]), parts[1], parts[2]);
    }

    @Override
    String format(GroupDecision value) {
        return value.at() + "\t" + value.group() + "\t" + value.text();
    }
}
