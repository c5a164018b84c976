package belt.operations.data.volume;

import java.util.List;
import java.util.function.Consumer;

/// Connects rsync on a move's target to rsync on its source, which offers a fixed list of directories.
interface RsyncLink extends AutoCloseable {
    /// Runs rsync once.
    ///
    /// @param request the arguments of `receive.sh` from INDEX on
    /// @param output receives the lines that both sides print, from several threads
    /// @return the exit code
    int run(List<String> request, Consumer<String> output) throws InterruptedException;

    @Override
    default void close() {}
}
