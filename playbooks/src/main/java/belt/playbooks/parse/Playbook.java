package belt.playbooks.parse;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.inventory.HostPattern;
import belt.playbooks.inventory.Inventory;
import belt.playbooks.task.Entry;
import belt.playbooks.task.Inherited;
import belt.playbooks.task.ModuleKind;
import belt.playbooks.task.Role;
import belt.playbooks.task.Task;
import belt.playbooks.yaml.AnsibleYaml;
import belt.playbooks.yaml.Mistakes;
import belt.playbooks.yaml.Vault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A playbook in Ansible's form: a list of plays, each with tasks for some hosts. The supported subset of Ansible is
/// described in docs/reference/playbook.md; everything else is an error, never ignored.
///
/// @param folder where the files that it names are searched
/// @param plays in order
public record Playbook(Path folder, List<Play> plays) {
    public Playbook {
        plays = List.copyOf(plays);
    }

    /// What holds for plays that do not say otherwise.
    ///
    /// @param become whether tasks run as root
    /// @param forceHandlers whether handlers also run on nodes that have failed
    /// @param extraVars for templates in `hosts` and other keys that are read before a node is asked
    /// @param config Ansible's settings
    public record Defaults(
            boolean become,
            boolean forceHandlers,
            Map<String, @Nullable Object> extraVars,
            AnsibleConfig config) {
        public static final Defaults NONE =
                new Defaults(false, false, Map.of(), AnsibleConfig.NONE);
    }

    /// One play.
    ///
    /// @param name as the author named it, or its hosts
    /// @param context its folder, and what its includes are read with
    /// @param hosts `all`, or a pattern of names and groups: the play runs on those of the chosen nodes that match
    /// @param gatherFacts whether each node's facts become variables
    /// @param local whether its tasks run on the operator's machine, for each node
    /// @param vars the play's variables, including those of its files
    /// @param varsFiles the others, whose names depend on the node, and those behind them
    /// @param sections `pre_tasks`, then roles and `tasks`, then `post_tasks`; notified handlers run after each
    /// @param handlers those of roles first
    /// @param forceHandlers whether they also run on nodes that have failed
    /// @param roles all roles that it names, whose variables all of its tasks see
    /// @param batches how many nodes at once, and how many of them may fail
    public record Play(
            String name,
            PlayContext context,
            HostPattern hosts,
            boolean gatherFacts,
            boolean local,
            Map<String, @Nullable Object> vars,
            List<VarsFile> varsFiles,
            List<List<Entry>> sections,
            Handlers handlers,
            boolean forceHandlers,
            List<Role> roles,
            Batches batches) {
        public Play {
            varsFiles = List.copyOf(varsFiles);
            sections = List.copyOf(sections);
            roles = List.copyOf(roles);
        }

        /// That of its file.
        public Path folder() {
            return context.folder();
        }

        /// The same with other tasks.
        Play with(List<List<Entry>> others) {
            return new Play(
                    name,
                    context,
                    hosts,
                    gatherFacts,
                    local,
                    vars,
                    varsFiles,
                    others,
                    handlers,
                    forceHandlers,
                    roles,
                    batches);
        }

        /// All tasks of the playbook's files, without those that are included while it runs.
        public List<Task> tasks() {
            return sections.stream().flatMap(List::stream).flatMap(Entry::all).toList();
        }
    }

    /// Reads and checks a file.
    ///
    /// @throws BeltException.NotFound if there is no such file
    /// @throws BeltException.InvalidInput with line and column of what is wrong or not supported
    public static Playbook read(Path file) {
        return read(file, Defaults.NONE);
    }

    /// The same with what the command line says for all plays.
    public static Playbook read(Path file, Defaults defaults) {
        var mistakes = new Mistakes();
        Playbook read = read(file, defaults, mistakes);
        mistakes.check();
        return read;
    }

    /// The same as far as it is right.
    ///
    /// @param mistakes receives what is not
    public static Playbook read(Path file, Defaults defaults, Mistakes mistakes) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            return parse(
                    file.toString(),
                    Vault.read(file),
                    folder == null ? Path.of("/") : folder,
                    defaults,
                    mistakes);
        } catch (IOException e) {
            throw new BeltException.NotFound(
                    PlaybookProblem.UNREADABLE,
                    "cannot read the playbook " + file + ": " + FileFailure.reason(e),
                    e);
        }
    }

    /// Reads and checks a text.
    ///
    /// @param name the file's name, for messages
    /// @throws belt.core.BeltException.InvalidInput with all its mistakes
    public static Playbook parse(String name, String text, Path folder) {
        var mistakes = new Mistakes();
        Playbook read = parse(name, text, folder, Defaults.NONE, mistakes);
        mistakes.check();
        return read;
    }

    private static Playbook parse(
            String name, String text, Path folder, Defaults defaults, Mistakes mistakes) {
        defaults.config().check(mistakes);
        var plays = new ArrayList<Play>();
        mistakes.in(() ->
                plays.addAll(
                        new PlaybookParser(folder, mistakes, defaults)
                                .plays(AnsibleYaml.read(name, text, mistakes))));
        return new Playbook(folder, plays);
    }

    /// The `hosts` patterns of plays that match none of the chosen nodes.
    public List<String> unmatched(Collection<String> nodes) {
        return unmatched(Inventory.of(nodes));
    }

    /// The `hosts` patterns of plays that match none of the inventory's nodes.
    public List<String> unmatched(Inventory inventory) {
        int open =
                (int)
                        plays.stream()
                                .takeWhile(play ->
                                        play.tasks().stream()
                                                .noneMatch(task ->
                                                        task.module() == ModuleKind.ADD_HOST))
                                .count();
        return plays.stream()
                .limit(open + 1L) // later ones may be for groups that add_host makes
                .filter(play -> nodes(play, inventory).isEmpty())
                .map(play -> play.hosts().text())
                .distinct()
                .toList();
    }

    /// A task as it is listed.
    ///
    /// @param play the name of its play
    /// @param tags its own and those around it
    public record Listed(String play, String task, List<String> tags) {
        public Listed {
            tags = List.copyOf(tags);
        }
    }

    /// All tasks of its files, in order.
    public List<Listed> tasks() {
        return tasks(Set.of(), Set.of());
    }

    /// The same for the tasks that are chosen.
    ///
    /// @param tags as `--tags` names them
    /// @param skipped as `--skip-tags` names them
    public List<Listed> tasks(Set<String> tags, Set<String> skipped) {
        return plays.stream()
                .flatMap(play ->
                        play.tasks().stream()
                                .filter(task -> task.inherited().isChosen(tags, skipped))
                                .map(task ->
                                        new Listed(
                                                play.name(),
                                                task.name(),
                                                task.inherited().tags().stream()
                                                        .sorted()
                                                        .toList())))
                .toList();
    }

    /// The nodes of each play, in its order.
    public List<Map.Entry<String, List<String>>> hosts(Inventory inventory) {
        return plays.stream().map(play -> Map.entry(play.name(), nodes(play, inventory))).toList();
    }

    private static List<String> nodes(Play play, Inventory inventory) {
        List<String> nodes = play.hosts().matching(inventory);
        return play.hosts().namesOperator() && !nodes.contains(HostPattern.LOCALHOST)
                ? Inherited.joined(List.of(HostPattern.LOCALHOST), nodes)
                : nodes;
    }

    /// Whether all plays are for the operator's machine alone.
    public boolean needsNoNode() {
        return plays.stream().allMatch(play -> play.hosts().namesOnlyOperator());
    }

    /// Whether there are plays for the operator's machine alone.
    public boolean isForOperator() {
        return plays.stream().anyMatch(play -> play.hosts().namesOnlyOperator());
    }

    /// The same without them.
    public Playbook withoutOperator() {
        return new Playbook(
                folder, plays.stream().filter(play -> !play.hosts().namesOnlyOperator()).toList());
    }

    /// The same without what stands before a task.
    ///
    /// @param task its name, maybe with `*`
    /// @throws BeltException.NotFound if there is none
    public Playbook startingAt(String task) {
        return new StartAt(task).in(this);
    }
}
