package belt.playbooks.parse;

import belt.core.Nearest;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.task.Task;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// The handlers of a play.
///
/// @param lists those of each role and of the play itself, in the order in which they run
public record Handlers(List<List<Task>> lists) {
    public Handlers {
        lists = List.copyOf(lists);
    }

    public List<Task> all() {
        return lists.stream().flatMap(List::stream).toList();
    }

    /// The same with those of an included role.
    public Handlers with(List<List<Task>> more) {
        var all = new ArrayList<>(lists);
        more.stream().filter(list -> !lists.contains(list)).forEach(all::add);
        return new Handlers(all);
    }

    /// Those that a notification means: all that listen to it, and one with that name. The last list that has one
    /// counts, and in it the first one.
    ///
    /// @param from the task that notifies, for the message
    /// @param names gives the name of a handler, rendered
    /// @throws belt.core.BeltException.InvalidInput if there is none
    public Set<Task> require(String name, Task from, Function<Task, String> names) {
        var meant = new LinkedHashSet<Task>();
        lists.reversed().stream()
                .flatMap(list ->
                        list.stream()
                                .filter(each -> each.isNamed(name, names.apply(each)))
                                .limit(1))
                .findFirst()
                .ifPresent(meant::add);
        all().stream().filter(each -> each.control().listen().contains(name)).forEach(meant::add);
        if (meant.isEmpty()) {
            String hint = Nearest.hint(name, all().stream().map(Task::name).toList());
            throw from.place()
                    .wrong(
                            PlaybookProblem.FORM,
                            "the play has no handler '"
                                    + name
                                    + "'"
                                    + (hint.isEmpty() ? "" : "; " + hint));
        }
        return meant;
    }
}
