package belt.cli.command.play;

import belt.cli.command.Call;
import belt.cli.output.View;
import belt.playbooks.parse.Playbook;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/// What `belt play --list-…` prints of a playbook that it does not run.
final class PlayLists {
    /// @param values the nodes or the tags of a play
    private record Row(String play, List<String> values) {}

    private PlayLists() {}

    static void tasks(Call call, List<Playbook.Listed> tasks) {
        call.out()
                .list(
                        View.<Playbook.Listed>of("play-task", Playbook.Listed::task)
                                .unsorted()
                                .column("PLAY", Playbook.Listed::play)
                                .column("TASK", Playbook.Listed::task)
                                .column("TAGS", task -> String.join(",", task.tags()))
                                .data(task ->
                                        Map.of(
                                                "play",
                                                task.play(),
                                                "task",
                                                task.task(),
                                                "tags",
                                                task.tags())),
                        tasks);
    }

    static void tags(Call call, List<Playbook.Listed> tasks) {
        var byPlay = new LinkedHashMap<String, TreeSet<String>>();
        tasks.forEach(task ->
                byPlay.computeIfAbsent(task.play(), _ -> new TreeSet<>()).addAll(task.tags()));
        var rows = new ArrayList<Row>();
        byPlay.forEach((play, tags) -> rows.add(new Row(play, List.copyOf(tags))));
        list(call, "TAGS", rows);
    }

    static void hosts(Call call, List<Map.Entry<String, List<String>>> plays) {
        list(
                call,
                "NODES",
                plays.stream().map(play -> new Row(play.getKey(), play.getValue())).toList());
    }

    private static void list(Call call, String heading, List<Row> rows) {
        call.out()
                .list(
                        View.<Row>of("play", Row::play)
                                .unsorted()
                                .column("PLAY", Row::play)
                                .column(heading, row -> String.join(",", row.values()))
                                .data(row ->
                                        Map.of(
                                                "play",
                                                row.play(),
                                                heading.toLowerCase(Locale.ROOT),
                                                row.values())),
                        rows);
    }
}
