package belt.operations.applications.stack;

import belt.model.preview.Blank;
import belt.model.state.StackReleases;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// What distinguishes a renamed project or service from an additional one, and a missing value from an intended change.
///
/// @param inactive the names of the services whose profiles are not enabled
/// @param blanks see {@link belt.model.preview.Background#blanks}
/// @param fromEnvFiles the names of the services that have an `env_file`
public record ProjectContext(
        StackReleases.Origin origin,
        Set<String> inactive,
        List<Blank> blanks,
        List<String> fromEnvFiles,
        GitCheckout checkout) {
    public static final ProjectContext NONE =
            new ProjectContext(
                    StackReleases.Origin.UNKNOWN,
                    Set.of(),
                    List.of(),
                    List.of(),
                    new GitCheckout(null, Path.of("")));
}
