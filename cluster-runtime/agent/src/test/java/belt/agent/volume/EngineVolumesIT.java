package belt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.testing.PrivateEngine;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.core.StackLabel;
import belt.linux.Command;
import belt.model.DiskOrder;
import belt.model.InactiveCopy;
import belt.model.LocalVolume;
import belt.model.Meta;
import belt.model.NodeId;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Staged and retained copies on a real engine. Each test starts with a volume that has the identity `first`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EngineVolumesIT {
    private final VolumeIdentity first = VolumeIdentity.create();
    private final VolumeIdentity second = first.nextCopy();
    private PrivateEngine docker;
    private EngineVolumes volumes;
    private String name;
    private Path data;

    @BeforeAll
    void start() throws Exception {
        docker = PrivateEngine.start(Files.createTempDirectory("belt-vol"));
        volumes = new EngineVolumes(docker.engine, Clock.systemUTC());
    }

    @AfterAll
    void stop() throws Exception {
        if (docker != null) {
            docker.stop();
        }
    }

    @BeforeEach
    void createVolume() throws Exception {
        name = RandomId.next();
        data = docker.engine.volumes().create(name, Map.of("stack", "shop"), Map.of()).mountpoint();
        Files.writeString(data.resolve("file"), "first");
        volumes.identify(name, first);
    }

    private void stageSecond() throws Exception {
        Files.writeString(
                Path.of(volumes.staging().stage(name, second, Map.of()).directory(), "file"),
                "second");
    }

    private LocalVolume listed() throws InterruptedException {
        return volumes.list().find(name).orElseThrow();
    }

    private List<InactiveCopy> copies() throws InterruptedException {
        return volumes.copies().stream()
                .filter(each -> each.metadata().volume().equals(name))
                .toList();
    }

    private void pass(int days, VolumeIdentity claimed) throws InterruptedException {
        var claims =
                List.of(
                        new VolumeClaim(
                                name,
                                Meta.NEW,
                                new NodeId(RandomId.next()),
                                "node1",
                                false,
                                claimed,
                                false));
        volumes.expiry().age(claims, Set.of(), Duration.ofDays(days));
        volumes.expiry().age(claims, Set.of(), Duration.ZERO);
    }

    @Test
    void activatesOnlyASealedCopyAndRetainsWhatItReplaces() throws Exception {
        stageSecond();
        assertThat(volumes.activate(name, second)).isFalse();
        volumes.staging().seal(name, second);
        assertThat(volumes.activate(name, second)).isTrue();
        assertThat(volumes.activate(name, second)).isTrue();
        assertThat(volumes.activate(name, first)).isFalse();
        assertThat(data.resolve("file")).hasContent("second");
        assertThat(copies())
                .singleElement()
                .satisfies(
                        copy -> assertThat(Path.of(copy.directory(), "file")).hasContent("first"));
    }

    @Test
    void aRetainedCopySurvivesPruningAndReturnsUnderANewIdentity() throws Exception {
        assertThatThrownBy(() -> volumes.staging().retire(name, second))
                .isInstanceOf(BeltException.Conflict.class);
        volumes.staging().retire(name, first);
        assertThat(volumes.list().find(name)).isEmpty();
        docker.restart();
        docker.docker("volume", "prune", "-f");
        assertThat(volumes.list().retained()).contains(name);
        volumes.staging().restage(name, copies().getFirst().id(), second);
        volumes.staging().discard(name, second);
        assertThat(volumes.activate(name, second)).isTrue();
        assertThat(data.resolve("file")).hasContent("first");
        assertThat(docker.engine.volumes().find(name).orElseThrow().labels())
                .containsEntry("stack", "shop");
    }

    /// A crash after the old data was renamed, with the old or already with the new identity file.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedActivationHasNoIdentityUntilItIsRepeated(boolean newFile) throws Exception {
        stageSecond();
        volumes.staging().seal(name, second);
        volumes.staging().retire(name, first);
        docker.engine.volumes().create(name, Map.of(), Map.of());
        volumes.staging().retire(name, first); // a repetition changes nothing
        new IdentityFile(newFile ? second : first, false).write(data);
        assertThat(listed().identity()).isNull();
        Files.delete(data);
        assertThat(listed().identity()).isNull();
        assertThat(volumes.activate(name, second)).isTrue();
        assertThat(listed().identity()).isEqualTo(second);
        assertThat(data.resolve("file")).hasContent("second");
        assertThat(copies()).hasSize(1);
    }

    @Test
    void aPreviewsVolumeIsDeletedWithItsCopiesAndNoOtherIs() throws Exception {
        Map<String, String> labels = Map.of(StackLabel.NAME, "pr");
        Files.writeString(
                docker.engine
                        .volumes()
                        .create("pr_data-1", labels, Map.of())
                        .mountpoint()
                        .resolve("file"),
                "rows");
        volumes.identify("pr_data-1", first);
        volumes.staging().stage("pr_data-2", second, labels);
        docker.engine.volumes().create("pr_data-3", Map.of(), Map.of());

        delete("pr_data-{{.Task.Slot}}", VolumeIdentity.create());
        assertThat(volumes.list().find("pr_data-1")).isPresent();

        delete("pr_data-{{.Task.Slot}}", null);
        assertThat(volumes.list().volumes())
                .map(LocalVolume::name)
                .filteredOn(each -> each.startsWith("pr_"))
                .containsExactly("pr_data-3");
        assertThat(volumes.copies()).noneMatch(each -> each.metadata().volume().startsWith("pr_"));
    }

    private void delete(String volume, @Nullable VolumeIdentity dataSet)
            throws InterruptedException {
        var order =
                new DiskOrder(
                        RandomId.next(),
                        new NodeId("node"),
                        DiskOrder.Kind.DELETE,
                        volume,
                        dataSet,
                        "",
                        List.of(),
                        false,
                        "");
        assertThat(
                        Deadline.in(Duration.ofMinutes(1))
                                .await(Duration.ofMillis(10), () -> volumes.carryOut(order)))
                .isTrue();
    }

    @Test
    void aMountedVolumeIsNotReplaced() throws Exception {
        stageSecond();
        volumes.staging().seal(name, second);
        docker.docker(
                "run",
                "-d",
                "--name",
                name,
                "--network",
                "none",
                "-v",
                name + ":/data",
                "busybox:local",
                "sleep",
                "600");
        assertThatThrownBy(() -> volumes.activate(name, second))
                .isInstanceOf(BeltException.Conflict.class);
        assertThat(listed().identity()).isEqualTo(first);
        docker.docker("rm", "-f", name);
    }

    @Test
    void listsTheContainersThatCanWriteToAVolume() throws Exception {
        volumes.list();
        String task =
                " -l com.docker.swarm.task.name=task -l com.docker.swarm.service.name=shop_db";
        run("task" + task, name + ":/data");
        run(
                "compose -l com.docker.compose.project=shop -l com.docker.compose.service=db",
                name + ":/data");
        run("bound" + task, data + ":/data");
        run("reader", name + ":/data:ro");
        try {
            VolumeWriters writers = new EngineVolumes(docker.engine, Clock.systemUTC()).writers();
            assertThat(writers.running())
                    .filteredOn(each -> each.source().equals(name))
                    .containsExactlyInAnyOrder(
                            new VolumeWriter(name, "task", true, "shop_db", ""),
                            new VolumeWriter(name, "compose", false, "shop_db", ""),
                            new VolumeWriter(name, "bound", false, "", ""));
            assertThat(writers.preexisting()).as("a restart of beltd permits no sharing").isEmpty();

            Files.delete(docker.engine.volumes().dataRoot().resolve("belt-shared-volumes"));
            assertThat(new EngineVolumes(docker.engine, Clock.systemUTC()).writers().preexisting())
                    .as("after an upgrade")
                    .hasSize(3);
        } finally {
            docker.docker("rm", "-f", "task", "compose", "bound", "reader");
        }
    }

    private void run(String nameAndOptions, String mount) throws Exception {
        docker.docker(
                Stream.concat(
                                Stream.of(
                                        ("run -d --network none --name " + nameAndOptions)
                                                .split(" ")),
                                Stream.of("-v", mount, "busybox:local", "sleep", "600"))
                        .toArray(String[]::new));
    }

    @Test
    void aSecondCopyReplacesAnIncompleteOneButNotASealedOne() throws Exception {
        VolumeIdentity abandoned = first.nextCopy();
        volumes.staging().stage(name, abandoned, Map.of());
        stageSecond();
        assertThatThrownBy(() -> volumes.staging().seal(name, abandoned))
                .hasMessageContaining("another move");
        volumes.staging().seal(name, second);
        volumes.staging().stage(name, first.nextCopy(), Map.of());
        pass(1, first);
        assertThat(copies()).extracting(copy -> copy.metadata().staged()).containsExactly(second);
        pass(365, second);
        assertThat(volumes.activate(name, second)).isTrue();
    }

    @Test
    void aRetainedCopyExpiresAfterSevenDaysInWhichNoClaimNamesIt() throws Exception {
        volumes.staging().retire(name, first);
        pass(365, first);
        volumes.expiry().age(List.of(), Set.of(name), Duration.ofDays(365));
        pass(6, second);
        Path directory = Path.of(copies().getFirst().directory());
        assertThat(directory.resolve("file")).hasContent("first");
        pass(1, second);
        assertThat(copies()).isEmpty();
        assertThat(directory).doesNotExist();
    }

    @Test
    void aBindVolumeGetsAnIdentityButIsNotReplaced() throws Exception {
        docker.engine
                .volumes()
                .create(
                        "bound",
                        Map.of(),
                        Map.of("type", "none", "o", "bind", "device", data.toString()));
        docker.engine
                .volumes()
                .create("memory", Map.of(), Map.of("type", "tmpfs", "device", "tmpfs"));
        volumes.identify("bound", first);
        assertThat(volumes.list().find("bound"))
                .contains(new LocalVolume("bound", false, first, false));
        assertThat(volumes.list().find("memory")).isEmpty();
        assertThatThrownBy(() -> volumes.staging().stage("bound", second, Map.of()))
                .hasMessageContaining("options of its own");
        Files.delete(data.resolve("file")); // as if its disk were not mounted
        assertThat(volumes.list().find("bound").orElseThrow().identity()).isNull();
        volumes.identify("bound", second);
        assertThat(volumes.list().find("bound").orElseThrow().identity()).isEqualTo(second);
    }

    @Test
    void copiesSurvivePruningIfTheVolumesHaveAMountOfTheirOwn() throws Exception {
        String directory = docker.engine.volumes().dataRoot().resolve("volumes").toString();
        Command.of("mount", "--bind", directory, directory).output();
        try {
            volumes.staging().retire(name, first);
        } finally {
            Command.of("umount", "--lazy", directory).output();
        }
        docker.restart();
        docker.docker("volume", "prune", "-f");
        assertThat(Path.of(copies().getFirst().directory(), "file"))
                .startsWith(Path.of(directory))
                .hasContent("first");
    }
}
