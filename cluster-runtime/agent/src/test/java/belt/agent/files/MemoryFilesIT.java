package belt.agent.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.task.TaskWork;
import belt.agent.testing.FakeFiles;
import belt.agent.testing.Specs;
import belt.core.BeltException;
import belt.core.testkit.Needs;
import belt.linux.MountTable;
import belt.model.FileReference;
import belt.model.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryFilesIT {
    @BeforeAll
    static void needs() {
        Needs.root();
    }

    private static TaskWork work(
            String task, FakeFiles leader, List<FileReference> secrets, FileReference... configs) {
        return Specs.work(
                task, Specs.withFiles(Specs.service(), secrets, List.of(configs)), leader.files);
    }

    @Test
    void placesFilesWithOwnerAndModeWhereAContainerHasThem() throws Exception {
        try (var leader = new FakeFiles().with("key", "", "hunter2").with("app", "", "x=1")) {
            TaskWork work =
                    work(
                            "a",
                            leader,
                            List.of(new FileReference("key", "key", "key", "1000", "50", 0400)),
                            Specs.file("app", "/etc/app.conf"),
                            Specs.file("app", "app"));

            Path home = leader.files.place(work);

            Path secret = home.resolve("run/secrets/key");
            assertThat(secret).hasContent("hunter2");
            assertThat(Files.getAttribute(secret, "unix:uid")).isEqualTo(1000);
            assertThat(Files.getAttribute(secret, "unix:gid")).isEqualTo(50);
            assertThat((int) Files.getAttribute(secret, "unix:mode") & 07777).isEqualTo(0400);
            assertThat(home.resolve("etc/app.conf")).hasContent("x=1");
            assertThat(home.resolve("app")).hasContent("x=1");
            leader.away(true);
            assertThat(leader.files.place(work)).isEqualTo(home);
            leader.files.forget(work.id());
            assertThat(leader.folder).isEmptyDirectory();
        }
    }

    @Test
    void fillsTemplatesAndLeavesAllOtherBytesAlone() throws Exception {
        String template =
                "ü {{.Service.Name}}.{{.Task.Slot}} {{secret \"key\"}} {{config \"app\"}} {{ env \"E\" }}.";
        try (var leader =
                new FakeFiles()
                        .with("key", "", "grün")
                        .with("app", "golang", template)
                        .with("plain", "", template)) {
            TaskWork work =
                    work(
                            "a",
                            leader,
                            List.of(Specs.file("key", "key")),
                            Specs.file("app", "app"),
                            Specs.file("plain", "plain"));

            Path home = leader.files.place(work);

            assertThat(home.resolve("app")).hasContent("ü web.1 grün " + template + " .");
            assertThat(home.resolve("plain")).hasContent(template);
            leader.files.forget(work.id());
        }
    }

    @Test
    void leavesNothingHalfDone() throws Exception {
        try (var leader = new FakeFiles().with("key", "", "hunter2")) {
            FileReference key = Specs.file("key", "key");
            assertThatThrownBy(() ->
                            leader.files.place(
                                    work("a", leader, List.of(key), Specs.file("no", "no"))))
                    .isInstanceOf(BeltException.NotFound.class)
                    .hasMessage("task has no secret no");
            assertThatThrownBy(() ->
                            leader.files.place(
                                    work(
                                            "a",
                                            leader,
                                            List.of(key, Specs.file("key", "../../../x")))))
                    .isInstanceOf(BeltException.InvalidInput.class);
            leader.away(true);
            assertThatThrownBy(() -> leader.files.place(work("a", leader, List.of(key))))
                    .isInstanceOf(BeltException.Unreachable.class);
            assertThat(leader.folder).isEmptyDirectory();
        }
    }

    @Test
    void keepsThemInMemoryWhereTheFolderIsOnADisk(@TempDir Path disk) throws Exception {
        Path folder = disk.resolve("files");
        try (var leader = new FakeFiles(folder).with("key", "", "hunter2")) {
            TaskWork one = work("a", leader, List.of(Specs.file("key", "key")));
            TaskWork two = work("b", leader, List.of(Specs.file("key", "key")));
            leader.files.place(one);
            leader.files.place(two);
            assertThat(mounted(folder)).isTrue();

            leader.files.sweep(new TaskId("b")::equals);
            assertThat(folder.resolve("a")).doesNotExist();
            assertThat(folder.resolve("b/run/secrets/key")).hasContent("hunter2");

            leader.files.forget(two.id());
            assertThat(mounted(folder)).isFalse();
        }
    }

    private static boolean mounted(Path folder) throws IOException {
        return MountTable.own().isMountPoint(folder.toRealPath());
    }
}
