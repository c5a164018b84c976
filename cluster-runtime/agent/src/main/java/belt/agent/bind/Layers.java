package belt.agent.bind;

import java.io.IOException;
import java.io.InputStream;

/// The source of shipped files.
@FunctionalInterface
public interface Layers {
    /// Opens a layer of a pinned cluster image, fetching the image if necessary. The first layer is 0.
    InputStream open(String image, int layer) throws IOException, InterruptedException;
}
