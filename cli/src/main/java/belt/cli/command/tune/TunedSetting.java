package belt.cli.command.tune;

import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.model.kernel.KernelStatus;
import belt.model.kernel.KernelValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One kernel setting of one node, as `belt tune` shows it.
///
/// @param node the node's name
/// @param key the setting
/// @param before its value before the command, or before beltd corrected a drift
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
        OF_HOST("set by its host"),
        MISSING("not in this kernel");

        private final String word;

        State(String word) {
            this.word = word;
        }
    }

    /// The settings of the nodes that have answered.
    ///
    /// @param results in the order of the previews
    static List<TunedSetting> of(
            List<Outcome<KernelStatus>> previews, List<Outcome<KernelStatus>> results) {
        var rows = new ArrayList<TunedSetting>();
        for (int i = 0; i < previews.size(); i++) {
            if (previews.get(i) instanceof Outcome.Done<KernelStatus>(var node, var before)
                    && results.get(i) instanceof Outcome.Done<KernelStatus>(_, var after)) {
                after.values().forEach(value -> rows.add(of(node, old(before, value), value)));
            }
        }
        return rows;
    }

    private static TunedSetting of(String node, String old, KernelValue value) {
        State state =
                switch (value.state()) {
                    case GOOD -> old.equals(value.now()) ? State.GOOD : State.SET;
                    case DIFFERS -> State.DIFFERS;
                    case REFUSED -> State.REFUSED;
                    case OF_HOST -> State.OF_HOST;
                    case MISSING -> State.MISSING;
                };
        return new TunedSetting(node, value.key(), old, value.now(), value.wanted(), state);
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

    private static String old(KernelStatus before, KernelValue value) {
        return before.values().stream()
                .filter(each -> each.key().equals(value.key()))
                .map(each -> each.hasDrifted() ? each.lowered() : each.now())
                .findFirst()
                .orElse(value.now());
    }

    /// Whether it was changed, or is not as it should be though the machine has it.
    boolean isNews() {
        return state != State.GOOD && state != State.OF_HOST && state != State.MISSING;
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
                            case DIFFERS, REFUSED, OF_HOST, MISSING -> Tint.BAD;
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
