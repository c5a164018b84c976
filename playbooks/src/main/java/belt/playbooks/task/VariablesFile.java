package belt.playbooks.task;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.yaml.AnsibleYaml;
import belt.playbooks.yaml.Vault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Variables in YAML or JSON, for `--extra-vars`.
public final class VariablesFile {
    private VariablesFile() {}

    /// @throws BeltException.NotFound if the file cannot be read
    /// @throws BeltException.InvalidInput if it is no mapping of names to values
    public static Map<String, @Nullable Object> read(Path file) {
        try {
            return parse(file.toString(), Vault.read(file));
        } catch (IOException e) {
            throw new BeltException.NotFound(
                    PlaybookProblem.UNREADABLE,
                    "cannot read the variables " + file + ": " + FileFailure.reason(e),
                    e);
        }
    }

    /// @param name where the text is from, for messages
    public static Map<String, @Nullable Object> parse(String name, String text) {
        return Keywords.vars(AnsibleYaml.read(name, text), name);
    }
}
