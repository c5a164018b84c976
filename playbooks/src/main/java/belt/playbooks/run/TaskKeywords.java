package belt.playbooks.run;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlNode.Scalar;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.task.Keywords;
import belt.playbooks.task.Task;
import java.util.ArrayList;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Renders the keywords of a task that are templates, such as `ignore_errors: "{{ ansible_check_mode }}"`.
final class TaskKeywords {
    private TaskKeywords() {}

    /// @throws JinjaException if one cannot be rendered
    /// @throws BeltException.InvalidInput if one gives what its keyword does not take
    static Task require(Task task, HostState host, Map<String, @Nullable Object> item) {
        return rendered(task, host, item, true);
    }

    /// Leaves those as they are that cannot be rendered: a task that is skipped does not need them.
    static Task known(Task task, HostState host, Map<String, @Nullable Object> item) {
        return rendered(task, host, item, false);
    }

    private static Task rendered(
            Task written, HostState host, Map<String, @Nullable Object> item, boolean all) {
        var templates = new ArrayList<>(written.inherited().templates().values());
        written.control().timing().pairs().stream()
                .filter(pair -> Keywords.isTemplate(pair.value()))
                .forEach(templates::add);
        Task task = written;
        for (YamlNode.Pair pair : templates) {
            try {
                task =
                        with(
                                task,
                                pair,
                                host.fill(
                                        Keywords.text(pair.value(), pair.name()),
                                        host.scope(written, item)));
            } catch (JinjaException | BeltException.InvalidInput e) {
                if (all) {
                    throw e;
                }
            }
        }
        return task;
    }

    private static Task with(Task task, YamlNode.Pair template, @Nullable Object value) {
        String key = template.name();
        var pairs = new ArrayList<YamlNode.Pair>();
        if (!HostState.OMIT.equals(value)) {
            pairs.add(
                    new YamlNode.Pair(
                            template.key(), Keywords.given((Scalar) template.value(), value)));
        }
        Mapping timing = task.control().timing();
        var given = new Mapping(task.place(), "", pairs);
        if (timing.get(key) == null) {
            return task.with(task.inherited().rendered(key, given), timing);
        }
        Keywords.number(given, key, 0);
        timing.pairs().stream().filter(pair -> !pair.name().equals(key)).forEach(pairs::add);
        return task.with(task.inherited(), new Mapping(task.place(), "", pairs));
    }
}
