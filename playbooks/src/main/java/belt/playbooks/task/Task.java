package belt.playbooks.task;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.core.yaml.YamlNode.Mapping;
import belt.playbooks.PlaybookProblem;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One task of a play, checked, templates not yet rendered.
///
/// @param name as the author named it, or the module's name
/// @param module the module that it calls
/// @param arguments the module's arguments as written; free text is stored under `_raw`
/// @param control loops, results and notifications
/// @param inherited conditions, variables and privileges, its own and those around it
/// @param around the same without its own; tasks that it includes start with it
/// @param place its position in the file
public record Task(
        String name,
        ModuleKind module,
        Map<String, @Nullable Object> arguments,
        Control control,
        Inherited inherited,
        Inherited around,
        Place place)
        implements Entry {

    /// @param register the name under which its result is stored
    /// @param loop its items; empty to run once
    /// @param changedWhen whether its result counts as a change
    /// @param failedWhen whether its result counts as a failure; empty to leave it to the module
    /// @param until expressions that end its attempts once all hold; empty for one attempt
    /// @param timing its keys `retries`, `delay`, `async` and `poll`, which may be templates
    /// @param notifies the handlers to run at the play's end if it changes something
    /// @param listen for a handler: other names by which it is notified
    public record Control(
            Optional<String> register,
            Optional<Loop> loop,
            List<String> changedWhen,
            List<String> failedWhen,
            List<String> until,
            Mapping timing,
            List<String> notifies,
            List<String> listen) {
        public Control {
            notifies = List.copyOf(notifies);
            listen = List.copyOf(listen);
            changedWhen = List.copyOf(changedWhen);
            failedWhen = List.copyOf(failedWhen);
        }

        /// How often it is tried; empty for once. Without a condition Ansible ignores `retries` and `delay`.
        public Optional<Retry> retry() {
            if (until.isEmpty()) {
                return Optional.empty();
            }
            // a written number is that of the attempts after the first, the default one that of all
            return Optional.of(new Retry(until, number("retries", 2) + 1, number("delay", 5)));
        }

        /// Empty for the usual time. With `poll: 0` a command continues in the background. Otherwise belt waits, however
        /// often Ansible would ask.
        public Optional<Async> async() {
            int seconds = number("async", 0);
            return seconds == 0
                    ? Optional.empty()
                    : Optional.of(new Async(Duration.ofSeconds(seconds), number("poll", 15) == 0));
        }

        private int number(String key, int otherwise) {
            return Keywords.isTemplate(timing.get(key))
                    ? otherwise
                    : Keywords.number(timing, key, otherwise);
        }
    }

    /// @param limit how long its command may take
    /// @param detached whether the command continues in the background
    public record Async(Duration limit, boolean detached) {}

    /// @param items a list, or an expression that gives one
    /// @param lookup what makes items of them: `dict` for `with_dict`; empty for `loop`, which takes them as they are
    /// @param variable the item's name
    /// @param index the name of its position; empty for none
    /// @param label what is shown of it, as a template; empty for the item itself
    public record Loop(
            Object items,
            String lookup,
            String variable,
            Optional<String> index,
            Optional<String> label) {
        /// What the result of one item has beside that of the module.
        ///
        /// @param item the variables of its run
        public Map<String, @Nullable Object> registered(Map<String, @Nullable Object> item) {
            Map<String, @Nullable Object> more = new LinkedHashMap<>(item);
            more.put("ansible_loop_var", variable);
            index.ifPresent(name -> more.put("ansible_index_var", name));
            return more;
        }
    }

    /// @param until expressions, all of which must hold
    /// @param attempts how often it is tried
    /// @param delaySeconds between two attempts
    public record Retry(List<String> until, int attempts, int delaySeconds) {}

    /// The same with other values for keys that are templates.
    public Task with(Inherited keys, Mapping timing) {
        var timed =
                new Control(
                        control.register(),
                        control.loop(),
                        control.changedWhen(),
                        control.failedWhen(),
                        control.until(),
                        timing,
                        control.notifies(),
                        control.listen());
        return new Task(name, module, arguments, timed, keys, around, place);
    }

    public boolean detached() {
        return control.async().filter(Async::detached).isPresent();
    }

    /// Whether a notification names this handler, alone or as `role : name`.
    ///
    /// @param own its name, rendered
    public boolean isNamed(String notified, String own) {
        return own.equals(notified)
                || inherited
                        .role()
                        .filter(role -> notified.equals(role.name() + " : " + own))
                        .isPresent();
    }

    /// The refusal of a module that changes the system, for another account than root.
    public BeltException needsRoot(String user) {
        return place().wrong(
                        PlaybookProblem.NOT_SUPPORTED,
                        module().word()
                                + " as "
                                + user
                                + " is not supported by belt: it changes the system, run it as root");
    }
}
