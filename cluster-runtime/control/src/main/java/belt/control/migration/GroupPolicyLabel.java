package belt.control.migration;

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
        LabelJson json = LabelJson.parse(text);
        LabelJson settings = json.object("autoscale");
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
                        settings.text("controller", "foreground").toUpperCase(Locale.ROOT)),
                settings.text("budget", defaults.budget()),
                settings.number("replacements", defaults.replacements()),
                settings.duration("down", defaults.down()),
                settings.duration("idle", defaults.idle()));
    }

    private static GroupPolicy.MachineGroup parseGroup(LabelJson json) {
        String pattern = json.text("name", "");
        return new GroupPolicy.MachineGroup(
                pattern,
                json.number("min", 0),
                json.number("max", -1),
                json.text("provider", "local"),
                json.text("size", "1gb"),
                json.text("region", ""),
                json.text("image", ""),
                json.text("os", ""),
                json.flag("engine", true),
                json.textMap("labels"),
                json.textMap("options"));
    }
}
