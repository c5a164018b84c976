package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.core.Secret;
import belt.operations.workspace.credential.SecretSource;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Prompt;
import belt.provision.ssh.SudoPasswords;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The password for sudo on the operator's machines: from where `BELT_SUDO_PASSWORD` says, else typed on the terminal, once
/// a run for each account.
final class OperatorSudoPasswords implements SudoPasswords {
    private static final String VARIABLE = "BELT_SUDO_PASSWORD";

    private final Environment environment;
    private final Prompt prompt;

    /// Held while the password is fetched: a command may take its time, or ask something.
    private final ReentrantLock fetching = new ReentrantLock();

    private @Nullable Secret fetched;
    private @Nullable BeltException failure;

    OperatorSudoPasswords(Environment environment, Prompt prompt) {
        this.environment = environment;
        this.prompt = prompt;
    }

    @Override
    public Optional<Secret> find(SshTarget target, Predicate<Secret> right)
            throws InterruptedException {
        Optional<String> source = environment.variable(VARIABLE);
        if (source.isPresent()) {
            return Optional.of(fetch(source.get()));
        }
        String question = "sudo password for " + target.user() + ":";
        try {
            return Optional.of(
                    prompt.secret(question, right)
                            .orElseThrow(
                                    () -> unknown(target, "the one you entered is incorrect")));
        } catch (BeltException.Refused e) {
            throw e.code() == SshProblem.SUDO_PASSWORD
                    ? e
                    : unknown(target, "no terminal is available to prompt for it; set " + VARIABLE);
        }
    }

    /// Has a password only where the variable names its place.
    SudoPasswords withoutAsking() {
        return environment.variable(VARIABLE).isPresent() ? this : SudoPasswords.none();
    }

    private Secret fetch(String source) throws InterruptedException {
        fetching.lockInterruptibly();
        try {
            if (failure != null) {
                throw failure;
            }
            Secret known = fetched;
            if (known == null) {
                known = SecretSource.parse(VARIABLE, source).fetch(environment, VARIABLE);
                fetched = known;
            }
            return known;
        } catch (BeltException e) {
            failure = e;
            throw e;
        } finally {
            fetching.unlock();
        }
    }

    private static BeltException unknown(SshTarget target, String why) {
        return new BeltException.Refused(
                SshProblem.SUDO_PASSWORD,
                target.describe()
                        + ": sudo needs the password of "
                        + target.user()
                        + ", and "
                        + why);
    }
}
