package belt.operations.data.backup;

import belt.core.BeltException;
import belt.core.Secret;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.workspace.credential.SecretSource;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.state.StateProblem;
import java.util.Optional;
import java.util.function.Predicate;

/// The passphrase of a backup: from where `BELT_BACKUP_PASSPHRASE` says, else typed on the terminal.
public final class BackupPassphrase {
    private static final String VARIABLE = "BELT_BACKUP_PASSPHRASE";
    private static final int MIN_LENGTH = 8;

    private final Environment environment;
    private final Prompt prompt;

    public BackupPassphrase(Environment environment, Prompt prompt) {
        this.environment = environment;
        this.prompt = prompt;
    }

    /// For a new backup; typed twice.
    Secret choose() throws InterruptedException {
        Secret chosen =
                find(
                        "Passphrase for the backup, at least " + MIN_LENGTH + " characters:",
                        BackupPassphrase::longEnough);
        if (environment.variable(VARIABLE).isEmpty()) {
            find("Repeat the passphrase:", chosen::equals);
        }
        return chosen;
    }

    /// The one of an existing backup.
    Secret of(BackupFile backup) throws InterruptedException {
        return find("Backup passphrase:", backup::opensWith);
    }

    /// The one of an existing backup; empty if the operator would have to type it.
    Optional<Secret> known(BackupFile backup) throws InterruptedException {
        return environment.variable(VARIABLE).isPresent()
                ? Optional.of(of(backup))
                : Optional.empty();
    }

    private Secret find(String question, Predicate<Secret> right) throws InterruptedException {
        Optional<String> source = environment.variable(VARIABLE);
        if (source.isPresent()) {
            Secret given = SecretSource.parse(VARIABLE, source.get()).fetch(environment, VARIABLE);
            if (!right.test(given)) {
                String named = "the passphrase from " + VARIABLE + " is ";
                throw longEnough(given)
                        ? refused(named + "incorrect")
                                .withRemedy(
                                        "provide the passphrase that was used to create the backup")
                        : refused(named + "too short")
                                .withRemedy(
                                        "provide a passphrase of at least "
                                                + MIN_LENGTH
                                                + " characters");
            }
            return given;
        }
        try {
            return prompt.secret(question, right)
                    .orElseThrow(() -> refused("no valid passphrase was entered"));
        } catch (BeltException.Refused e) {
            throw e.code() == BackupProblem.PASSPHRASE
                    ? e
                    : refused(
                            "the backup needs a passphrase: no terminal is available to prompt for it, and "
                                    + VARIABLE
                                    + " is not set");
        }
    }

    private static boolean longEnough(Secret passphrase) {
        return passphrase.reveal().length() >= MIN_LENGTH;
    }

    private static BeltException refused(String why) {
        return new BeltException.Refused(BackupProblem.PASSPHRASE, why);
    }

    /// The operators' folder in a backup.
    ///
    /// @throws BeltException.NotFound if it has none
    public MirroredFolder folderIn(BackupFile backup) throws InterruptedException {
        return backup.folder(of(backup))
                .map(MirroredFolder::unpack)
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                StateProblem.NO_MIRROR,
                                "the backup of "
                                        + backup.summary().made()
                                        + " does not contain the cluster directory"));
    }
}
