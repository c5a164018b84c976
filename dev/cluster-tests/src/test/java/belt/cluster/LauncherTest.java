package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.Operator.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When `./belt` builds itself first, and that it runs nothing if the build fails. The clone is a fake: its `dev/build`
/// records its calls, and exits as the test requires.
class LauncherTest {
    private static final String CLI = "cli/target/dist/";
    private static final String BUNDLE = "cluster-runtime/daemon/target/bundle/";

    @TempDir private Path folder;
    private Path clone;

    @BeforeEach
    void makeClone() throws IOException {
        clone = folder.resolve("ein Ördner");
        copy("belt");
        copy("dev/find-jdk");
        write("dev/build", "#!/bin/sh\necho built \"$1\"\nexit 3\n");
        assertThat(clone.resolve("dev/build").toFile().setExecutable(true)).isTrue();
        write("cli/src/Some.java", "");
        write("pom.xml", "");
        for (String sources :
                List.of("operations", "providers", "provision", "templates", "playbooks")) {
            Files.createDirectories(clone.resolve(sources));
        }
        for (String pages : List.of("docs/errors", "docs/guides", "docs/reference")) {
            Files.createDirectories(clone.resolve(pages));
        }
        for (String page : List.of("docs/concepts.md", "docs/tutorial.md")) {
            write(page, "");
            age(clone.resolve(page), 100);
        }
        write(CLI + "java-home", "/nowhere\n");
        age(clone.resolve("cli/src/Some.java"), 100);
        age(clone.resolve("cli/src"), 100);
        age(clone.resolve("cli"), 100);
        age(clone.resolve("pom.xml"), 100);
    }

    @Test
    void buildsWhereNothingWasBuilt() throws Exception {
        assertThat(start()).isEqualTo(failedBuild());
    }

    @Test
    void buildsAgainWhereTheNodeBundleIsMissing() throws Exception {
        write(CLI + "stamp", "");
        assertThat(start()).isEqualTo(failedBuild());
    }

    @Test
    void buildsAgainWhereTheCommandIsMissing() throws Exception {
        write(BUNDLE + "stamp", "");
        assertThat(start()).isEqualTo(failedBuild());
    }

    @Test
    void buildsAgainWhereASourceIsNewerThanOneOfBoth() throws Exception {
        write(CLI + "stamp", "");
        write(BUNDLE + "stamp", "");
        age(clone.resolve(BUNDLE + "stamp"), 200);
        assertThat(start()).isEqualTo(failedBuild());
    }

    @Test
    void refusesToBuildOnAMac() throws Exception {
        copy("dev/require-system");
        write("bin/uname", "#!/bin/sh\necho Darwin\n");
        assertThat(clone.resolve("bin/uname").toFile().setExecutable(true)).isTrue();
        Operator.Result result =
                new Operator(clone, folder)
                        .with(Map.of("PATH", clone + "/bin"))
                        .run(List.of(Operator.CLONE + "/dev/build", clone.toString()));
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).startsWith("belt: it cannot be built on macOS");
        assertThat(result.err().lines()).hasSize(2);
    }

    @Test
    void findsMavenBehindAVersionManager() throws Exception {
        write("maven/bin/mvn", "");
        write(
                "shims/mvn",
                "#!/bin/sh\necho \"Apache Maven $V (0)\"\necho \"Maven home: $PWD/maven\"\n");
        // Ignores the Maven of this machine.
        String find =
                "chmod +x */mvn maven/bin/mvn; PATH=$PWD/shims:$PATH; set -eu; . dev/find-jdk;"
                        + " is_maven() { false; }; find_maven || echo none; echo \"${maven##*/}\"";
        assertThat(shell("export V=3.10.0; " + find)).isEqualTo("maven\n");
        assertThat(shell("export V=3.9.11; " + find)).isEqualTo("none\n\n");
    }

    @Test
    void runsWhatIsBuilt() throws Exception {
        write(CLI + "stamp", "");
        write(BUNDLE + "stamp", "");
        write("jdk/bin/java", "#!/bin/sh\necho runs \"$LC_ALL\"\n");
        assertThat(clone.resolve("jdk/bin/java").toFile().setExecutable(true)).isTrue();
        write(CLI + "java-home", clone.resolve("jdk") + "\n");
        assertThat(start()).isEqualTo(new Result(0, "runs C.UTF-8\n", ""));
    }

    @Test
    void theCommitFollowsGitWithoutABuild() throws Exception {
        makeARepository();
        assertThat(start().out()).isEqualTo("-Dbelt.commit=" + git("rev-parse --short=8 HEAD"));
        git("commit -q --allow-empty -m second");
        age(clone.resolve(CLI + "commit"), 10);
        assertThat(start().out()).isEqualTo("-Dbelt.commit=" + git("rev-parse --short=8 HEAD"));
    }

    @Test
    void aBundleOfChangesIsBuiltAgainOnceTheyAreCommitted() throws Exception {
        makeARepository();
        write(BUNDLE + "commit", "0123abcd.changed\n");
        assertThat(start()).isEqualTo(failedBuild());
    }

    @Test
    void onlyChangedSourcesMarkTheCommit() throws Exception {
        makeARepository();
        String head = git("rev-parse --short=8 HEAD");
        write("README.md", "");
        write("cli/src/test/SomeTest.java", "");
        assertThat(shell("dev/commit cli")).isEqualTo(head);
        write("cli/src/Other.java", "");
        assertThat(shell("dev/commit cli")).isEqualTo(head.strip() + ".changed\n");
        assertThat(shell("rm -rf .git; dev/commit cli")).isEmpty();
    }

    /// A built clone whose `java` prints the commit that it is told.
    private void makeARepository() throws Exception {
        copy("dev/commit");
        copy("cluster-runtime/daemon/src/build/commit");
        write(".gitignore", "target\n");
        write("jdk/bin/java", "#!/bin/sh\nprintf '%s\\n' \"$@\" | grep belt.commit\n");
        assertThat(clone.resolve("jdk/bin/java").toFile().setExecutable(true)).isTrue();
        write(CLI + "java-home", clone.resolve("jdk") + "\n");
        write(CLI + "commit", "0123abcd\n");
        age(clone.resolve(CLI + "commit"), 10);
        write(BUNDLE + "commit", "0123abcd\n");
        git("init -q");
        git("add .");
        git("commit -q -m first");
        write(CLI + "stamp", "");
        write(BUNDLE + "stamp", "");
    }

    private String git(String words) throws Exception {
        return shell("git -c user.name=test -c user.email=test@example.com " + words);
    }

    private String shell(String line) throws Exception {
        var builder = new ProcessBuilder("sh", "-c", line).directory(clone.toFile());
        return Running.begin(builder).end().succeeds().out();
    }

    private Result failedBuild() {
        return new Result(3, "built " + clone + "\n", "");
    }

    /// Through a link, from another folder.
    private Result start() throws Exception {
        Files.deleteIfExists(folder.resolve("belt"));
        Path link = Files.createSymbolicLink(folder.resolve("belt"), clone.resolve("belt"));
        var builder = new ProcessBuilder(List.of(link.toString(), "ls"));
        builder.environment().remove("BELT_NO_BUILD");
        builder.environment().remove("LC_ALL");
        builder.environment().put("LANG", "de_DE.UTF-8");
        return Running.begin(builder).end();
    }

    private void copy(String name) throws IOException {
        Path file = clone.resolve(name);
        Files.createDirectories(file.getParent());
        Files.copy(Operator.CLONE.resolve(name), file);
    }

    private void write(String name, String text) throws IOException {
        Path file = clone.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static void age(Path file, long seconds) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(seconds)));
    }
}
