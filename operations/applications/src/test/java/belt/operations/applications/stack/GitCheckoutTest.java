package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.testkit.Needs;
import belt.model.Revision;
import belt.model.Revision.Tree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitCheckoutTest {
    private static final String COMMIT = "3f2a1c9e".repeat(5);

    @TempDir private Path home;

    private String sh(String script) throws Exception {
        var shell =
                new ProcessBuilder("sh", "-ec", script)
                        .directory(home.toFile())
                        .redirectErrorStream(true);
        shell.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        shell.environment().put("HOME", home.toString());
        Process process = shell.start();
        String output =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private Revision read(String directory, String program) throws InterruptedException {
        return new GitCheckout(home.resolve(directory), home, program).read();
    }

    private void assertAt(String directory, String commit, Tree tree) throws InterruptedException {
        assertThat(read(directory, "git")).isEqualTo(new Revision(commit, tree));
        assertThat(read(directory, home.resolve("no-git").toString()))
                .isEqualTo(new Revision(commit, Tree.UNCHECKED));
    }

    @Test
    void readsBranchesWorktreesAndDetachedCheckoutsWithAndWithoutGit() throws Exception {
        Needs.program("git", "git");
        sh(
                "git init -q shop; mkdir shop/deploy; echo 1 >shop/deploy/file; echo .env >shop/.gitignore");
        assertThat(read("shop", "git")).isEqualTo(Revision.NONE);

        String commit =
                "git -c user.name=a -c user.email=a@example.test commit -q --allow-empty -m x; git rev-parse HEAD";
        String first = sh("cd shop; touch .env; git add .; " + commit);
        assertAt("shop/deploy", first, Tree.CLEAN);

        String second =
                sh(
                        "git -C shop worktree add -q ../next; cd next; "
                                + commit
                                + "; git pack-refs --all; touch new");
        assertAt("next", second, Tree.DIRTY);

        sh("cd shop; git checkout -q --detach next; echo 2 >deploy/file");
        assertAt("shop", second, Tree.DIRTY);
    }

    private void writeRepository(Path root) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve(".git")).resolve("HEAD"), COMMIT + "\n");
    }

    @Test
    void aRepositoryOfTheHomeDirectoryIsNotTheProjects() throws Exception {
        writeRepository(home);

        assertThat(read("shop", "git")).isEqualTo(Revision.NONE);
    }

    @Test
    void doesNotWaitForASlowGit() throws Exception {
        writeRepository(home.resolve("shop"));
        Path slow = Files.writeString(home.resolve("git"), "#!/bin/sh\nexec sleep 600\n");
        Files.setPosixFilePermissions(slow, PosixFilePermissions.fromString("rwx------"));

        assertThat(read("shop", slow.toString()).text()).isEqualTo("3f2a1c9-unchecked");
    }
}
