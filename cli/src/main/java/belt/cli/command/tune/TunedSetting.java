package belt.cli.command.tune;

import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.core.NameRanges;
import belt.operations.machines.node.TunedNode;
import belt.provision.KernelValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One kernel setting of one node, as `belt tune` shows it.
///
/// @param node the node's name
/// @param key the setting
/// @param before its value before the command
/// @param now its value as read back
/// @param wanted the value that it was to get
/// @param state how that went
record TunedSetting(
        String node, String key, String before, String now, String wanted, State state) {
    /// How a setting is, with the word for it.
    enum State {
        GOOD("good"),
        SET("set"),
        DIFFERS("differs"),
        REFUSED("refused by the machine"),
        OF_HOST("set by its host");

        private final String word;

        State(String word) {
            this.word = word;
        }
    }

    /// The settings of a node, compared with the profile.
    static List<TunedSetting> tuned(TunedNode before, TunedNode now) {
        return now.values().stream()
                .map(value -> {
                    String old = old(before, value.key());
                    State state =
                            switch (value.state()) {
                                case GOOD -> old.equals(value.now()) ? State.GOOD : State.SET;
                                case DIFFERS -> State.DIFFERS;
                                case REFUSED -> State.REFUSED;
                                case ABSENT -> State.OF_HOST;
                            };
                    return new TunedSetting(
                            now.node(), value.key(), old, value.now(), value.wanted(), state);
                })
                .toList();
    }

    /// Those settings of a node that belt had changed, compared with their original values.
    static List<TunedSetting> reverted(TunedNode before, TunedNode now) {
        return now.values().stream()
                .filter(value -> now.original().containsKey(value.key()))
                .map(value -> {
                    String wanted = now.original().getOrDefault(value.key(), "");
                    String old = old(before, value.key());
                    State changed = old.equals(wanted) ? State.GOOD : State.SET;
                    return new TunedSetting(
                            now.node(),
                            value.key(),
                            old,
                            value.now(),
                            wanted,
                            value.now().equals(wanted) ? changed : State.DIFFERS);
                })
                .toList();
    }

    /// For many nodes, one row stands for all that have the same values.
    static List<TunedSetting> summarize(List<TunedSetting> rows) {
        if (rows.stream().map(TunedSetting::node).distinct().count() <= NameRanges.MAX_LISTED) {
            return rows;
        }
        var nodes = new LinkedHashMap<TunedSetting, List<String>>();
        rows.forEach(
                row -> nodes.computeIfAbsent(row.on(""), _ -> new ArrayList<>()).add(row.node));
        return nodes.entrySet().stream()
                .map(each -> each.getKey().on(NameRanges.of(each.getValue())))
                .toList();
    }

    private TunedSetting on(String nodes) {
        return new TunedSetting(nodes, key, before, now, wanted, state);
    }

    private static String old(TunedNode before, String key) {
        Optional<KernelValue> found =
                before.values().stream().filter(each -> each.key().equals(key)).findFirst();
        return found.map(KernelValue::now).orElse("");
    }

    /// Whether it was changed, or is not as it should be though the machine has it.
    boolean isNews() {
        return state != State.GOOD && state != State.OF_HOST;
    }

    static View<TunedSetting> view() {
        return View.<TunedSetting>of("setting", TunedSetting::node)
                .column("NODE", TunedSetting::node)
                .column("SETTING", TunedSetting::key)
                .column("BEFORE", TunedSetting::before)
                .column("NOW", TunedSetting::now)
                .column("WANTED", TunedSetting::wanted)
                .column("STATE", each -> each.state().word)
                .tinted(each ->
                        switch (each.state()) {
                            case GOOD, SET -> Tint.GOOD;
                            case DIFFERS, REFUSED, OF_HOST -> Tint.BAD;
                        })
                .data(TunedSetting::data);
    }

    private Map<String, Object> data() {
        var data = new LinkedHashMap<String, Object>();
        data.put("node", node);
        data.put("setting", key);
        data.put("before", before);
        data.put("now", now);
        data.put("wanted", wanted);
        data.put("state", state.word);
        return data;
    }
}
