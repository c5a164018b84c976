package belt.cli.command.plan;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.core.ShellWords;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// A command with what it would change, in a file.
///
/// @param cluster the cluster's name; empty if none was in use, or the command names its own
/// @param words those behind `belt`
/// @param lines the plan, as printed
/// @param steps the plan as data; empty in format 1
/// @param inputs the seal of its {@link PlanInputs}
record SavedPlan(
        long format,
        String cluster,
        List<String> words,
        List<String> lines,
        List<SavedStep> steps,
        String inputs) {

    static final long FORMAT = 2;

    /// The command as typed.
    String command() {
        return "belt " + ShellWords.join(words);
    }

    void write(Path file) {
        var members = new LinkedHashMap<String, Object>();
        members.put("format", format);
        members.put("cluster", cluster);
        members.put("words", words);
        members.put("plan", lines);
        members.put(
                "steps",
                steps.stream()
                        .map(step ->
                                new TreeMap<>(Map.of("data", step.data(), "lines", step.lines())))
                        .toList());
        members.put("inputs", inputs);

        try {
            AtomicFile.of(file).write(Json.pretty(members).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    PlanProblem.UNREADABLE, "cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    static SavedPlan read(Path file) {
        JsonObject members;
        try {
            members = JsonObject.parse(LimitedInput.read(file, LimitedInput.TEXT_BYTES));
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                            PlanProblem.UNREADABLE,
                            file
                                    + (e instanceof FileSystemException
                                            ? " cannot be read: " + FileFailure.reason(e)
                                            : " is not a saved plan: " + e.getMessage()),
                            e)
                    .withRemedy("belt plan --save " + file + " COMMAND");
        }
        List<String> words = members.texts("words");
        long format = members.number("format");
        if (format < 1 || format > FORMAT || words.isEmpty()) {
            throw new BeltException.InvalidInput(
                            PlanProblem.UNREADABLE,
                            file + " is not a saved plan that this version can read")
                    .withRemedy("belt plan --save " + file + " COMMAND");
        }
        return new SavedPlan(
                format,
                members.text("cluster"),
                words,
                members.texts("plan"),
                members.objects("steps").stream()
                        .map(step ->
                                new SavedStep(
                                        Objects.requireNonNullElse(step.find("data"), ""),
                                        step.texts("lines")))
                        .toList(),
                members.text("inputs"));
    }
}
