package belt.operations.access.transfer;

import belt.core.BeltException;
import java.io.InputStream;

/// One open end of a copy. A folder is transferred as a tar archive of its content, a file as its bytes.
public sealed interface End extends AutoCloseable permits LocalEnd, RemoteEnd {
    /// What is at a path.
    ///
    /// @param mode the rights in octal, `644`; empty where nothing is
    /// @param size of a file, in bytes; 0 if it is empty or does not know, as those of `/proc`
    record Found(Kind kind, String mode, long size) {}

    /// Whether the path exists, and as what.
    enum Kind {
        FILE,
        FOLDER,
        NOTHING
    }

    Found look() throws InterruptedException;

    /// The content as a stream; it must be read to its end.
    InputStream read(Kind kind);

    /// Whether the stream came to its end, so that {@link #finish} knows how and returns soon.
    boolean isRead();

    /// Waits until reading is over.
    ///
    /// @throws belt.core.BeltException.OperationFailed if not all could be read
    void finish() throws InterruptedException;

    /// Writes a stream to the path; if that is a folder, into it under this name. A file gets its name only once all of it
    /// has arrived: a broken connection looks like the end of a stream, so its size is compared.
    ///
    /// @param name the source's name
    void write(Found source, String name, InputStream content) throws InterruptedException;

    /// Copies this end's content to the other one. If less arrived because reading failed, that is the reason given.
    ///
    /// @param found what is here
    /// @param name its name, for a folder at the other end
    default void copyTo(End target, Found found, String name) throws InterruptedException {
        try {
            target.write(found, name, read(found.kind()));
        } catch (BeltException.OperationFailed e) {
            if (isRead()) {
                finish();
            }
            throw e;
        }
        finish();
    }

    @Override
    void close();
}
