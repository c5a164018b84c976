package belt.core.tar;

import java.time.Instant;

/// The header of one entry of a tar archive. It is stored in images, so components are only added at the end.
///
/// @param name the path as stored, without a directory's trailing slash
/// @param mode the permission bits
/// @param modified the modification time, in whole seconds
/// @param linkTarget the target of a link; otherwise empty
public record TarEntry(
        String name,
        Type type,
        int mode,
        long sizeBytes,
        Instant modified,
        String linkTarget,
        int uid,
        int gid) {
    /// An entry that belongs to root.
    public TarEntry(
            String name, Type type, int mode, long sizeBytes, Instant modified, String linkTarget) {
        this(name, type, mode, sizeBytes, modified, linkTarget, 0, 0);
    }

    public enum Type {
        FILE,
        DIRECTORY,
        SYMBOLIC_LINK,
        /// A hard link, device, FIFO or sparse file.
        OTHER
    }

    public TarEntry withName(String other) {
        return new TarEntry(other, type, mode, sizeBytes, modified, linkTarget, uid, gid);
    }

    public boolean isHardLink() {
        return type == Type.OTHER && !linkTarget.isEmpty();
    }

    public boolean isFile() {
        return type == Type.FILE;
    }

    /// The name without a leading `./`.
    public String path() {
        return name.startsWith("./") ? name.substring(2) : name;
    }
}
