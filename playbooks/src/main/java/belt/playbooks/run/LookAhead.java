package belt.playbooks.run;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.jinja.Scope;
import belt.playbooks.parse.Handlers;
import belt.playbooks.parse.OtherSystems;
import belt.playbooks.parse.Playbook;
import belt.playbooks.parse.RoleParser;
import belt.playbooks.parse.VarsFile;
import belt.playbooks.run.Findings.Reach;
import belt.playbooks.task.Conditions;
import belt.playbooks.task.Entry;
import belt.playbooks.task.ModuleKind;
import belt.playbooks.task.Task;
import belt.playbooks.yaml.Mistakes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Goes through one play for one node without running a task. Conditions, loops and names count as far as they are known;
/// what a task would give is [HostState.Unknown]. One thread uses it, once.
final class LookAhead {
    private static final HostState.Unknown UNKNOWN = new HostState.Unknown();

    /// Where in the play a task stands.
    ///
    /// @param rescued whether a "rescue" takes its failure
    /// @param vars those of the includes that led here
    private record Way(Reach reach, boolean rescued, Map<String, @Nullable Object> vars) {
        Way and(Reach other) {
            return new Way(reach.and(other), rescued, vars);
        }
    }

    private final Preflight preflight;
    private final Playbook.Play play;
    private final HostState host;
    private final Delegation delegation;
    private final Findings findings = new Findings();

    /// The includes that are being followed: a file may include itself until a result ends that.
    private final Set<Place> open = new HashSet<>();

    private Handlers handlers;

    /// Whether a task before may have ended the play for this node.
    private Reach goesOn = Reach.SURE;

    LookAhead(Preflight preflight, Playbook.Play play, HostState host, Delegation delegation) {
        this.preflight = preflight;
        this.play = play;
        this.host = host;
        this.delegation = delegation;
        this.handlers = play.handlers();
    }

    Findings findings() throws InterruptedException {
        findings.passedOver(play);
        for (VarsFile file : play.varsFiles()) {
            var wrong = new Mistakes();
            wrong.in(() ->
                    host.learnFile(
                            file.read(
                                    host.node(),
                                    name -> String.valueOf(host.fill(name, host.scope())))));
            wrong.list().stream()
                    .filter(LookAhead::isRefusal)
                    .forEach(findings.at(Reach.SURE)::add);
        }
        var way = new Way(Reach.SURE, false, Map.of());
        for (List<Entry> section : play.sections()) {
            follow(section, way);
        }
        follow(handlers.all(), way.and(Reach.MAYBE));
        return findings;
    }

    private void follow(List<? extends Entry> entries, Way way) throws InterruptedException {
        PlayRunner.Options options = preflight.options();
        for (Entry entry : entries) {
            switch (entry) {
                case Entry.Block block -> {
                    follow(
                            block.tasks(),
                            new Way(
                                    way.reach(),
                                    way.rescued() || !block.rescue().isEmpty(),
                                    way.vars()));
                    follow(block.rescue(), way.and(Reach.MAYBE));
                    follow(block.always(), way);
                }
                case Task task
                        when host.alive()
                                && task.inherited().isChosen(options.tags(), options.skipTags()) ->
                        task(task, way.and(goesOn));
                case Task _ -> {}
            }
        }
    }

    private void task(Task written, Way way) throws InterruptedException {
        Task task = written.with(written.inherited().with(way.vars()), written.control().timing());
        for (Map<String, @Nullable Object> item : items(task)) {
            Scope scope = host.scope(task, item);
            Optional<Reach> reach = reach(task, scope);
            if (reach.isPresent()) {
                boolean unknown = item.values().stream().anyMatch(UNKNOWN::equals);
                one(
                        task,
                        item,
                        scope,
                        way.and(reach.get()).and(unknown ? Reach.MAYBE : Reach.SURE));
            }
        }
        task.control().register().ifPresent(name -> host.keep(name, UNKNOWN));
    }

    private List<Map<String, @Nullable Object>> items(Task task) {
        try {
            return new Items(task, host).all();
        } catch (BeltException.InvalidInput _) {
            Map<String, @Nullable Object> item = new HashMap<>();
            task.control().loop().ifPresent(loop -> item.put(loop.variable(), UNKNOWN));
            return List.of(item);
        }
    }

    /// Empty if a condition is known not to hold.
    private Optional<Reach> reach(Task task, Scope scope) {
        Reach reach = Reach.SURE;
        for (String condition : task.inherited().when()) {
            try {
                if (!Conditions.holds(condition, scope)) {
                    return Optional.empty();
                }
                reach =
                        preflight.hasNodes()
                                ? reach
                                : Reach.MAYBE; // the inventory may say otherwise
            } catch (JinjaException e) {
                if (e.problem() == PlaybookProblem.NOT_SUPPORTED
                        && reach == Reach.SURE
                        && preflight.hasNodes()) {
                    findings.at(Reach.MAYBE)
                            .add(task.place().wrong(e.problem(), String.valueOf(e.getMessage())));
                }
                reach = Reach.MAYBE;
            }
        }
        return Optional.of(
                !preflight.hasNodes() && OtherSystems.isForSome(task) ? Reach.SOME_SYSTEMS : reach);
    }

    private void one(Task task, Map<String, @Nullable Object> item, Scope scope, Way way)
            throws InterruptedException {
        Optional<BeltException> refusal = OtherSystems.findRefusal(task);
        if (refusal.isPresent()) {
            findings.at(way.reach()).add(refusal.get());
            return;
        }
        switch (task.module()) {
            case INCLUDE_TASKS, INCLUDE_ROLE -> include(task, item, scope, way);
            case META -> {
                if (String.valueOf(task.arguments().get(ModuleKind.FREE_TEXT)).startsWith("end_")) {
                    end(way);
                }
            }
            default -> module(task, item, scope, way);
        }
    }

    private void end(Way way) {
        if (way.reach() == Reach.SURE && preflight.hasNodes()) {
            host.end();
        } else {
            goesOn = Reach.MAYBE;
        }
    }

    private void module(Task task, Map<String, @Nullable Object> item, Scope scope, Way way)
            throws InterruptedException {
        Task rendered = TaskKeywords.known(task, host, item);
        var trial = new TaskTrial(rendered, host, scope, preflight);
        Mistakes wrong = trial.mistakes(play, item, delegation);
        boolean mayFail = way.rescued() || rendered.inherited().failures().ignored();
        for (BeltException mistake : wrong.list()) {
            boolean missing = mistake.code() == PlaybookProblem.UNREADABLE;
            // under a condition that is not known, a variable may be wrong just because the task
            // will be skipped
            boolean met =
                    (way.reach() == Reach.SURE && !preflight.missesVariables())
                            || (trial.isLiteral() && !missing);
            boolean made = missing && (preflight.mayHaveWrittenHere() || !preflight.hasNodes());
            if (isRefusal(mistake) || (met && !mayFail && !made)) {
                findings.at(way.reach())
                        .add(
                                rendered.inherited().hides() && !trial.isLiteral()
                                        ? task.place()
                                                .wrong(
                                                        mistake.code(),
                                                        task.module().word()
                                                                + " rejected a value that is hidden by no_log")
                                        : mistake);
            }
        }
        if (!open.isEmpty()
                && handlers.all().stream().noneMatch(handler -> handler.name().contains("{{"))) {
            task.control().notifies().stream()
                    .filter(name -> !name.contains("{{") && way.reach() == Reach.SURE)
                    .forEach(name ->
                            findings.at(Reach.SURE)
                                    .in(() -> handlers.require(name, task, Task::name)));
        }
        learn(task, trial, way);
        preflight.passed(task, play, host);
    }

    /// Whether it is something that belt lacks, and not a failure that Ansible would have, too.
    private static boolean isRefusal(BeltException mistake) {
        return mistake.code() == PlaybookProblem.NOT_SUPPORTED
                || mistake.code() == PlaybookProblem.UNKNOWN_KEY;
    }

    private void learn(Task task, TaskTrial trial, Way way) throws InterruptedException {
        boolean sure = way.reach() == Reach.SURE;
        switch (task.module()) {
            case SET_FACT -> {
                Map<String, @Nullable Object> given = trial.variables();
                task.arguments()
                        .keySet()
                        .forEach(name ->
                                host.keep(
                                        name, sure ? given.getOrDefault(name, UNKNOWN) : UNKNOWN));
            }
            case INCLUDE_VARS -> {
                Map<String, @Nullable Object> given = new HashMap<>(trial.variables());
                given.replaceAll((_, value) -> sure ? value : new HostState.Known(UNKNOWN));
                host.include(given);
                if (given.isEmpty()) {
                    preflight.missVariables();
                }
            }
            case SETUP -> {
                if (preflight.hasNodes() && task.inherited().delegateTo().isEmpty()) {
                    preflight.gather(play, host, false);
                }
            }
            case FAIL -> {
                if (!way.rescued() && !task.inherited().failures().ignored() && sure) {
                    goesOn = Reach.MAYBE;
                }
            }
            default -> {}
        }
    }

    private void include(Task task, Map<String, @Nullable Object> item, Scope scope, Way way)
            throws InterruptedException {
        Included included;
        try {
            included = Included.of(task, host, scope, Map.of());
        } catch (JinjaException _) {
            findings.unread(
                    task,
                    preflight.hasNodes()
                            ? "only when it runs: its name is not known in advance"
                            : "once the nodes are known");
            preflight.missVariables();
            return;
        }
        Preflight.Read read = preflight.read(task, included, play);
        RoleParser.Loaded loaded = read.loaded();
        boolean literal = !String.valueOf(task.arguments()).contains("{{");
        Way inside = way.and(literal || preflight.hasNodes() ? Reach.SURE : Reach.SOME_SYSTEMS);
        for (BeltException mistake : read.mistakes()) {
            boolean missing = loaded == null && mistake.code() == PlaybookProblem.FORM;
            if (!missing
                    || (inside.reach() == Reach.SURE
                            && !preflight.missesVariables()
                            && !way.rescued()
                            && !preflight.mayHaveWrittenHere())) {
                findings.at(inside.reach()).add(mistake);
            }
        }
        if (loaded != null && open.add(task.place())) {
            handlers = handlers.with(loaded.handlers());
            if (Included.isPublic(task)) {
                loaded.roles().forEach(host::expose);
            }
            follow(
                    loaded.tasks(),
                    new Way(inside.reach(), way.rescued(), vars(task, item, scope, way)));
            open.remove(task.place());
        }
    }

    private Map<String, @Nullable Object> vars(
            Task task, Map<String, @Nullable Object> item, Scope scope, Way way) {
        Map<String, @Nullable Object> vars = new HashMap<>(way.vars());
        Included.ownVars(task)
                .forEach((name, value) -> {
                    try {
                        vars.put(name, new HostState.Known(host.fill(value, scope)));
                    } catch (JinjaException _) {
                        vars.put(name, new HostState.Known(UNKNOWN));
                    }
                });
        item.forEach((name, value) -> vars.put(name, new HostState.Known(value)));
        return vars;
    }
}
