package belt.client.link;

import java.io.IOException;
import java.io.OutputStream;

/// The body of a request, written while it is sent.
@FunctionalInterface
public interface Upload {
    Upload NOTHING = _ -> {};

    /// If it throws, the request stays incomplete and has no effect.
    void writeTo(OutputStream out) throws IOException;
}
