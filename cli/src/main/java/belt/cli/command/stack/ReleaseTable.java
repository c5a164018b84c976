package belt.cli.command.stack;

import belt.cli.output.View;
import belt.core.Durations;
import belt.core.Words;
import belt.model.Revision;
import belt.model.state.ReleaseLog.Entry;
import belt.operations.applications.stack.release.ReleaseList.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/// The output of `rollback --list`.
final class ReleaseTable {
    private ReleaseTable() {}

    static View<Row> view(Instant now) {
        return View.<Row>of("release", row -> Long.toString(row.number()))
                .unsorted()
                .column("RELEASE", row -> Long.toString(row.number()))
                .column("STATUS", ReleaseTable::status)
                .column("COMMIT", row -> text(row, entry -> entry.revision().text()))
                .column("AGE", row -> text(row, entry -> age(entry.at(), now)))
                .droppable("WHO", 1, row -> text(row, Entry::who))
                .column(
                        "DATA",
                        row ->
                                row.data()
                                        .map(point -> "from " + age(point.taken(), now) + " ago")
                                        .orElse("-"))
                .wide(
                        "MIGRATIONS",
                        row -> text(row, entry -> String.join(", ", entry.data().migrations())))
                .data(ReleaseTable::data);
    }

    static String age(Instant at, Instant now) {
        return Durations.text(Duration.between(at, now.isBefore(at) ? at : now));
    }

    private static String status(Row row) {
        return Words.lower(row.status()).replaceAll("[_-]", " ");
    }

    private static String text(Row row, Function<Entry, String> part) {
        return row.entry().map(part).filter(text -> !text.isEmpty()).orElse("-");
    }

    private static Map<String, Object> data(Row row) {
        var data = new LinkedHashMap<String, Object>();
        data.put("number", row.number());
        data.put("status", status(row));
        data.put("restorable", row.restorable());
        row.entry()
                .ifPresent(entry -> {
                    Revision revision = entry.revision();
                    if (!revision.commit().isEmpty()) {
                        data.put("commit", revision.commit());
                        data.put("tree", Words.lower(revision.tree()));
                    }
                    data.put("author", entry.who());
                    data.put("at", entry.at().toString());
                    data.put("migrations", entry.data().migrations());
                });
        data.put(
                "snapshots",
                row.data().stream()
                        .flatMap(point -> point.parts().stream())
                        .map(part ->
                                Map.of(
                                        "volume", part.volume().name(),
                                        "node", part.volume().hostname(),
                                        "taken", part.taken().toString()))
                        .toList());
        return data;
    }
}
