package belt.model.state;

import belt.model.deploy.TimeLimit;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/// What a client submits to open a {@link ProjectPreview}.
///
/// @param id 8 to 25 lowercase letters and digits, chosen at random by the client, so that it can repeat the request
/// @param stack the preview's name; see {@link #isName}
/// @param source the project that it is a preview of. It need not exist unless `data` or `release` is set
/// @param closed whether it is cut off from everything else. Only then does it get the source's stored secrets
/// @param data whether its volumes are filled from the latest snapshots of the source's
/// @param release whether the leader starts the source's current release in it, which needs `closed`
/// @param limit for each wait of that start
public record PreviewRequest(
        String id,
        String stack,
        String source,
        boolean closed,
        boolean data,
        boolean release,
        Duration lifetime,
        TimeLimit limit) {
    public static final int MAX_NAME = 40;

    private static final Pattern NAME = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");

    /// Without an underscore in it, the name of no other project's object can be mistaken for one of the preview's.
    public static boolean isName(String stack) {
        return stack.length() <= MAX_NAME && NAME.matcher(stack).matches();
    }

    /// Why no cluster accepts it.
    public Optional<String> findFault() {
        if (!id.matches("[a-z0-9]{8,25}")) {
            return Optional.of("invalid preview ID '" + id + "'");
        }
        if (!isName(stack)) {
            return Optional.of(
                    "the name of a preview has up to %d lowercase letters, digits and single hyphens, not '%s'"
                            .formatted(MAX_NAME, stack));
        }
        if (!source.matches("[\\w.-]{1,63}") || source.equalsIgnoreCase(stack)) {
            return Optional.of("'%s' cannot be the source of preview %s".formatted(source, stack));
        }
        if (release && !closed) {
            return Optional.of("only a closed preview can run the current release of " + source);
        }
        return ProjectPreview.findFault(lifetime);
    }
}
