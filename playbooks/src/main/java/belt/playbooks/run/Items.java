package belt.playbooks.run;

import belt.playbooks.PlaybookProblem;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.jinja.JinjaTemplate;
import belt.playbooks.jinja.Scope;
import belt.playbooks.task.Conditions;
import belt.playbooks.task.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The items of a task's loop on one node.
record Items(Task task, HostState host) {
    /// The variables of each run: the item and maybe its position. One run without any if the task has no loop.
    ///
    /// @throws belt.core.BeltException.InvalidInput if the loop's expression gives no list
    List<Map<String, @Nullable Object>> all() {
        if (task.control().loop().isEmpty()) {
            return List.of(Map.of());
        }
        Task.Loop loop = task.control().loop().get();
        var runs = new ArrayList<Map<String, @Nullable Object>>();
        List<?> items = items(loop);
        if (items == null) {
            return List.of(Map.of());
        }
        for (Object item : items) {
            Map<String, @Nullable Object> run = new LinkedHashMap<>();
            run.put(loop.variable(), item);
            loop.index().ifPresent(name -> run.put(name, (long) runs.size()));
            runs.add(run);
        }
        return runs;
    }

    /// Null if they are undefined and not needed, because the task's condition does not hold.
    private @Nullable List<?> items(Task.Loop loop) {
        Scope scope = host.scope(task, Map.of());
        Object filled;
        try {
            filled =
                    loop.lookup().equals("first_found")
                            ? known(loop.items(), scope)
                            : host.fill(loop.items(), scope);
            if (!loop.lookup().isEmpty()) {
                return host.lookups(task).find(loop.lookup(), terms(filled), Map.of(), scope);
            }
        } catch (JinjaException e) {
            if (e.problem() == PlaybookProblem.UNDEFINED && isLeftOut()) {
                return null;
            }
            throw task.place().wrong(e.problem(), host.node() + ": loop: " + e.getMessage());
        }
        if (filled instanceof List<?> list) {
            return list;
        }
        throw task.place().wrong(PlaybookProblem.FORM, host.node() + ": loop is not a list");
    }

    private static List<@Nullable Object> terms(@Nullable Object given) {
        var terms = new ArrayList<@Nullable Object>();
        if (given instanceof List<?> list) {
            terms.addAll(list);
        } else {
            terms.add(given);
        }
        return terms;
    }

    /// Of the names of files, those whose variables are defined.
    private @Nullable Object known(Object written, Scope scope) {
        if (!(written instanceof List<?> names)) {
            return host.fill(written, scope);
        }
        var known = new ArrayList<@Nullable Object>();
        for (Object name : names) {
            try {
                known.add(host.fill(name, scope));
            } catch (JinjaException e) {
                if (e.problem() != PlaybookProblem.UNDEFINED) {
                    throw e;
                }
            }
        }
        return known;
    }

    private boolean isLeftOut() {
        Scope scope = host.scope(task, Map.of());
        try {
            return task.inherited().when().stream()
                    .anyMatch(condition -> !Conditions.holds(condition, scope));
        } catch (JinjaException _) {
            return false;
        }
    }

    /// What is shown of an item.
    String label(Map<String, @Nullable Object> item) {
        Task.Loop loop = task.control().loop().orElseThrow();
        if (loop.label().isPresent()) {
            try {
                return JinjaTemplate.text(host.fill(loop.label().get(), host.scope(task, item)));
            } catch (JinjaException e) {
                return "label: " + e.getMessage();
            }
        }
        return JinjaTemplate.text(item.get(loop.variable()));
    }
}
