package belt.model.image;

import java.time.Instant;

/// A file, directory or symbolic link of a build context.
///
/// @param path relative to the context
/// @param mode the permission bits
/// @param content a file's SHA-256 in hexadecimal, or a link's target
public record ContextEntry(
        Kind kind, String path, int mode, Instant modified, long sizeBytes, String content) {
    public enum Kind {
        FILE,
        DIRECTORY,
        LINK
    }
}
