package belt.playbooks.connection;

import static belt.core.ShellWords.quote;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.shell.ShellScript;
import belt.playbooks.PlaybookProblem;
import belt.provision.ssh.ExecResult;
import belt.provision.step.Step;
import belt.provision.step.StepScripts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;

/// Carries steps out as commands of the task's account: for files that are not root's, and on the operator's machine.
///
/// @param node where
/// @param actor as whom
public record AccountSteps(NodeConnection node, Actor actor) {
    private static final Duration SHORT = Duration.ofMinutes(2);
    private static final Duration SEND = Duration.ofHours(1);
    private static final int LAST_LINES = 5;

    public void carryOut(Step step) throws InterruptedException {
        switch (step) {
            case Step.Directory(var path, int mode) ->
                    script(step, "mkdir -p %1$s && chmod %2$04o %1$s".formatted(quote(path), mode));
            case Step.WriteFile(var path, var content, int mode) ->
                    write(
                            step,
                            path,
                            mode,
                            new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)));
            case Step.SendFile(var source, var path, int mode, _) -> {
                try (InputStream content = Files.newInputStream(source)) {
                    write(step, path, mode, content);
                } catch (IOException e) {
                    throw failed(step, FileFailure.reason(e));
                }
            }
            default ->
                    script(
                            step,
                            StepScripts.find(step)
                                    .orElseThrow(() ->
                                            new BeltException.Bug(
                                                    "no script can " + step.summary())));
        }
    }

    /// The file appears under its name only when it is complete.
    private void write(Step step, String path, int mode, InputStream content)
            throws InterruptedException {
        String script =
                ShellScript.load(AccountSteps.class, "write-input.sh")
                        .with("path", path)
                        .with("mode", "%04o".formatted(mode))
                        .text();
        require(step, node.run(actor.command(script, content).allowing(SEND)));
    }

    private void script(Step step, String script) throws InterruptedException {
        Duration limit = step instanceof Step.Exec exec ? exec.limit() : SHORT;
        require(step, node.run(actor.command(script).allowing(limit)));
    }

    private void require(Step step, ExecResult done) {
        if (!done.ok()) {
            throw failed(step, done.describe())
                    .withDetail(String.join("\n", done.lastLines(LAST_LINES)));
        }
    }

    private BeltException failed(Step step, String why) {
        return new BeltException.OperationFailed(
                PlaybookProblem.TASK_FAILED,
                node.target().node() + ": cannot " + step.summary() + ": " + why);
    }
}
