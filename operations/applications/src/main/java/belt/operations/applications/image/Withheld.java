package belt.operations.applications.image;

import java.nio.file.Path;
import java.util.Optional;

/// Why a local file is kept out of images.
public enum Withheld {
    BUILD_SECRET("a build secret"),
    SECRET("the file of a secret"),
    VARIABLES("a file of variables that Git does not track"),
    OTHER_ENVIRONMENT("another environment's variable file"),
    DUMP("a dump");

    /// Classifies the files of a project.
    @FunctionalInterface
    public interface Files {
        /// Classifies a path that has no links in its parents.
        Optional<Withheld> find(Path path);
    }

    private final String noun;

    Withheld(String noun) {
        this.noun = noun;
    }

    @Override
    public String toString() {
        return noun;
    }
}
