package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.RandomId;
import belt.core.Secret;
import belt.core.Sha256;
import belt.model.ServiceSpec;
import belt.model.state.PreviewRequest;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.planner.PreviewStack.Login;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.RequestProblem;
import belt.playbooks.python.ShaCrypt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Chooses the password of a closed preview's routes, and hands a new one to the operator. The cluster gets only its hash.
final class PreviewLogin {
    private static final String VARIABLE = "BELT_PREVIEW_PASSWORD";
    private static final String USER = "preview";
    private static final int MIN_LENGTH = 12;
    private static final int MAX_LENGTH = 200;

    /// Kept, because a command may plan several times.
    private @Nullable Secret generated;

    private boolean shown;

    Login choose(Call call, PreviewRequest preview, StackSpec spec, LiveStack live) {
        if (!preview.closed()
                || preview.release()
                || spec.services().values().stream().noneMatch(ServiceSpec::hasRoutes)) {
            return Login.NONE;
        }
        Optional<String> given = call.io().variable(VARIABLE);
        if (given.isEmpty()) {
            return Login.find(preview.stack(), live).orElseGet(() -> login(preview, generate()));
        }
        if (given.get().length() < MIN_LENGTH || given.get().length() > MAX_LENGTH) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "%s needs %d to %d characters, but has %d"
                            .formatted(VARIABLE, MIN_LENGTH, MAX_LENGTH, given.get().length()));
        }
        return login(preview, Secret.of(given.get()));
    }

    private Secret generate() {
        if (generated == null) {
            generated = Secret.of(RandomId.next());
        }
        return generated;
    }

    /// The salt stays the same, so that the same password changes nothing.
    private static Login login(PreviewRequest preview, Secret password) {
        String salt = Sha256.ofText(preview.id()).substring(0, ShaCrypt.SALT);
        return Login.of(
                preview.stack(),
                USER + ":" + new ShaCrypt(true).hash(password.reveal(), salt) + "\n");
    }

    /// Only a person at a terminal sees the password: other output may end up in a pipeline's log. Some pipelines have a terminal, too.
    void show(Call call, String stack) {
        if (generated == null || shown) {
            return;
        }
        shown = true;
        if (call.io().terminals().interactive() && call.io().variable("CI").isEmpty()) {
            call.out()
                    .warn(
                            "the routes need the user %s and the password %s, which is not shown again"
                                    .formatted(USER, generated.reveal()));
            return;
        }
        Path file = file(call, stack);
        try {
            call.io().environment().expectFile(file.resolveSibling(""));
            Files.createDirectories(file.resolveSibling(""));
            AtomicFile.of(file).withMode("rw-------").write(USER + ":" + generated.reveal() + "\n");
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                            FileProblem.UNREADABLE,
                            "cannot write the preview's login to "
                                    + file
                                    + ": "
                                    + FileFailure.reason(e),
                            e)
                    .withDetail("set " + VARIABLE + " to choose the password");
        }
        call.out()
                .warn(
                        "the routes need the login in %s; to choose the password, set %s"
                                .formatted(file, VARIABLE));
    }

    private static Path file(Call call, String stack) {
        return call.io()
                .xdg("XDG_STATE_HOME", ".local/state")
                .resolve("previews")
                .resolve(call.cluster().name() + "." + stack);
    }
}
