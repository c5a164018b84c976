package belt.playbooks.module;

import belt.core.Secret;
import belt.playbooks.task.Inherited;
import belt.provision.step.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a task has to do on one node.
public sealed interface ModulePlan {
    /// Nothing has to be done.
    ModulePlan NOTHING = new Steps(List.of());

    /// Steps that change the node; none if it is already in the desired state.
    ///
    /// @param diff how files change, for `--diff`
    public record Steps(List<Step> steps, List<String> diff) implements ModulePlan {
        public Steps {
            steps = List.copyOf(steps);
            diff = List.copyOf(diff);
        }

        public Steps(List<Step> steps) {
            this(steps, List.of());
        }

        public Steps with(List<String> lines) {
            return new Steps(steps, lines);
        }

        /// These steps after the given ones.
        public Steps after(List<Step> first) {
            return new Steps(Inherited.joined(first, steps), diff);
        }

        /// These steps before the given ones.
        public Steps before(List<Step> then) {
            return new Steps(Inherited.joined(steps, then), diff);
        }
    }

    /// The task is skipped, where Ansible counts it so and not as done.
    record Skip(String why) implements ModulePlan {}

    /// Steps that do not count as a change, before others.
    record Prepared(List<Step> first, Steps then) implements ModulePlan {}

    /// Steps, then a script as root that has a secret in it.
    record WithSecret(Steps first, String summary, Secret script) implements ModulePlan {}

    /// Values for `register`; nothing is changed.
    ///
    /// @param lines to show
    record Values(Map<String, @Nullable Object> values, List<String> lines) implements ModulePlan {}

    /// Variables that the node's later tasks see.
    record Facts(Map<String, @Nullable Object> facts) implements ModulePlan {}

    /// The task fails, as its author wants it.
    record Failure(String message) implements ModulePlan {}

    /// A wait for a condition, which changes nothing.
    ///
    /// @param delay before the first look
    record Wait(Duration delay, Step.WaitFor step) implements ModulePlan {}

    /// The same for a condition that only belt can judge.
    record Poll(String summary, Duration delay, Duration limit, Look look) implements ModulePlan {}

    /// One look at a node.
    @FunctionalInterface
    interface Look {
        boolean holds() throws InterruptedException;
    }

    /// A wait of this length.
    record Pause(Duration time) implements ModulePlan {}

    /// A command of the playbook's author; whether it changes anything is unknown.
    ///
    /// @param summary one line for the operator
    /// @param input a file on the operator's machine that it reads; empty for none
    record Command(String summary, String script, Optional<Path> input) implements ModulePlan {}

    /// A script of belt, run as the task's account, that compares and changes. It prints `changed=yes` or `changed=no`,
    /// and other values for `register` in the same form.
    ///
    /// @param input as for a command
    record Work(String summary, String script, Optional<Path> input) implements ModulePlan {}

    /// A copy of a file from the node to this machine.
    ///
    /// @param source on the node
    /// @param checksum SHA-1 of the file, in hex
    record Fetch(String source, Path to, String checksum) implements ModulePlan {
        public String summary() {
            return "fetch " + source + " to " + to;
        }
    }

    /// A wait until the node runs commands.
    ///
    /// @param delay before the first try
    record Connection(Duration limit, Duration delay) implements ModulePlan {}

    /// A look at a command in the background.
    ///
    /// @param cleanup whether to remove what is known about it instead
    record Job(BackgroundJob job, boolean cleanup) implements ModulePlan {}

    /// A request whose answer the module `uri` judges.
    record Request(String summary, String script) implements ModulePlan {}

    /// A restart of the node.
    ///
    /// @param limit until it answers again
    /// @param delay after that, before the test
    /// @param test a command that must succeed then
    /// @param notice before the restart
    record Reboot(Duration notice, Duration limit, Duration delay, String test)
            implements ModulePlan {}
}
