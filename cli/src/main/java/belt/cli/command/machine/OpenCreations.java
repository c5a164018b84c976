package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.operations.Progress;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.CreationProblem;
import belt.operations.machines.creation.Item;
import belt.operations.machines.creation.Stage;
import belt.operations.membership.join.MachinesInProgress;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.Journal;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The interrupted creates of a cluster, and the lines of its journal that cannot be read.
///
/// @param creations the oldest first
/// @param broken lines that cannot be read
/// @param journal the journal's file
record OpenCreations(List<Creation> creations, List<Journal.Broken> broken, Path journal) {
    private record Row(String operation, String command, String names, String state, Tint tint) {}

    static OpenCreations of(ClusterContext clusterContext) {
        Journal journal = clusterContext.cluster().journal(clusterContext.environment().clock());
        var creations = new MachinesWiring(clusterContext).creations(Progress.NONE);
        return new OpenCreations(creations.open(), journal.read().broken(), journal.file());
    }

    /// Those that are named; all for no names.
    ///
    /// @throws BeltException.NotFound for one that is not open
    List<Creation> choose(List<String> operations) {
        if (operations.isEmpty()) {
            return creations;
        }
        var chosen = new ArrayList<Creation>();
        for (String operation : operations) {
            chosen.add(
                    creations.stream()
                            .filter(each -> each.operation().equals(operation))
                            .findFirst()
                            .orElseThrow(() -> unknown(operation)));
        }
        return chosen;
    }

    private BeltException unknown(String operation) {
        List<String> known = creations.stream().map(Creation::operation).toList();
        String hint = Nearest.hint(operation, known);
        return new BeltException.NotFound(
                        CreationProblem.NOTHING_OPEN,
                        "no interrupted create operation matches " + operation)
                .withDetail(
                        !hint.isEmpty()
                                ? hint
                                : known.isEmpty()
                                        ? "no create operation was interrupted"
                                        : "interrupted operations: " + String.join(", ", known))
                .withRemedy("belt resume --plan");
    }

    /// One row a machine, of those operations.
    static void showMachines(Call call, List<Creation> which) {
        var items = new ArrayList<Item>();
        which.forEach(creation -> items.addAll(creation.items()));
        call.out()
                .list(
                        View.<Item>of("item", Item::name)
                                .column("NAME", Item::name)
                                .column("STAGE", item -> item.stage().word())
                                .droppable(
                                        "SINCE",
                                        1,
                                        item ->
                                                item.at()
                                                        .truncatedTo(ChronoUnit.SECONDS)
                                                        .toString())
                                .column("ID", Item::id)
                                .column("WHY", OpenCreations::why)
                                .tinted(item -> item.failure() == null ? Tint.NOTICE : Tint.BAD)
                                .data(OpenCreations::data),
                        items);
    }

    private static String why(Item item) {
        Item.Failure failure = item.failure();
        if (failure == null) {
            return "";
        }
        return "not "
                + failure.at().word()
                + ": "
                + failure.reason()
                + (failure.retryable() ? "" : " (resume alone does not help)")
                + (item.keptUntil() == null ? "" : ", kept until " + item.keptUntil());
    }

    private static Map<String, Object> data(Item item) {
        var data = new LinkedHashMap<String, Object>();
        data.put("name", item.name());
        data.put("stage", item.stage().word());
        data.put("since", item.at().toString());
        data.put("id", item.id());
        Item.Failure failure = item.failure();
        if (failure != null) {
            data.put("failedAt", failure.at().word());
            data.put("failure", failure.reason());
            data.put("retryable", failure.retryable());
        }
        return data;
    }

    /// One row each; a line that cannot be read is a red one.
    void show(Call call) {
        var rows = new ArrayList<Row>();
        creations.forEach(creation -> rows.add(row(creation)));
        broken.forEach(line ->
                rows.add(
                        new Row(
                                "line " + line.number(),
                                "-",
                                "-",
                                "cannot be read: " + line.reason(),
                                Tint.BAD)));
        call.out()
                .list(
                        View.<Row>of("operation", Row::operation)
                                .column("OPERATION", Row::operation)
                                .column("COMMAND", Row::command)
                                .column("MACHINES", Row::names)
                                .column("STATE", Row::state)
                                .tinted(Row::tint)
                                .unsorted(),
                        rows);
    }

    static PlannedChange planned(Creation creation) {
        return PlannedChange.update("operation", creation.operation(), state(creation))
                .binding(
                        creation.items().stream()
                                .map(item -> List.of(item.name(), item.stage(), item.id()))
                                .toList());
    }

    private static Row row(Creation creation) {
        List<String> names = creation.request().names();
        return new Row(
                creation.operation(),
                creation.beginning().getOrDefault("command", ""),
                names.size() < 4
                        ? String.join(",", names)
                        : names.getFirst() + "…" + names.getLast(),
                state(creation).text(),
                Tint.NOTICE);
    }

    /// `10 wanted: 7 ready, 2 tuned, 1 failed (not boot-done: node3: …)`.
    private static Phrase state(Creation creation) {
        var counts = new TreeMap<Stage, Integer>(Comparator.reverseOrder());
        var failed = new ArrayList<Item>();
        for (Item item : creation.items()) {
            if (item.failure() == null) {
                counts.merge(item.stage(), 1, Integer::sum);
            } else {
                failed.add(item);
            }
        }
        var parts = new ArrayList<Phrase>();
        counts.forEach((stage, count) ->
                parts.add(Phrase.of("creation.stage", "{0} {1}", count, words(stage))));
        if (!failed.isEmpty()) {
            Item first = failed.getFirst();
            parts.add(
                    Phrase.of(
                            "creation.failed",
                            "{0} failed ({1})",
                            failed.size(),
                            Phrase.note(MachinesInProgress.words(first))));
        }
        return Phrase.of(
                "creation.state",
                "{0} wanted: {1}",
                creation.request().names().size(),
                parts.isEmpty() ? Phrase.of("creation.unplanned", "not planned yet") : parts);
    }

    private static Phrase words(Stage stage) {
        return switch (stage) {
            case PLANNED -> Phrase.of("stage.planned", "not made");
            case REQUESTED -> Phrase.of("stage.requested", "in doubt");
            case ALLOCATED -> Phrase.of("stage.allocated", "not active yet");
            case ADDRESSED -> Phrase.of("stage.addressed", "active");
            case SSH_READY, BOOT_DONE, TUNED, ENGINE_READY, JOINED, READY ->
                    Phrase.value(stage.word());
        };
    }

    /// Says on stderr which lines cannot be read.
    void warn(Call call) {
        broken.forEach(line ->
                call.out()
                        .warn(
                                journal
                                        + ":"
                                        + line.number()
                                        + " cannot be read ("
                                        + line.reason()
                                        + "); to find any machines that it recorded, run belt gc"));
    }
}
