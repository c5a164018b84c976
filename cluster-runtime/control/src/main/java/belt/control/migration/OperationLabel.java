package belt.control.migration;

import belt.core.json.JsonObject;
import belt.model.state.OperationRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// An operation as JSON in the label `belt.op.NUMBER`.
final class OperationLabel extends LabelForm<OperationRecord> {

    private static final String PREFIX = "belt.op.";

    OperationLabel() {
        super(OperationRecord.KIND);
    }

    @Override
    Optional<String> findName(String key) {
        return key.startsWith(PREFIX)
                ? Optional.of(key.substring(PREFIX.length()))
                        .filter(name -> name.matches("[1-9][0-9]{0,8}"))
                : Optional.empty();
    }

    @Override
    OperationRecord parse(String text) {
        JsonObject json = parseObject(text);
        return new OperationRecord(
                Stream.of(OperationRecord.State.values())
                        .filter(state -> state.word().equals(json.text("state")))
                        .findFirst()
                        .orElse(OperationRecord.State.INTERRUPTED),
                json.text("who"),
                json.text("command"),
                Instant.parse(json.text("began")),
                Instant.parse(json.text("seen")),
                json.text("progress"));
    }
}
