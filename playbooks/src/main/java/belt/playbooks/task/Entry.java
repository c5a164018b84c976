package belt.playbooks.task;

import java.util.List;
import java.util.stream.Stream;

/// An element of a list of tasks.
public sealed interface Entry permits Task, Entry.Block {
    /// Tasks that fail together.
    ///
    /// @param tasks run until one fails
    /// @param rescue run on the nodes where one failed, which then have not failed
    /// @param always run on all nodes after that
    record Block(List<Entry> tasks, List<Entry> rescue, List<Entry> always) implements Entry {
        public Block {
            tasks = List.copyOf(tasks);
            rescue = List.copyOf(rescue);
            always = List.copyOf(always);
        }
    }

    /// All tasks in it, in the order of the file.
    default Stream<Task> all() {
        return switch (this) {
            case Task task -> Stream.of(task);
            case Block block ->
                    Stream.of(block.tasks(), block.rescue(), block.always())
                            .flatMap(List::stream)
                            .flatMap(Entry::all);
        };
    }
}
