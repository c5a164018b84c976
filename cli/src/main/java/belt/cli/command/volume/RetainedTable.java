package belt.cli.command.volume;

import belt.cli.output.View;
import belt.core.ByteSize;
import belt.core.Words;
import belt.operations.data.volume.RetainedCopy;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/// The output of `belt volume ls --retained`.
final class RetainedTable {
    private RetainedTable() {}

    static View<RetainedCopy> view() {
        return View.<RetainedCopy>of("copy", RetainedCopy::id)
                .unsorted()
                .column("ID", RetainedCopy::id)
                .column("VOLUME", RetainedCopy::volume)
                .column("NODE", each -> each.node().hostname())
                .column("STATE", RetainedTable::state)
                .column(
                        "SIZE",
                        each ->
                                each.copy().sizeBytes() < 0
                                        ? ""
                                        : new ByteSize(each.copy().sizeBytes()).toString())
                .column("SINCE", RetainedTable::since)
                .column("EXPIRES", RetainedTable::expiry)
                .wide("DIRECTORY", each -> each.copy().directory())
                .data(RetainedTable::data);
    }

    private static String state(RetainedCopy copy) {
        return copy.metadata().state().name().toLowerCase(Locale.ROOT);
    }

    private static String since(RetainedCopy copy) {
        return copy.metadata().created().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String expiry(RetainedCopy copy) {
        int hours = (int) copy.metadata().remaining().toHours();
        return copy.claimed()
                ? "not while claimed"
                : hours == 0
                        ? "within an hour"
                        : "in "
                                + (hours < 48
                                        ? Words.count(hours, "hour")
                                        : Words.count(hours / 24, "day"));
    }

    private static Map<String, Object> data(RetainedCopy copy) {
        var data = new LinkedHashMap<String, Object>();
        data.put("id", copy.id());
        data.put("volume", copy.volume());
        data.put("node", copy.node().hostname());
        data.put("state", state(copy));
        data.put("since", since(copy));
        data.put("directory", copy.copy().directory());
        data.put("claimed", copy.claimed());
        if (copy.copy().sizeBytes() >= 0) {
            data.put("sizeBytes", copy.copy().sizeBytes());
        }
        if (!copy.claimed()) {
            data.put("expiresInSeconds", copy.metadata().remaining().toSeconds());
        }
        return data;
    }
}
