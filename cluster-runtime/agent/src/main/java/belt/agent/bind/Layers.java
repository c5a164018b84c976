package belt.agent.bind;

import java.io.IOException;
import java.io.InputStream;

/// The source of shipped files.
@FunctionalInterface
public interface Layers {
    /// Opens the only layer of a pinned cluster image as a tar archive, fetching it if necessary.
    InputStream open(String image) throws IOException, InterruptedException;
}
