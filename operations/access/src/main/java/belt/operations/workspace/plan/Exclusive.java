package belt.operations.workspace.plan;

/// Runs work under the cluster's lock. The command runner provides it to operations that need the
/// lock only for some of their work.
public interface Exclusive {
    /// For a caller that already holds the lock.
    Exclusive HELD =
            new Exclusive() {
                @Override
                public <T> T get(Section<T> work) throws InterruptedException {
                    return work.run();
                }
            };

    @FunctionalInterface
    interface Section<T> {
        T run() throws InterruptedException;
    }

    @FunctionalInterface
    interface Action {
        void run() throws InterruptedException;
    }

    <T> T get(Section<T> work) throws InterruptedException;

    default void run(Action work) throws InterruptedException {
        get(() -> {
            work.run();
            return true;
        });
    }
}
