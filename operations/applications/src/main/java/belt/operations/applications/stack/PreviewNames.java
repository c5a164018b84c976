package belt.operations.applications.stack;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.model.state.PreviewRequest;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.Locale;

/// The names of previews and rehearsals, which are also parts of host names.
public final class PreviewNames {
    private static final int HASH_DIGITS = 6;

    private PreviewNames() {}

    /// `shop-fix-cart` for `Fix/Cart`. The same arguments always give the same name.
    ///
    /// @throws BeltException.InvalidInput if the name has no letter or digit
    public static String ofPreview(String project, String name) {
        if (slug(name).isEmpty()) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            "the name of a preview needs an ASCII letter or a digit, but is '"
                                    + name
                                    + "'")
                    .withRemedy("belt compose up --preview=NAME");
        }
        String whole = slug(project + "-" + name);
        return whole.length() <= PreviewRequest.MAX_NAME
                ? whole
                : withSuffix(whole, Sha256.ofText(whole).substring(0, HASH_DIGITS));
    }

    /// @param id the random ID of its request
    public static String ofRehearsal(String project, String id) {
        return withSuffix(slug(project), "rehearsal-" + id.substring(0, HASH_DIGITS));
    }

    /// What precedes the host names of the files; empty for a rehearsal, which has no routes. With two labels, no wildcard route of the source matches.
    public static String hostPrefix(PreviewRequest preview) {
        return preview.release() ? "" : preview.stack() + ".preview.";
    }

    private static String withSuffix(String start, String suffix) {
        int room = PreviewRequest.MAX_NAME - suffix.length() - 1;
        return slug(start.substring(0, Math.min(start.length(), room)) + "-" + suffix);
    }

    private static String slug(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }
}
