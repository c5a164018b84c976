package belt.agent.bind;

/// One entry of a shipped tree.
///
/// @param content {@link #DIRECTORY}, {@link #LINK} followed by the link's target, or the digest of a file
public record TreeEntry(String path, String content, int mode, int uid, int gid) {
    static final String DIRECTORY = "directory";
    static final String LINK = "link:";

    boolean isDirectory() {
        return content.equals(DIRECTORY);
    }

    boolean isLink() {
        return content.startsWith(LINK);
    }
}
