package belt.cluster;

import java.util.List;
import java.util.Set;

/// Something that happens to a project in a generated sequence. A step consists of one or more actions.
sealed interface SequenceAction {
    /// @param title what the step does besides running its commands
    record Step(String title, List<SequenceAction> actions) {}

    /// Writes a file of the project, or deletes it if the text is empty.
    ///
    /// @param readers the services that mount the file
    record Edit(String path, String text, Set<String> readers) implements SequenceAction {
        /// Whether the file is in version control, and therefore in both checkouts.
        boolean isTracked() {
            return !path.contains("uploads/") && !path.startsWith("data/");
        }

        String pathInContainer() {
            return (path.startsWith("secrets/") ? "/run/" : "/mnt/") + path;
        }
    }

    /// @param arguments the words after `belt compose`
    /// @param reference the words after `docker compose`, which differ only for a subcommand that Compose lacks
    /// @param deployed the services that the command brings up to date
    record Command(List<String> arguments, List<String> reference, Set<String> deployed)
            implements SequenceAction {
        String subcommand() {
            return arguments.get(arguments.getFirst().equals("--profile") ? 2 : 0);
        }

        boolean deletesVolumes() {
            return arguments.contains("-v");
        }
    }

    /// Points a tag in the registry to a new image.
    record Publish(String tag, int version) implements SequenceAction {}

    /// Sends a signal to the main process of a service's first container, if it is running.
    record Crash(String service, String signal) implements SequenceAction {}

    record RenameDirectory(String name) implements SequenceAction {}

    /// Continues in the project's other checkout.
    ///
    /// @param services those with a writable bind mount
    record SwitchCheckout(Set<String> services) implements SequenceAction {}

    /// Records that an edit has given these services other volumes.
    record SwitchData(Set<String> services) implements SequenceAction {}

    /// Affects whole machines. All sequences have these events in the same order, and wait for each other there.
    enum MachineEvent implements SequenceAction {
        REBOOT,
        PRUNE
    }
}
