package belt.operations;

import java.util.function.Consumer;

/// Shows how far each node is. May be called from any thread. Closing it ends the display; what was finished stays on
/// screen.
public interface Progress extends AutoCloseable {
    /// Begins a stage with this number of nodes or services to finish, and resets the count. Outside a stage no count
    /// is shown.
    void expect(int count);

    /// What a node is doing or waiting for: `waiting for port 22 (connection refused)`.
    void state(String node, String what);

    /// A small part of what a node is doing. A log shows it only with `-v`, or when it takes long.
    default void step(String node, String what) {
        state(node, what);
    }

    /// The provider has accepted the order for a machine.
    default void ordered(String node) {}

    /// A node is finished.
    void done(String node, String what);

    /// A node failed.
    void failed(String node, String why);

    /// A line that belongs to no node.
    void note(String line);

    @Override
    void close();

    /// Shows nothing.
    Progress NONE = ofNotes(_ -> {});

    /// Shows only the notes, for work that has no display.
    static Progress ofNotes(Consumer<String> notes) {
        return new Progress() {
            @Override
            public void expect(int count) {}

            @Override
            public void state(String node, String what) {}

            @Override
            public void done(String node, String what) {}

            @Override
            public void failed(String node, String why) {}

            @Override
            public void note(String line) {
                notes.accept(line);
            }

            @Override
            public void close() {}
        };
    }
}
