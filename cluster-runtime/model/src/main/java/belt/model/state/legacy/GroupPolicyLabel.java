package belt.model.state.legacy;

import belt.core.json.Json;
import belt.model.state.GroupPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The group rules as a part of `belt.yaml` in JSON. Older versions compare the text, so the order of members matters.
final class GroupPolicyLabel extends LabelForm<GroupPolicy> {
    private static final String KEY = "belt.groups.rules";

    /// Older versions parse the label as YAML, which does not allow these characters unescaped.
    private static final Pattern NOT_YAML =
            Pattern.compile("[\\x7f-\\x9f\\x{2028}\\x{2029}\\x{feff}\\x{fffe}\\x{ffff}]");

    GroupPolicyLabel() {
        super(GroupPolicy.KIND);
    }

    @Override
    public String key(String name) {
        return KEY;
    }

    @Override
    public Optional<String> findName(String key) {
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

    @Override
    String format(GroupPolicy value) {
        var settings = new LinkedHashMap<String, Object>();
        settings.put("controller", value.controller().name().toLowerCase(Locale.ROOT));
        settings.put("budget", value.budget());
        settings.put("replacements", value.replacements());
        settings.put("down", value.down().toSeconds() + "s");
        settings.put("idle", value.idle().toSeconds() + "s");
        var json = new LinkedHashMap<String, Object>();
        json.put("machines", value.groups().stream().map(GroupPolicyLabel::formatGroup).toList());
        json.put("autoscale", settings);
        return NOT_YAML.matcher(Json.compact(json))
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }

    private static Map<String, Object> formatGroup(GroupPolicy.MachineGroup group) {
        var json = new LinkedHashMap<String, Object>();
        json.put("name", group.pattern());
        json.put("min", group.min());
        json.put("max", group.max());
        json.put("provider", group.provider());
        json.put("size", group.size());
        json.put("region", group.region());
        json.put("image", group.image());
        json.put("engine", group.engine());
        json.put("labels", new TreeMap<>(group.labels()));
        json.put("options", new TreeMap<>(group.options()));
        if (!group.os().isEmpty()) {
            json.put("os", group.os());
        }
        return json;
    }
}
