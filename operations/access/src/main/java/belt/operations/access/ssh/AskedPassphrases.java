package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.core.Secret;
import belt.operations.workspace.invocation.Prompt;
import belt.provision.ssh.key.KeyPassphrases;
import java.nio.file.Path;
import java.util.function.Predicate;

/// Asks the operator for the passphrases of private keys, for each once a run.
record AskedPassphrases(Prompt prompt) implements KeyPassphrases {
    @Override
    public Secret require(Path key, Predicate<Secret> opens) throws InterruptedException {
        try {
            return prompt.secret("Passphrase for " + key + ":", opens)
                    .orElseThrow(
                            () -> KeyPassphrases.locked(key, "the one you entered is incorrect"));
        } catch (BeltException.Refused _) {
            throw KeyPassphrases.locked(
                    key, "no agent holds the key and no terminal is available to prompt for it");
        }
    }
}
