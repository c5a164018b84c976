package belt.playbooks.parse;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlNode.Scalar;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.jinja.Scope;
import belt.playbooks.task.Conditions;
import belt.playbooks.task.Inherited;
import belt.playbooks.task.Keywords;
import belt.playbooks.task.ModuleKind;
import belt.playbooks.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Tasks with a module that belt lacks, under a condition about the node's system, as roles for several systems have
/// them. Such a task is read as one that fails, so the playbook runs on the nodes that it is not meant for.
public final class OtherSystems {
    private static final Pattern SYSTEM =
            Pattern.compile(
                    "ansible_(facts(\\.|\\[['\"]))?(os_family|distribution|system|pkg_mgr|service_mgr|selinux)");
    private static final String REFUSAL = "refusal";

    private OtherSystems() {}

    /// Empty unless it is such a task. Only modules that Ansible is known to have count: a typing error stays one.
    static Optional<Task> find(Mapping task, Inherited around) {
        Optional<YamlNode.Pair> module =
                task.pairs().stream().filter(pair -> OtherModules.isKnown(pair.name())).findFirst();
        if (module.isEmpty()
                || !(module.get().key() instanceof Scalar key)
                || around.inside(task).when().stream().noneMatch(SYSTEM.asPredicate())) {
            return Optional.empty();
        }
        String why =
                key.text()
                        + " is not supported by belt"
                        + OtherModules.instead(key.text()).map(advice -> ": " + advice).orElse("");
        var pairs = new ArrayList<>(task.pairs());
        pairs.removeIf(pair -> pair.equals(module.get()) || pair.name().equals("args"));
        pairs.add(
                new YamlNode.Pair(key.quoted("fail"), new Mapping(key.place(), "fail", List.of())));
        Task read = TaskParser.parse(new Mapping(task.place(), task.key(), pairs), around);
        return Optional.of(
                new Task(
                        Keywords.name(task, key.text()),
                        ModuleKind.FAIL,
                        Map.of("msg", why, REFUSAL, why),
                        read.control(),
                        read.inherited(),
                        around,
                        task.place()));
    }

    /// Whether one of the task's conditions is about the node's system.
    public static boolean isForSome(Task task) {
        return task.inherited().when().stream().anyMatch(SYSTEM.asPredicate());
    }

    /// Why belt cannot run a task, with its place; empty for ordinary ones.
    public static Optional<String> refusal(Task task) {
        return Optional.ofNullable(
                        task.module() == ModuleKind.FAIL ? task.arguments().get(REFUSAL) : null)
                .map(why -> task.place() + ": " + why);
    }

    /// The same as a failure.
    public static Optional<BeltException> findRefusal(Task task) {
        return refusal(task)
                .map(why -> new BeltException.InvalidInput(PlaybookProblem.NOT_SUPPORTED, why));
    }

    /// Before the first task of a play.
    ///
    /// @throws BeltException.InvalidInput unless a condition leaves the task out on this node
    public static void requireLeftOut(Task task, String node, Scope scope) {
        if (task.inherited().when().stream().allMatch(condition -> mayHold(condition, scope))) {
            throw task.place()
                    .wrong(
                            PlaybookProblem.NOT_SUPPORTED,
                            node + ": " + task.arguments().get(REFUSAL));
        }
    }

    private static boolean mayHold(String condition, Scope scope) {
        try {
            return Conditions.holds(condition, scope);
        } catch (JinjaException _) {
            return true; // it needs the result of a task
        }
    }
}
