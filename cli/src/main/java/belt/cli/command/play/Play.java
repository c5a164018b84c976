package belt.cli.command.play;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.PlanInputs;
import belt.cli.command.Spec;
import belt.cli.command.inventory.MachineInventory;
import belt.cli.output.View;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.Outcome;
import belt.operations.machines.machine.Rollout;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.StateProblem;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.inventory.Inventory;
import belt.playbooks.inventory.InventoryFile;
import belt.playbooks.parse.AnsibleConfig;
import belt.playbooks.parse.Playbook;
import belt.playbooks.run.Findings;
import belt.playbooks.run.PlayRunner;
import belt.playbooks.run.Preflight;
import belt.playbooks.run.Recap;
import belt.playbooks.task.TaskEvent;
import belt.provider.Machine;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.BundleCarrier;
import belt.provision.step.StepRunner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `belt play`: a playbook in Ansible's form, on machines of the cluster.
final class Play implements Command {
    /// What a playbook usually has beside it. Which files it reads shows only while it runs.
    private static final Pattern PARTS =
            Pattern.compile(
                    "roles|tasks|handlers|templates|files|(group_|host_)?vars|ansible\\.cfg|.*\\.(ya?ml|j2)");

    private final Opt<Boolean> check =
            Opt.flag("-C, --check").help("report changes without applying them");
    private final Opt<Boolean> diff =
            Opt.flag("-D, --diff").help("show a diff for each changed file");
    private final Opt<String> inventory =
            Opt.text("-i, --inventory", "FILE")
                    .help(
                            "Ansible inventory with groups and variables (INI, YAML or an executable)");
    private final Opt<List<String>> extraVars =
            Opt.list("-e, --extra-vars", "KEY=VALUE")
                    .help("override a playbook variable, or load variables from @FILE");

    private final Opt<List<String>> tags =
            Opt.list("-t, --tags", "TAG").help("run only tasks with any of these tags");
    private final Opt<List<String>> skipTags =
            Opt.list("--skip-tags", "TAG").help("skip tasks with any of these tags");

    private final Opt<String> limit =
            Opt.text("-l, --limit", "PATTERN")
                    .help("run only on machines that match this host pattern");
    private final Opt<String> startAt =
            Opt.text("--start-at-task", "NAME").help("skip the tasks before this one");
    private final Opt<Boolean> step = Opt.flag("--step").help("prompt before each task");
    private final Opt<Boolean> listHosts =
            Opt.flag("--list-hosts").help("list the machines for each play and exit");
    private final Opt<Boolean> listTasks =
            Opt.flag("--list-tasks").help("list the tasks with their tags and exit");
    private final Opt<Boolean> listTags =
            Opt.flag("--list-tags").help("list the tags for each play and exit");
    private final Opt<Boolean> syntaxCheck =
            Opt.flag("--syntax-check").help("check the playbook's syntax and exit");

    private final Opt<Boolean> become =
            Opt.flag("-b, --become").help("run tasks as root by default");
    private final Opt<Boolean> forceHandlers =
            Opt.flag("--force-handlers").help("run notified handlers even if a task fails");
    private final Opt<Integer> forks = Opt.number("-f, --forks", "N").help("alias for --parallel");
    private final Opt<Boolean> ansible =
            Opt.flag("--ansible")
                    .help(
                            "run the installed ansible-playbook with belt's inventory, SSH keys and pinned host keys");
    private final AnsibleOptions others = new AnsibleOptions();
    private final VaultPasswords passwords = new VaultPasswords();

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.AUTOMATE, "play", "Run a playbook on machines")
                .target(Spec.Target.MACHINES)
                .nodeArguments("FILE [SELECTOR…]")
                .options(
                        ansible,
                        check,
                        diff,
                        extraVars,
                        inventory,
                        tags,
                        skipTags,
                        limit,
                        startAt,
                        step,
                        listHosts,
                        listTasks,
                        listTags,
                        syntaxCheck,
                        become,
                        forceHandlers,
                        forks,
                        passwords.files,
                        passwords.ask,
                        Globals.CANARY,
                        Globals.MAX_FAIL)
                .options(others.all())
                .example("belt play site.yaml @all", "run on every machine in the current cluster")
                .example("belt play site.yaml 'web[1:3]' --check", "preview the changes")
                .example("belt play --ansible site.yaml @all", "run the playbook with Ansible")
                .note(
                        "Tasks report ok when the machine is already in the desired state. You can omit SELECTOR if you specify -i or --limit, if the plays run"
                                + " on localhost, or if you use an option that does not run any tasks. For the"
                                + " syntax and the supported Ansible features, see belt help playbook.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        AnsibleConfig config =
                AnsibleConfig.read(
                        call.io().directory(),
                        call.io().environment().userHome(),
                        call.io().env(),
                        call.has(ansible) ? _ -> {} : call.out()::warn);
        if (call.has(ansible)) {
            return byAnsible(call, config);
        }
        try {
            others.refuse(call);
            return passwords.vault(call, config).during(() -> play(call, config));
        } catch (BeltException.InvalidInput e) {
            boolean lacking =
                    e.code() == PlaybookProblem.NOT_SUPPORTED
                            || e.code() == PlaybookProblem.UNKNOWN_MODULE
                            || e.code() == CliProblem.UNKNOWN_OPTION;
            throw lacking ? e.withRemedy(AnsibleRun.instead(call)) : e;
        }
    }

    private int byAnsible(Call call, AnsibleConfig config) throws InterruptedException {
        var same =
                new ArrayList<Opt<?>>(
                        List.of(
                                check,
                                diff,
                                extraVars,
                                tags,
                                skipTags,
                                startAt,
                                step,
                                listHosts,
                                listTasks,
                                listTags,
                                syntaxCheck,
                                become,
                                forceHandlers,
                                forks,
                                passwords.files,
                                passwords.ask));
        same.addAll(List.of(others.all()));
        List<Path> files =
                call.find(inventory)
                        .map(file -> List.of(call.io().path(file)))
                        .orElseGet(() -> config.paths("inventory"));
        boolean runs = Stream.of(syntaxCheck, listHosts, listTasks, listTags).noneMatch(call::has);
        return new AnsibleRun(call, config, files, call.find(limit), runs).run(same);
    }

    private int play(Call call, AnsibleConfig config) throws InterruptedException {
        Map<String, @Nullable Object> variables = ExtraVars.of(call, call.get(extraVars));
        Playbook whole =
                Preflight.read(
                        call.io().path(call.argument(0)),
                        new Playbook.Defaults(
                                call.has(become), call.has(forceHandlers), variables, config));
        config.notices().forEach(call.out()::warn);
        Playbook playbook =
                withinLimit(call, call.find(startAt).map(whole::startingAt).orElse(whole));
        Set<String> only = words(call.get(tags), config.find("tags.run"));
        Set<String> skipped = words(call.get(skipTags), config.find("tags.skip"));
        Function<Inventory, PlayRunner.Options> options =
                known ->
                        new PlayRunner.Options(
                                call.has(check),
                                call.has(diff) || config.isOn("diff.always"),
                                variables,
                                only,
                                skipped,
                                known,
                                environment(call),
                                parallel(call, config),
                                call.interrupts(),
                                wanted(call));
        List<Playbook.Listed> tasks = playbook.tasks(only, skipped);
        if (call.has(syntaxCheck) || call.planning()) {
            Findings found =
                    Preflight.withoutNodes(playbook, options.apply(Inventory.of(List.of())));
            found.warnings().forEach(call.out()::warn);
            if (call.has(syntaxCheck)) {
                found.requireNone();
            } else {
                found.requireNoneSure();
            }
        }
        if (call.has(syntaxCheck) || call.has(listTasks) || call.has(listTags)) {
            if (call.has(listTasks)) {
                PlayLists.tasks(call, tasks);
            } else if (call.has(listTags)) {
                PlayLists.tags(call, tasks);
            } else {
                call.out().say("no errors found in " + call.argument(0));
            }
            return Exit.DONE;
        }
        Optional<Inventory> file = inventoryFile(call, config);
        List<Machine> chosen = machines(call, playbook, file.orElse(null));
        return Execution.of(
                        call,
                        tasks,
                        task -> PlannedChange.update("task", task.play() + ": " + task.task(), ""))
                .binding(chosen.stream().map(Machine::name).toList())
                .noting(() -> noteFiles(call))
                .run(() -> {
                    Inventory known = file.isPresent() ? file.get() : inventory(call);
                    List<Machine> machines = limited(call, chosen, known);
                    List<String> names = machines.stream().map(Machine::name).toList();
                    if (call.has(listHosts)) {
                        PlayLists.hosts(call, playbook.hosts(known.with(names)));
                        return;
                    }
                    for (String hosts : playbook.unmatched(known.with(names))) {
                        String hint = Nearest.hint(hosts, names);
                        call.out()
                                .warn(
                                        "no selected machine matches hosts: "
                                                + hosts
                                                + (hint.isEmpty() ? "" : "; " + hint));
                    }
                    try (var _ = call.interrupts().during(call.again())) {
                        List<Recap> recaps = recaps(call, playbook, machines, options.apply(known));
                        call.out().list(recapView(), recaps);
                        if (recaps.stream().allMatch(Recap::nothingToDo)) {
                            call.out().say("nothing to do");
                        }
                        fail(call, names, recaps);
                    }
                });
    }

    /// A saved plan holds only while the playbook's files stay the same.
    static void noteFiles(Call call) {
        PlanInputs.addFiles(
                call.io().path(call.argument(0)).resolveSibling(".").normalize(),
                PARTS.asMatchPredicate());
    }

    /// Checks the playbook for all machines, then runs it.
    private static List<Recap> recaps(
            Call call, Playbook playbook, List<Machine> machines, PlayRunner.Options options)
            throws InterruptedException {
        var steps = new StepRunner(BundleCarrier.upload());
        if (machines.isEmpty()) {
            var runner = new PlayRunner(steps, Play::nobody);
            require(call, runner.check(playbook, List.of(), List.of(), options));
            return runner.run(playbook, List.of(), List.of(), options, event -> show(call, event));
        }
        var logins = new PlayLogins(call, machines);
        try (var runner = new PlayRunner(steps, logins)) {
            require(
                    call,
                    runner.check(
                            playbook,
                            PlayLogins.targets(machines),
                            logins.beside(machines),
                            options));
            return Rollout.everywhere(call.invocation().limits(), call.invocation().interrupts())
                    .run(
                            List.of(machines),
                            some ->
                                    runner.run(
                                            playbook,
                                            PlayLogins.targets(some),
                                            logins.beside(some),
                                            options,
                                            event -> show(call, event)),
                            recap -> recap.failure().isPresent());
        }
    }

    private static void require(Call call, Findings found) {
        found.warnings().forEach(call.out()::warn);
        found.requireNone();
    }

    private int parallel(Call call, AnsibleConfig config) {
        Optional<Integer> configured =
                config.find("forks")
                        .filter(_ -> !call.given(Globals.PARALLEL))
                        .map(Integer::valueOf);
        return Math.max(
                1, call.find(forks).or(() -> configured).orElse(call.get(Globals.PARALLEL)));
    }

    /// A task on `localhost` finds `belt` although it is not installed, and that works on the same cluster.
    static Map<String, String> environment(Call call) {
        var variables = new HashMap<>(call.io().env());
        variables.computeIfPresent(
                "PATH", (_, path) -> path + ":" + call.io().environment().home());
        call.find(Globals.CONTEXT)
                .ifPresent(name -> variables.put(Globals.CONTEXT.variable(), name));
        return variables;
    }

    private Predicate<String> wanted(Call call) {
        if (!call.has(step)) {
            return _ -> true;
        }
        var rest = new AtomicBoolean();
        return task -> {
            if (!rest.get()) {
                String answer =
                        call.prompt()
                                .choose(
                                        "Run the task '" + task + "'?",
                                        List.of("no", "yes", "continue"));
                rest.set(answer.equals("continue"));
                return !answer.equals("no");
            }
            return true;
        };
    }

    private static SshSession nobody(SshTarget target) {
        throw new BeltException.Bug("no machine was chosen, but " + target.node() + " restarts");
    }

    /// As with Ansible, `--limit` leaves out the operator's machine unless it names that, too.
    private Playbook withinLimit(Call call, Playbook playbook) {
        Optional<String> pattern = call.find(limit);
        if (pattern.isEmpty() || Inventory.namesOperator(pattern.get())) {
            return playbook;
        }
        if (playbook.isForOperator()) {
            call.out().warn("--limit " + pattern.get() + " excludes the plays for localhost");
        }
        return playbook.withoutOperator();
    }

    /// Those that the selectors name. Where others narrow them down, or nothing runs, none means all.
    ///
    /// @param file the inventory of `-i`, whose machines are meant without a selector
    private List<Machine> machines(Call call, Playbook playbook, @Nullable Inventory file)
            throws InterruptedException {
        List<String> words = call.arguments().subList(1, call.arguments().size());
        if (words.isEmpty() && playbook.needsNoNode()) {
            return List.of();
        }
        if (file != null) {
            List<Machine> named = named(call, file);
            if (words.isEmpty()) {
                return named;
            }
        }
        if (words.isEmpty() && call.find(limit).isEmpty() && !call.has(listHosts)) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS, "belt play needs a SELECTOR or --limit")
                    .withRemedy("belt play " + call.argument(0) + " @all");
        }
        return call.selection().of(words.isEmpty() ? List.of("@all") : words);
    }

    /// The machines that an inventory names, in its order. Says which of its hosts are none.
    private static List<Machine> named(Call call, Inventory file) {
        var all = new HashMap<String, Machine>();
        call.cluster().inventory().machines().forEach(machine -> all.put(machine.name(), machine));
        List<String> unknown =
                file.hosts().keySet().stream()
                        .filter(host -> !all.containsKey(host) && !host.equals("localhost"))
                        .toList();
        if (!unknown.isEmpty()) {
            call.out()
                    .warn(
                            "skipping inventory hosts that are not machines in "
                                    + call.cluster().name()
                                    + ": "
                                    + String.join(", ", unknown));
        }
        List<Machine> named =
                file.hosts().keySet().stream()
                        .flatMap(host -> Stream.ofNullable(all.get(host)))
                        .toList();
        if (named.isEmpty() && call.arguments().size() == 1) {
            throw new BeltException.NotFound(
                            StateProblem.NO_MATCH,
                            "the inventory contains no machines from " + call.cluster().name())
                    .withRemedy("belt ls");
        }
        return named;
    }

    private List<Machine> limited(Call call, List<Machine> machines, Inventory known) {
        Optional<String> pattern = call.find(limit);
        if (pattern.isEmpty()) {
            return machines;
        }
        List<String> names = machines.stream().map(Machine::name).toList();
        List<String> left = known.with(names).matching(pattern.get());
        List<Machine> meant =
                machines.stream().filter(machine -> left.contains(machine.name())).toList();
        if (meant.isEmpty() && !Inventory.namesOperator(pattern.get())) {
            String hint = Nearest.hint(pattern.get(), names);
            throw new BeltException.NotFound(
                            StateProblem.NO_MATCH,
                            "--limit "
                                    + pattern.get()
                                    + " matches no machines"
                                    + (hint.isEmpty() ? "" : "; " + hint))
                    .withRemedy("belt ls");
        }
        return meant;
    }

    private Optional<Inventory> inventoryFile(Call call, AnsibleConfig config)
            throws InterruptedException {
        Optional<Path> file = call.find(inventory).map(call.io()::path).or(config::findInventory);
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(InventoryFile.read(file.get(), environment(call)));
    }

    /// Of all machines: a task may list those that were not chosen.
    private static Inventory inventory(Call call) throws InterruptedException {
        boolean hasCluster = call.find(Globals.CONTEXT).or(call.workspace()::active).isPresent();
        return hasCluster
                ? MachineInventory.of(call, call.cluster().inventory().machines(), true)
                : Inventory.of(List.of()); // only the operator's machine is needed
    }

    /// The values of an option that may be repeated, or be several words with commas, and those of its setting.
    private static Set<String> words(List<String> given, Optional<String> configured) {
        return Stream.concat(given.stream(), configured.stream())
                .flatMap(text -> Stream.of(text.split(",")))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toSet());
    }

    /// In one piece: other nodes report at the same time.
    private static void show(Call call, TaskEvent event) {
        String item = event.item().isEmpty() ? "" : " (" + event.item() + ")";
        var text =
                new StringBuilder(event.node())
                        .append(": ")
                        .append(event.outcome().name().toLowerCase(Locale.ROOT))
                        .append("  ")
                        .append(event.task())
                        .append(item);
        event.lines().forEach(line -> text.append("\n      ").append(line));
        call.out().say(text.toString());
    }

    private static View<Recap> recapView() {
        return View.<Recap>of("recap", Recap::node)
                .column("NODE", Recap::node)
                .column("OK", recap -> Integer.toString(recap.ok()))
                .column("CHANGED", recap -> Integer.toString(recap.changed()))
                .column("SKIPPED", recap -> Integer.toString(recap.skipped()))
                .column("FAILED", recap -> recap.failure().isPresent() ? "1" : "0")
                .data(Play::data);
    }

    private static Map<String, Object> data(Recap recap) {
        var data = new LinkedHashMap<String, Object>();
        data.put("node", recap.node());
        data.put("ok", recap.ok());
        data.put("changed", recap.changed());
        data.put("skipped", recap.skipped());
        data.put("failed", recap.failure().isPresent());
        return data;
    }

    private static void fail(Call call, List<String> machines, List<Recap> recaps) {
        var outcomes = new ArrayList<Outcome<Recap>>();
        for (Recap recap : recaps) {
            outcomes.add(
                    recap.failure()
                            .<Outcome<Recap>>map(
                                    problem -> new Outcome.Failed<>(recap.node(), problem))
                            .orElseGet(() -> new Outcome.Done<>(recap.node(), recap)));
        }
        if (!machines.isEmpty()) {
            OutcomeSummary.remember(
                    call.cluster(),
                    outcomes.stream().filter(each -> machines.contains(each.node())).toList());
        }
        OutcomeSummary.require(outcomes, "failed");
    }
}
