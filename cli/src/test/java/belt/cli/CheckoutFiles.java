package belt.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Lists the files of the checkout, without hidden files and build output. It does not enter those
/// directories, because `.belt` belongs to root after the quickstart and `target` changes during a build.
public final class CheckoutFiles {
    private CheckoutFiles() {}

    public static List<Path> list(Path path) throws IOException {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return List.of(path);
        }
        var files = new ArrayList<Path>();
        try (var children = Files.list(path)) {
            for (Path child : children.sorted().toList()) {
                if (!path.relativize(child).toString().matches("\\..*|target")) {
                    files.addAll(list(child));
                }
            }
        }
        return files;
    }
}
