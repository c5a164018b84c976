package belt.control.migration;

import belt.core.json.JsonObject;
import belt.model.state.GroupAction;
import belt.model.state.GroupStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The autoscaler's status as JSON with space-separated keys.
final class GroupStatusLabel extends LabelForm<GroupStatus> {
    private static final String KEY = "belt.groups.status";
    private static final Pattern UNPLACEABLE = Pattern.compile("(.+) (\\S+) (\\S+)");
    private static final Pattern FAILURE = Pattern.compile("(.+) (\\S+)");
    private static final Pattern CODE = Pattern.compile("\\(([^()]+)\\)$");

    GroupStatusLabel() {
        super(GroupStatus.KIND);
    }

    @Override
    Optional<String> findName(String key) {
        return key.equals(KEY) ? Optional.of(GroupStatus.NAME) : Optional.empty();
    }

    @Override
    GroupStatus parse(String text) {
        JsonObject json = parseObject(text);
        JsonObject held = json.object("held");
        JsonObject failures = json.object("failures");
        return new GroupStatus(
                Instant.ofEpochSecond(json.number("seen")),
                json.textMap("doing"),
                held.names().stream()
                        .collect(
                                Collectors.toMap(
                                        group -> group,
                                        group -> new GroupStatus.Hold(held.texts(group)))),
                json.texts("replaced").stream()
                        .map(each -> Instant.ofEpochSecond(Long.parseLong(each)))
                        .toList(),
                json.texts("futile").stream()
                        .map(UNPLACEABLE::matcher)
                        .filter(Matcher::matches)
                        .map(key ->
                                new GroupStatus.Unplaceable(
                                        key.group(1), key.group(2), key.group(3)))
                        .toList(),
                json.texts("keptDead"),
                failures.names().stream()
                        .map(FAILURE::matcher)
                        .filter(Matcher::matches)
                        .map(key ->
                                parseFailure(
                                        key.group(1),
                                        GroupAction.valueOf(key.group(2)),
                                        failures.object(key.group())))
                        .toList());
    }

    private static GroupStatus.Failure parseFailure(
            String group, GroupAction action, JsonObject json) {
        String cause = json.text("cause");
        Matcher code = CODE.matcher(cause);
        return new GroupStatus.Failure(
                group,
                action,
                cause,
                code.find() ? code.group(1) : "",
                Math.toIntExact(json.number("attempts")),
                Math.toIntExact(json.number("paid")),
                Instant.ofEpochSecond(json.number("retry")));
    }
}
