package belt.playbooks.run;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.core.yaml.Place;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.connection.AnsibleFacts;
import belt.playbooks.connection.LocalNode;
import belt.playbooks.connection.NodeConnection;
import belt.playbooks.inventory.HostPattern;
import belt.playbooks.inventory.Inventory;
import belt.playbooks.parse.Playbook;
import belt.playbooks.parse.RoleParser;
import belt.playbooks.task.Inherited;
import belt.playbooks.task.ModuleKind;
import belt.playbooks.task.Task;
import belt.playbooks.yaml.Mistakes;
import belt.playbooks.yaml.Vault;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Checks a playbook before its first change: goes through all plays for each node, with its facts and variables, and
/// into what they include. Used once.
public final class Preflight {
    /// The files of one include are read once for all nodes.
    private record Source(Place place, String name, Map<String, String> files, Inherited around) {}

    /// @param loaded null if it cannot be read at all
    /// @param mistakes in it, or why not
    record Read(RoleParser.@Nullable Loaded loaded, List<BeltException> mistakes) {}

    private final PlayRunner.Options options;
    private final boolean hasNodes;
    private final Map<Source, Read> sources = new ConcurrentHashMap<>();
    private final Map<String, Optional<AnsibleFacts>> facts = new ConcurrentHashMap<>();
    private final Set<String> adding = ConcurrentHashMap.newKeySet();
    private final Findings findings = new Findings();
    private volatile boolean writesHere;
    private volatile boolean incomplete;

    private Preflight(PlayRunner.Options options, boolean hasNodes) {
        this.options = options;
        this.hasNodes = hasNodes;
    }

    /// Reads a playbook.
    ///
    /// @throws BeltException.InvalidInput if it has mistakes; those of its includes are listed with them
    public static Playbook read(Path file, Playbook.Defaults defaults) throws InterruptedException {
        var mistakes = new Mistakes();
        Playbook playbook = Playbook.read(file, defaults, mistakes);
        if (!mistakes.isEmpty()) {
            var all = new Findings();
            mistakes.list().forEach(all.at(Findings.Reach.SURE)::add);
            all.add(
                    withoutNodes(
                            playbook,
                            new PlayRunner.Options(
                                    false, defaults.extraVars(), 1, StopRequest.NEVER)));
            all.requireNone();
        }
        return playbook;
    }

    /// What is known without facts and inventory.
    public static Findings withoutNodes(Playbook playbook, PlayRunner.Options options)
            throws InterruptedException {
        var preflight = new Preflight(options, false);
        HostState host = HostState.unconnected("", options.extraVars());
        host.onlyLook();
        for (Playbook.Play play : playbook.plays()) {
            host.begin(play, options.environment());
            host.place(Map.of(), Map.of("playbook_dir", play.folder().toString()));
            preflight.findings.add(
                    new LookAhead(preflight, play, host, new Delegation(Map.of(), Map.of()))
                            .findings());
        }
        preflight.findings.forget(
                PlaybookProblem.VAULT); // only a run needs the passwords of includes
        return preflight.findings;
    }

    /// Reads the facts of nodes whose plays gather them, and nothing else there.
    ///
    /// @param others those to which tasks may only be delegated
    public static Findings on(
            Playbook playbook,
            List<? extends NodeConnection> nodes,
            List<? extends NodeConnection> others,
            PlayRunner.Options options)
            throws InterruptedException {
        var preflight = new Preflight(options, true);
        Map<String, HostState> hosts = new LinkedHashMap<>();
        Map<String, NodeConnection> reachable = new LinkedHashMap<>();
        others.forEach(node -> reachable.put(node.target().node(), node));
        for (NodeConnection node : nodes) {
            hosts.put(node.target().node(), new HostState(node, options.extraVars()));
            reachable.put(node.target().node(), node);
        }
        Inventory inventory = PlayRunner.inventory(options, hosts.keySet());
        hosts.computeIfAbsent(
                HostPattern.LOCALHOST,
                _ ->
                        new HostState(
                                new LocalNode(playbook.folder(), options.environment()),
                                options.extraVars()));
        Map<String, HostState> all = new LinkedHashMap<>(hosts);
        inventory
                .hosts()
                .keySet()
                .forEach(name ->
                        all.computeIfAbsent(
                                name, _ -> HostState.unconnected(name, options.extraVars())));
        all.values().forEach(HostState::onlyLook);
        for (int i = 0; i < playbook.plays().size(); i++) {
            Playbook.Play play = playbook.plays().get(i);
            List<HostState> named = PlayRunner.named(play, hosts, inventory);
            if (named.isEmpty()) { // it may be for a group that add_host makes
                named =
                        hosts.values().stream()
                                .filter(host -> preflight.adding.contains(host.node()))
                                .toList();
            }
            preflight.play(play, named, new Delegation(reachable, all), inventory, i == 0);
        }
        return preflight.findings;
    }

    private void play(
            Playbook.Play play,
            List<HostState> named,
            Delegation delegation,
            Inventory inventory,
            boolean first)
            throws InterruptedException {
        delegation.hosts().values().forEach(host -> host.begin(play, options.environment()));
        findings.at(Findings.Reach.SURE)
                .in(() -> PlayRunner.place(play, named, delegation.hosts(), inventory, options));
        Vault vault = Vault.current();
        List<HostState> alive = named.stream().filter(HostState::alive).toList();
        List<Fanout.Job<Findings>> jobs =
                alive.stream()
                        .map(host ->
                                new Fanout.Job<>(
                                        host.node(),
                                        () ->
                                                vault.during(() -> {
                                                    options.stop().check();
                                                    if (play.gatherFacts()
                                                            && !gather(play, host, first)) {
                                                        return new Findings();
                                                    }
                                                    return new LookAhead(
                                                                    this, play, host, delegation)
                                                            .findings();
                                                })))
                        .toList();
        for (Outcome<Findings> outcome : new Fanout(options.parallel()).run(jobs)) {
            if (outcome instanceof Outcome.Done<Findings>(_, var found)) {
                findings.add(found);
            } else if (outcome instanceof Outcome.Failed<Findings>(_, BeltException.Bug bug)) {
                throw bug; // other failures are those of a node, which the run reports
            }
        }
    }

    /// @param first whether nothing runs before, so that a login which fails now need not be tried again
    /// @return false if the node does not answer
    boolean gather(Playbook.Play play, HostState host, boolean first) throws InterruptedException {
        NodeConnection node =
                play.local() ? host.operatorsMachine(play.folder()) : host.connection();
        String name = node.target().node();
        if (!facts.containsKey(name)) {
            try {
                node.open();
                facts.put(name, Optional.of(node.facts()));
            } catch (BeltException _) {
                facts.put(name, Optional.empty());
                if (!first) {
                    node.close();
                }
            }
        }
        Optional<AnsibleFacts> known = findFacts(node);
        host.learnLogin(host.connection().target());
        known.ifPresent(read -> host.learn(read, node));
        return known.isPresent();
    }

    Optional<AnsibleFacts> findFacts(NodeConnection node) {
        return facts.getOrDefault(node.target().node(), Optional.empty());
    }

    Read read(Task task, Included included, Playbook.Play play) {
        return sources.computeIfAbsent(
                new Source(task.place(), included.name(), included.files(), task.around()),
                _ -> {
                    var mistakes = new Mistakes();
                    var loaded = new ArrayList<RoleParser.Loaded>();
                    mistakes.in(() -> loaded.add(included.read(task, play, mistakes)));
                    return new Read(loaded.isEmpty() ? null : loaded.getFirst(), mistakes.list());
                });
    }

    PlayRunner.Options options() {
        return options;
    }

    boolean hasNodes() {
        return hasNodes;
    }

    /// Notes what a task may do to later ones.
    void passed(Task task, Playbook.Play play, HostState host) {
        if (task.module() == ModuleKind.ADD_HOST) {
            adding.add(host.node());
            missVariables();
        }
        if (task.module() == ModuleKind.FETCH
                || task.inherited().delegateTo().isPresent()
                || play.hosts().namesOperator()) {
            writesHere = true;
        }
    }

    /// Notes that a task sets variables whose names are not known.
    void missVariables() {
        incomplete = true;
    }

    /// Whether a variable may have another value in the run than it seems to have.
    boolean missesVariables() {
        return incomplete;
    }

    /// Whether a task before may have made files on the operator's machine.
    boolean mayHaveWrittenHere() {
        return writesHere;
    }
}
