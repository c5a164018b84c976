package belt.operations.diagnosis.bench;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a run measured, and where.
///
/// @param cluster its name
/// @param at when, in ISO form
/// @param version of the managers' beltd
/// @param nodes how many
/// @param managers how many of them are managers
public record BenchResult(
        String cluster,
        String at,
        String version,
        int nodes,
        int managers,
        List<Measure> measures) {
    private static final int FORMAT = 1;

    public BenchResult {
        measures = List.copyOf(measures);
    }

    /// One of its measures; empty if it was not taken.
    public Optional<Measure> find(String name) {
        return measures.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /// For files and programs.
    public Map<String, Object> data() {
        var data = new LinkedHashMap<String, Object>();
        data.put("format", FORMAT);
        data.put("cluster", cluster);
        data.put("at", at);
        data.put("version", version);
        data.put("nodes", nodes);
        data.put("managers", managers);
        data.put("measures", measures.stream().map(BenchResult::data).toList());
        return data;
    }

    /// One measure, for files and programs.
    public static Map<String, Object> data(Measure measure) {
        var data = new LinkedHashMap<String, Object>();
        data.put("name", measure.name());
        data.put("unit", measure.unit());
        data.put("count", measure.count());
        data.put("median", measure.median());
        data.put("worst", measure.worst());
        return data;
    }

    /// Reads a file that {@link #data} became.
    ///
    /// @throws BeltException.InvalidInput if it is none
    public static BenchResult read(Path file) {
        try {
            JsonObject data = JsonObject.parse(Files.readAllBytes(file));
            var measures = new ArrayList<Measure>();
            for (JsonObject each : data.objects("measures")) {
                measures.add(
                        new Measure(
                                each.text("name"),
                                each.text("unit"),
                                (int) each.number("count"),
                                decimal(each, "median"),
                                decimal(each, "worst")));
            }
            if (data.number("format") == FORMAT && !measures.isEmpty()) {
                return new BenchResult(
                        data.text("cluster"),
                        data.text("at"),
                        data.text("version"),
                        (int) data.number("nodes"),
                        (int) data.number("managers"),
                        measures);
            }
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    BenchProblem.UNREADABLE,
                    "cannot read " + file + ": " + FileFailure.reason(e),
                    e);
        }
        throw new BeltException.InvalidInput(
                BenchProblem.UNREADABLE,
                file + " has no results that this version of belt can read");
    }

    private static double decimal(JsonObject object, String name) {
        return object.find(name) instanceof Number number ? number.doubleValue() : 0;
    }
}
