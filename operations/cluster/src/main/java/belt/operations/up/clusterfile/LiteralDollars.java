package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.operations.workspace.file.FileProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Protects the files that belt 0.4.0 accepted, in which `$` was an ordinary character.
final class LiteralDollars {
    private static final Pattern INTERPOLATED = Pattern.compile("\\$[${A-Za-z_]");

    /// The reader accepts any text for these, but none with a `$` could work.
    private static final Pattern NEVER_LITERAL =
            Pattern.compile(
                    "\\.(provider|machines\\.(provider|size|region|image)|services\\.[^.]+\\.image)");

    private static final int MAX_LISTED = 10;

    private final List<YamlNode> ambiguous = new ArrayList<>();
    private boolean usesVariables;

    LiteralDollars(YamlNode root) {
        YamlTrees.map(
                root,
                "",
                (path, scalar) -> {
                    if (INTERPOLATED.matcher(scalar.text()).find()
                            && !SecretReference.is(path, scalar)) {
                        ambiguous.add(scalar);
                        usesVariables |= NEVER_LITERAL.matcher(path).matches();
                    }
                    return scalar;
                });
    }

    /// Whether interpolation would change a value.
    boolean arePresent() {
        return !ambiguous.isEmpty();
    }

    /// Whether the file cannot have worked without interpolation.
    boolean areVariables() {
        return usesVariables;
    }

    BeltException refusal() {
        List<String> others =
                ambiguous.stream().skip(1).limit(MAX_LISTED).map(YamlNode::where).toList();
        return ambiguous
                .getFirst()
                .bad(
                        FileProblem.AMBIGUOUS_DOLLAR,
                        "this value has a $, which belt 0.4.0 took literally, but which now starts a variable")
                .withDetail(
                        "add the line 'variables: {}' to the file, and write $$ for each $ that is literal"
                                + (others.isEmpty()
                                        ? ""
                                        : "\nother such values: " + String.join(", ", others)));
    }
}
