package belt.playbooks.run;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.connection.LocalNode;
import belt.playbooks.connection.Login;
import belt.playbooks.connection.NodeConnection;
import belt.playbooks.connection.SshNode;
import belt.playbooks.inventory.FolderVars;
import belt.playbooks.inventory.HostPattern;
import belt.playbooks.inventory.Inventory;
import belt.playbooks.parse.Playbook;
import belt.playbooks.task.Role;
import belt.playbooks.task.TaskEvent;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.StepRunner;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs a playbook on nodes as Ansible's default strategy does: each task on all nodes before the next one; a node whose
/// task fails drops out, the others continue.
public final class PlayRunner implements AutoCloseable {
    /// @param check whether only to report what would be done
    /// @param diff whether to show how files change
    /// @param extraVars variables that win over all others; texts in them may be templates
    /// @param tags of the tasks to run; empty for all
    /// @param skipTags of the tasks to leave out
    /// @param inventory groups and variables of the nodes; null if they have none
    /// @param environment that of belt, for `lookup('env', …)` and for commands on the operator's machine
    /// @param parallel how many nodes at once
    /// @param stop checked between two tasks and while waiting
    /// @param wanted asked before each task, by its name, whether to run it
    public record Options(
            boolean check,
            boolean diff,
            Map<String, ? extends @Nullable Object> extraVars,
            Set<String> tags,
            Set<String> skipTags,
            @Nullable Inventory inventory,
            Map<String, String> environment,
            int parallel,
            StopRequest stop,
            Predicate<String> wanted) {
        public Options {
            extraVars = Collections.unmodifiableMap(new LinkedHashMap<>(extraVars));
            tags = Set.copyOf(tags);
            skipTags = Set.copyOf(skipTags);
            environment = Map.copyOf(environment);
        }

        /// All tasks, for nodes without groups.
        public Options(
                boolean check,
                Map<String, ? extends @Nullable Object> extraVars,
                int parallel,
                StopRequest stop) {
            this(
                    check, false, extraVars, Set.of(), Set.of(), null, Map.of(), parallel, stop,
                    _ -> true);
        }
    }

    /// That of the Ansible whose behaviour belt has.
    private static final Map<String, Object> VERSION =
            Map.of("full", "2.14.0", "string", "2.14.0", "major", 2L, "minor", 14L, "revision", 0L);

    private final StepRunner stepRunner;
    private final Login login;

    /// Its state after the first run: where nodes are worked on in groups, its plays run with the first one only.
    private final AtomicReference<@Nullable HostState> operator = new AtomicReference<>();

    /// The nodes of [#check] that no run has taken over yet, by name.
    private final Map<String, SshNode> checked = new ConcurrentHashMap<>();

    public PlayRunner(StepRunner stepRunner, Login login) {
        this.stepRunner = stepRunner;
        this.login = login;
    }

    /// Plays that name `localhost` run on the operator's machine, once for all runs of this object.
    ///
    /// @param chosen the nodes of the plays, in the order to report them
    /// @param others those to which tasks may only be delegated
    /// @param onEvent receives every task's event on every node, from many threads
    /// @return one recap per node, in their order, then that of `localhost` if a play named it
    /// @throws InterruptedException if a stop was requested: no node is in the middle of a step
    public List<Recap> run(
            Playbook playbook,
            List<SshTarget> chosen,
            List<SshTarget> others,
            Options options,
            Consumer<TaskEvent> onEvent)
            throws InterruptedException {
        List<SshNode> nodes =
                nodes(chosen).stream()
                        .map(fresh ->
                                Objects.requireNonNullElse(
                                        checked.remove(fresh.target().node()), fresh))
                        .toList();
        List<SshNode> delegates = nodes(others);
        try {
            return run(playbook, nodes, delegates, options, onEvent, operator);
        } finally {
            nodes.forEach(SshNode::close);
            delegates.forEach(SshNode::close);
        }
    }

    private List<SshNode> nodes(List<SshTarget> targets) {
        return targets.stream().map(target -> new SshNode(target, stepRunner, login)).toList();
    }

    /// Looks ahead for all nodes of the runs that follow, which use its logins.
    public Findings check(
            Playbook playbook, List<SshTarget> chosen, List<SshTarget> others, Options options)
            throws InterruptedException {
        List<SshNode> nodes = nodes(chosen);
        List<SshNode> delegates = nodes(others);
        nodes.forEach(node -> checked.put(node.target().node(), node));
        try {
            return Preflight.on(playbook, nodes, delegates, options);
        } finally {
            delegates.forEach(SshNode::close);
        }
    }

    @Override
    public void close() {
        checked.values().forEach(SshNode::close);
    }

    public static List<Recap> run(
            Playbook playbook,
            List<? extends NodeConnection> nodes,
            Options options,
            Consumer<TaskEvent> onEvent)
            throws InterruptedException {
        return run(playbook, nodes, List.of(), options, onEvent, new AtomicReference<>());
    }

    private static List<Recap> run(
            Playbook playbook,
            List<? extends NodeConnection> nodes,
            List<? extends NodeConnection> delegates,
            Options options,
            Consumer<TaskEvent> onEvent,
            AtomicReference<@Nullable HostState> operator)
            throws InterruptedException {
        Map<String, HostState> hosts = new LinkedHashMap<>();
        for (NodeConnection node : nodes) {
            hosts.put(node.target().node(), new HostState(node, options.extraVars()));
        }
        Inventory inventory = inventory(options, hosts.keySet());
        Map<String, HostState> all = new LinkedHashMap<>();
        for (String name : inventory.hosts().keySet()) {
            HostState chosen = hosts.get(name);
            all.put(
                    name,
                    chosen == null ? HostState.unconnected(name, options.extraVars()) : chosen);
        }
        boolean named = playbook.plays().stream().anyMatch(play -> play.hosts().namesOperator());
        if (named && !hosts.containsKey(HostPattern.LOCALHOST)) {
            HostState known = operator.get();
            HostState here =
                    known == null
                            ? new HostState(
                                    new LocalNode(playbook.folder(), options.environment()),
                                    options.extraVars())
                            : known;
            all.put(HostPattern.LOCALHOST, here);
            if (known == null) {
                operator.set(here);
                hosts.put(HostPattern.LOCALHOST, here);
            } else if (known.failure().isPresent()) {
                hosts.values().forEach(host -> host.fail(ended(host)));
            }
        }
        Map<String, NodeConnection> reachable = new LinkedHashMap<>();
        delegates.forEach(node -> reachable.put(node.target().node(), node));
        hosts.forEach((name, host) -> reachable.put(name, host.connection()));
        var delegation = new Delegation(reachable, all);
        var added = new AddedHosts(inventory, all, options.extraVars());
        for (Playbook.Play play : playbook.plays()) {
            if (!run(play, hosts, delegation, added, options, onEvent)) {
                break;
            }
        }
        return hosts.values().stream().map(HostState::recap).toList();
    }

    static Inventory inventory(Options options, Set<String> chosen) {
        return Optional.ofNullable(options.inventory())
                .map(known -> known.including(chosen))
                .orElseGet(() -> Inventory.of(chosen));
    }

    private static BeltException ended(HostState host) {
        return new BeltException.OperationFailed(
                PlaybookProblem.ENDED, host.node() + ": the playbook had ended on localhost");
    }

    /// @param hosts the chosen nodes
    /// @param delegation has those of the inventory, whose variables the tasks may read
    /// @return false if a whole batch failed: then nothing that follows runs
    private static boolean run(
            Playbook.Play play,
            Map<String, HostState> hosts,
            Delegation delegation,
            AddedHosts added,
            Options options,
            Consumer<TaskEvent> onEvent)
            throws InterruptedException {
        Map<String, HostState> all = delegation.hosts();
        List<HostState> named = named(play, hosts, added.inventory());
        List<HostState> matching = named.stream().filter(host -> host.failure().isEmpty()).toList();
        all.values().forEach(host -> host.begin(play, options.environment()));
        Runnable place = () -> place(play, named, all, added.inventory(), options);
        place.run();
        added.onChange(place);
        var tasks = new TaskRunner(play, delegation, added, options, onEvent);
        for (List<HostState> batch : play.batches().of(matching)) {
            new PlayExecutor(play, batch, tasks, options).run();
            if (batch.stream().allMatch(host -> host.failure().isPresent())) {
                return false;
            }
        }
        return true;
    }

    /// Those of the chosen nodes that a play is for.
    static List<HostState> named(
            Playbook.Play play, Map<String, HostState> hosts, Inventory inventory) {
        Stream<String> here =
                play.hosts().namesOperator() ? Stream.of(HostPattern.LOCALHOST) : Stream.empty();
        return Stream.concat(here, play.hosts().matching(inventory).stream())
                .distinct()
                .flatMap(name -> Optional.ofNullable(hosts.get(name)).stream())
                .filter(host ->
                        play.hosts().namesOperator() || !(host.connection() instanceof LocalNode))
                .toList();
    }

    /// Gives each host the variables that follow from its place in the inventory.
    static void place(
            Playbook.Play play,
            List<HostState> named,
            Map<String, HostState> all,
            Inventory inventory,
            Options options) {
        var folders = new ArrayList<Path>();
        inventory.folder().ifPresent(folders::add);
        if (!folders.contains(play.folder())) {
            folders.add(play.folder());
        }
        var folderVars = new FolderVars(folders);
        Map<String, Object> common = magic(play, named, all, inventory, options);
        for (HostState host : all.values()) {
            Map<String, @Nullable Object> magic = new LinkedHashMap<>(common);
            magic.put("group_names", inventory.groupsOf(host.node()).stream().sorted().toList());
            host.place(folderVars.of(host.node(), inventory), magic);
        }
    }

    private static Map<String, Object> magic(
            Playbook.Play play,
            List<HostState> named,
            Map<String, HostState> hosts,
            Inventory inventory,
            Options options) {
        Map<String, Object> groups = new LinkedHashMap<>();
        groups.put("all", List.copyOf(inventory.hosts().keySet()));
        groups.put("ungrouped", inventory.members("ungrouped"));
        inventory.groups().keySet().forEach(name -> groups.put(name, inventory.members(name)));
        List<String> names = named.stream().map(HostState::node).toList();
        Map<String, Object> magic = new LinkedHashMap<>();
        magic.put("groups", groups);
        magic.put("hostvars", HostVars.of(hosts));
        magic.put("ansible_play_hosts_all", names);
        magic.put("ansible_play_hosts", alive(named));
        magic.put("ansible_play_name", play.name());
        magic.put("playbook_dir", play.folder().toString());
        magic.put("ansible_check_mode", options.check());
        magic.put("ansible_diff_mode", options.diff());
        magic.put(
                "ansible_run_tags",
                options.tags().isEmpty()
                        ? List.of("all")
                        : options.tags().stream().sorted().toList());
        magic.put("ansible_skip_tags", options.skipTags().stream().sorted().toList());
        magic.put("ansible_verbosity", 0L);
        List<String> roles = play.roles().stream().map(Role::name).distinct().toList();
        magic.put("role_names", roles);
        magic.put("ansible_role_names", roles);
        magic.put("ansible_forks", (long) options.parallel());
        magic.put("ansible_version", VERSION);
        magic.put(
                "ansible_managed",
                play.context()
                        .defaults()
                        .config()
                        .find("ansible_managed")
                        .orElse("Ansible managed"));
        inventory.folder().ifPresent(folder -> magic.put("inventory_dir", folder.toString()));
        return magic;
    }

    /// The nodes that still take part, at the time when a task asks.
    private static List<String> alive(List<HostState> hosts) {
        return new AbstractList<>() {
            private List<String> now() {
                return hosts.stream().filter(HostState::alive).map(HostState::node).toList();
            }

            @Override
            public String get(int index) {
                return now().get(index);
            }

            @Override
            public int size() {
                return now().size();
            }
        };
    }
}
