package belt.agent.bind;

import java.util.Map;
import java.util.NavigableMap;

/// One entry of a shipped tree.
///
/// @param content {@link #DIRECTORY}, {@link #LINK} followed by the link's target, or the digest of a file
public record TreeEntry(String path, String content, int mode, int uid, int gid) {
    static final String DIRECTORY = "directory";
    static final String LINK = "link:";

    /// Marks a file that was copied to a checkout, which has not shipped it yet.
    static final int UNKNOWN_MODE = -1;

    /// A view of the entries inside a directory.
    static Map<String, TreeEntry> below(String path, NavigableMap<String, TreeEntry> entries) {
        return entries.subMap(path + '/', path + (char) ('/' + 1));
    }

    boolean isDirectory() {
        return content.equals(DIRECTORY);
    }

    boolean isLink() {
        return content.startsWith(LINK);
    }
}
