package belt.playbooks.run;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.connection.AnsibleFacts;
import belt.playbooks.connection.DetailedFacts;
import belt.playbooks.connection.LocalNode;
import belt.playbooks.connection.NodeConnection;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.jinja.JinjaTemplate;
import belt.playbooks.jinja.Lookups;
import belt.playbooks.jinja.Scope;
import belt.playbooks.lookup.FileLookups;
import belt.playbooks.module.BackgroundJob;
import belt.playbooks.parse.Playbook;
import belt.playbooks.task.Arguments;
import belt.playbooks.task.Inherited;
import belt.playbooks.task.Role;
import belt.playbooks.task.SearchPath;
import belt.playbooks.task.Task;
import belt.playbooks.task.TaskEvent.Outcome;
import belt.playbooks.task.TaskResult;
import belt.provision.ssh.connect.SshTarget;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// One node while a playbook runs: its variables, its notified handlers and its counts. Tasks of one node run one after
/// another; the lock of this object lets tasks of other nodes read its variables.
final class HostState {
    private static final int DEEPEST = 40;

    /// The value of the variable `omit`: an argument that has it counts as not given.
    static final String OMIT = "__omit_place_holder__";

    /// A value from the playbook, whose strings may be templates. Values from a node (facts, results) are never
    /// templates: a file on a node must not be able to run expressions here.
    private record Written(Object value) {}

    /// A value among written ones that was rendered already.
    record Known(@Nullable Object value) {}

    /// A value that only the run will give. An expression that reads it fails, whatever `default` says.
    record Unknown() {}

    /// A fact that is read when it is used.
    private record Late(String name, DetailedFacts facts) {}

    /// Where a variable comes from. For equal names the later source wins, as in Ansible.
    private enum Source {
        ROLE_DEFAULTS,
        INVENTORY,
        FACT,
        PLAY,
        ROLE_VARS,
        TASK,
        INCLUDED,
        RESULT,
        PARAMS,
        COMMAND_LINE
    }

    private final String name;
    private final @Nullable NodeConnection connection;
    private final Map<Source, Map<String, @Nullable Object>> values = new EnumMap<>(Source.class);
    private final Map<String, TaskResult> jobs = new ConcurrentHashMap<>();
    private final Set<Task> notified = new LinkedHashSet<>();
    private final ThreadLocal<Integer> depth = ThreadLocal.withInitial(() -> 0);
    private int ok;
    private int changed;
    private int skipped;
    private boolean ended;
    private volatile boolean looksOnly;
    private volatile Path folder = Path.of("");
    private volatile Map<String, String> environment = Map.of();
    private @Nullable BeltException failure;

    /// @param extraVars variables that win over all others
    HostState(NodeConnection connection, Map<String, ? extends @Nullable Object> extraVars) {
        this(connection.target().node(), connection, extraVars);
        learnLogin(connection.target());
    }

    /// The operator's ssh_config may lead a login to another address than the recorded one.
    synchronized void learnLogin(SshTarget target) {
        fact("ansible_host", target.host());
        fact("ansible_user", target.user());
        fact("ansible_port", (long) target.port());
    }

    private HostState(
            String name,
            @Nullable NodeConnection connection,
            Map<String, ? extends @Nullable Object> extraVars) {
        this.name = name;
        this.connection = connection;
        for (Source source : Source.values()) {
            values.put(source, new HashMap<>());
        }
        write(of(Source.COMMAND_LINE), extraVars);
    }

    /// A node of the inventory that was not chosen: others may read its variables, and it has no facts.
    static HostState unconnected(String name, Map<String, ? extends @Nullable Object> extraVars) {
        return new HostState(name, null, extraVars);
    }

    String node() {
        return name;
    }

    NodeConnection connection() {
        return Objects.requireNonNull(connection, name);
    }

    /// Begins a play: drops the previous play's variables and notifications.
    ///
    /// @param environment of belt itself
    synchronized void begin(Playbook.Play play, Map<String, String> environment) {
        notified.clear();
        ended = false;
        folder = play.folder();
        this.environment = environment;
        for (Source source :
                List.of(Source.ROLE_DEFAULTS, Source.INVENTORY, Source.PLAY, Source.ROLE_VARS)) {
            of(source).clear();
        }
        play.roles().forEach(this::expose);
        write(of(Source.PLAY), play.vars());
    }

    /// Lets all further tasks of the play see the variables of a role.
    synchronized void expose(Role role) {
        write(of(Source.ROLE_DEFAULTS), role.defaults());
        write(of(Source.ROLE_VARS), role.vars());
    }

    /// @param inventory the node's variables from the inventory and the folders beside the playbook
    /// @param magic variables that only belt sets, such as `groups`
    synchronized void place(
            Map<String, @Nullable Object> inventory, Map<String, @Nullable Object> magic) {
        write(of(Source.INVENTORY), inventory);
        of(Source.PARAMS).clear();
        of(Source.PARAMS).putAll(magic);
    }

    private static void write(
            Map<String, @Nullable Object> into, Map<String, ? extends @Nullable Object> from) {
        from.forEach((name, value) ->
                into.put(
                        name,
                        switch (value) {
                            case null -> null;
                            case Known(var known) -> known;
                            default -> new Written(value);
                        }));
    }

    private Map<String, @Nullable Object> of(Source source) {
        return Objects.requireNonNull(values.get(source));
    }

    /// Whether it still takes part in the play.
    boolean alive() {
        return failure == null && !ended;
    }

    void fail(BeltException problem) {
        failure = problem;
    }

    Optional<BeltException> failure() {
        return Optional.ofNullable(failure);
    }

    /// Takes part again, after the failure was handled.
    void recover() {
        failure = null;
    }

    /// Takes no further part in this play, without a failure.
    void end() {
        ended = true;
    }

    /// Records which handlers are to run.
    void notify(Set<Task> handlers) {
        notified.addAll(handlers);
    }

    /// Whether a handler is to run; asking makes it done.
    boolean takeNotification(Task handler) {
        return notified.remove(handler);
    }

    void count(Outcome outcome) {
        switch (outcome) {
            case OK, IGNORED -> ok++;
            case CHANGED -> {
                ok++;
                changed++;
            }
            case SKIPPED -> skipped++;
            case FAILED -> {}
        }
    }

    Recap recap() {
        return new Recap(node(), ok, changed, skipped, Optional.ofNullable(failure));
    }

    /// Stores a task's result under its registered name, or a fact that a task sets.
    synchronized void keep(String name, @Nullable Object result) {
        of(Source.RESULT).put(name, result);
    }

    private void fact(String name, @Nullable Object value) {
        of(Source.FACT).put(name, value);
    }

    /// Adds facts.
    synchronized void learn(Map<String, ? extends @Nullable Object> facts) {
        facts.forEach(this::fact);
    }

    /// Adds a node's facts; those that take time are read once an expression uses one.
    ///
    /// @param node where they are from
    synchronized void learn(AnsibleFacts facts, NodeConnection node) {
        var detailed = new DetailedFacts(node);
        DetailedFacts.NAMES.forEach(name -> fact(name, new Late(name, detailed)));
        facts.interfaces().stream()
                .map(DetailedFacts::ofInterface)
                .forEach(name -> fact(name, new Late(name, detailed)));
        learn(facts.all());
    }

    /// Adds variables of the play, from a file that was found late.
    synchronized void learnFile(Map<String, @Nullable Object> vars) {
        write(of(Source.PLAY), vars);
    }

    /// Adds variables of a file, which may be templates.
    synchronized void include(Map<String, @Nullable Object> vars) {
        write(of(Source.INCLUDED), vars);
    }

    /// The variables that a task's expressions see.
    ///
    /// @param more the item of a loop and its like, which win over all others
    Scope scope(Task task, Map<String, @Nullable Object> more) {
        return scope(task, more, Set.of());
    }

    /// The same for a machine that the inventory does not have.
    Scope scopeWithoutInventory(Task task) {
        return scope(task, Map.of(), Set.of(Source.INVENTORY));
    }

    private Scope scope(Task task, Map<String, @Nullable Object> more, Set<Source> left) {
        Map<Source, Map<String, @Nullable Object>> own = new EnumMap<>(Source.class);
        for (Source source : Source.values()) {
            own.put(source, new HashMap<>());
        }
        Inherited inherited = task.inherited();
        inherited
                .role()
                .ifPresent(role -> {
                    write(require(own, Source.ROLE_DEFAULTS), role.defaults());
                    write(require(own, Source.ROLE_VARS), role.vars());
                    write(require(own, Source.PARAMS), role.params());
                    require(own, Source.PARAMS).put("role_name", role.name());
                    require(own, Source.PARAMS).put("ansible_role_name", role.name());
                    require(own, Source.PARAMS).put("role_path", role.folder().toString());
                });
        write(require(own, Source.TASK), inherited.vars());
        write(require(own, Source.PARAMS), inherited.includeVars());
        Map<String, @Nullable Object> all = all(own, left);
        all.putAll(more);
        return new Scope(all, this::read, allowed(lookups(task)));
    }

    /// Keeps the result of a task that was to continue in the background, but has ended: only commands continue there.
    ///
    /// @return what the task says
    TaskResult keepJob(TaskResult done) {
        var job = new BackgroundJob(RandomId.next());
        jobs.put(job.id(), job.ended(done));
        return new TaskResult(
                Outcome.CHANGED,
                done.lines(),
                job.result(Outcome.CHANGED, false, Map.of()).values());
    }

    /// The result that {@link #keepJob} kept.
    Optional<TaskResult> job(Arguments args) {
        String id = args.require("jid");
        return Optional.ofNullable(
                args.choice("mode", "status").equals("cleanup")
                        ? jobs.remove(id) == null ? null : TaskResult.ok()
                        : jobs.get(id));
    }

    /// Where its tasks run that are delegated to `localhost`.
    LocalNode operatorsMachine(Path directory) {
        return new LocalNode(directory, environment);
    }

    /// What a task finds on the operator's machine.
    FileLookups lookups(Task task) {
        return FileLookups.of(task, environment);
    }

    /// The variables of the node and the play, outside of tasks.
    Scope scope() {
        return scopeWithout(Set.of());
    }

    /// The variables that tasks see of this node in `hostvars`: none of the play or its roles.
    Scope ownScope() {
        return scopeWithout(Set.of(Source.ROLE_DEFAULTS, Source.PLAY, Source.ROLE_VARS));
    }

    private Scope scopeWithout(Set<Source> left) {
        return new Scope(
                all(Map.of(), left),
                this::read,
                allowed(new FileLookups(new SearchPath(List.of(folder)), "files", environment)));
    }

    /// From now on its expressions run no commands and write no files.
    void onlyLook() {
        looksOnly = true;
    }

    private Lookups allowed(Lookups all) {
        return (String kind,
                List<@Nullable Object> terms,
                Map<String, @Nullable Object> options,
                Scope scope) -> {
            if (looksOnly && kind.matches("pipe|password")) {
                throw notYet();
            }
            return all.find(kind, terms, options, scope);
        };
    }

    private static JinjaException notYet() {
        return new JinjaException(
                PlaybookProblem.EXPRESSION, -1, "not known before the playbook runs");
    }

    private static Map<String, @Nullable Object> require(
            Map<Source, Map<String, @Nullable Object>> of, Source source) {
        return Objects.requireNonNull(of.get(source));
    }

    private synchronized Map<String, @Nullable Object> all(
            Map<Source, Map<String, @Nullable Object>> own, Set<Source> left) {
        Map<String, @Nullable Object> all = new HashMap<>();
        for (Source source : Source.values()) {
            if (!left.contains(source)) {
                all.putAll(of(source));
            }
            all.putAll(own.getOrDefault(source, Map.of()));
        }
        all.put("inventory_hostname", node());
        all.put("inventory_hostname_short", node().replaceFirst("\\..*", ""));
        all.put("omit", OMIT);
        if (looksOnly) {
            all.put("hostvars", new Unknown()); // the other nodes are at other tasks
        }
        Map<String, @Nullable Object> facts = new HashMap<>();
        of(Source.FACT)
                .forEach((key, value) -> facts.put(key.replaceFirst("^ansible_", ""), value));
        all.putIfAbsent("ansible_facts", HostVars.of(facts, HostState::known));
        return all;
    }

    private @Nullable Object read(Object value, Scope scope) {
        return value instanceof Written(Object inner) ? fill(inner, scope) : known(value);
    }

    private static @Nullable Object known(@Nullable Object fact) {
        if (fact instanceof Unknown) {
            throw notYet();
        }
        return fact instanceof Late(String name, DetailedFacts facts) ? facts.find(name) : fact;
    }

    /// Renders the templates in a value from the playbook.
    @Nullable Object fill(@Nullable Object value, Scope scope) {
        int before = depth.get();
        if (before >= DEEPEST) {
            throw new JinjaException(PlaybookProblem.EXPRESSION, -1, "a variable refers to itself");
        }
        depth.set(before + 1);
        try {
            return switch (value) {
                case String text when text.contains("{") -> JinjaTemplate.ofText(text).data(scope);
                case List<?> list -> {
                    var filled = new ArrayList<@Nullable Object>();
                    list.forEach(item -> filled.add(fill(item, scope)));
                    yield filled;
                }
                case Map<?, ?> map -> {
                    Map<String, @Nullable Object> filled = new LinkedHashMap<>();
                    map.forEach((k, v) -> filled.put(String.valueOf(k), fill(v, scope)));
                    yield filled;
                }
                case null, default -> value;
            };
        } finally {
            depth.set(before);
        }
    }

    /// The name of a task or a notification, which may be a template. It stays as written if that cannot be rendered.
    String named(String name, Task task) {
        try {
            return name.contains("{")
                    ? JinjaTemplate.ofText(name).render(scope(task, Map.of()))
                    : name;
        } catch (JinjaException _) {
            return name;
        }
    }
}
