package belt.control.migration;

import belt.core.Durations;
import belt.core.json.JsonObject;
import belt.model.state.GroupPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The group rules as a part of `belt.yaml` in JSON.
final class GroupPolicyLabel extends LabelForm<GroupPolicy> {
    private static final String KEY = "belt.groups.rules";

    GroupPolicyLabel() {
        super(GroupPolicy.KIND);
    }

    @Override
    Optional<String> findName(String key) {
        return key.equals(KEY) ? Optional.of(GroupPolicy.NAME) : Optional.empty();
    }

    @Override
    GroupPolicy parse(String text) {
        JsonObject json = parseObject(text);
        JsonObject settings = json.object("autoscale");
        List<GroupPolicy.MachineGroup> groups =
                json.objects("machines").stream().map(GroupPolicyLabel::parseGroup).toList();
        if (!settings.names().contains("budget")
                && groups.stream().anyMatch(group -> !group.provider().equals("local"))) {
            throw new IllegalArgumentException("paid machines need a budget");
        }
        GroupPolicy defaults = GroupPolicy.NONE;
        return new GroupPolicy(
                groups,
                GroupPolicy.Controller.valueOf(
                        settings.textOr("foreground", "controller").toUpperCase(Locale.ROOT)),
                settings.textOr(defaults.budget(), "budget"),
                Math.toIntExact(settings.numberOr(defaults.replacements(), "replacements")),
                settings.has("down") ? Durations.parse(settings.text("down")) : defaults.down(),
                settings.has("idle") ? Durations.parse(settings.text("idle")) : defaults.idle());
    }

    private static GroupPolicy.MachineGroup parseGroup(JsonObject json) {
        String pattern = json.text("name");
        return new GroupPolicy.MachineGroup(
                pattern,
                Math.toIntExact(json.number("min")),
                Math.toIntExact(json.numberOr(-1, "max")),
                json.textOr("local", "provider"),
                json.textOr("1gb", "size"),
                json.text("region"),
                json.text("image"),
                json.text("os"),
                !json.has("engine") || json.flag("engine"),
                json.textMap("labels"),
                json.textMap("options"));
    }
}
