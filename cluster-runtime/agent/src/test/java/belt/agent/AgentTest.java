package belt.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.task.TaskJournal;
import belt.agent.task.TaskWork;
import belt.agent.testing.FakeExecutor;
import belt.agent.testing.FakeManagers;
import belt.agent.testing.FakeTimer;
import belt.agent.testing.Specs;
import belt.agent.testing.Wait;
import belt.api.LogMessage;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.api.TaskMessage;
import belt.api.TaskMessage.Assignments;
import belt.api.TaskMessage.SpecDelivery;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.testkit.Needs;
import belt.model.EngineDescription;
import belt.model.NodeDescription;
import belt.model.Resources;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AgentTest {
    private final FakeTimer timer = new FakeTimer();
    private final FakeManagers managers = new FakeManagers();
    private final FakeExecutor executor = new FakeExecutor();
    private final List<String> heard = new ArrayList<>();
    private final Path files = Path.of("/dev/shm", "belt-agent-" + RandomId.next());
    private final Agent agent =
            new Agent(
                    () -> Specs.NODE,
                    AgentTest::description,
                    executor,
                    null,
                    new AgentState(
                            TaskJournal.NONE,
                            List.of(FakeManagers.manager(1)),
                            _ -> {},
                            files,
                            null),
                    new AgentListener() {
                        @Override
                        public void roleWanted(Role role) {
                            heard.add(role.name());
                        }

                        @Override
                        public void removed(String text) {
                            heard.add(text);
                        }
                    },
                    new Agent.Surroundings(managers, timer, Clock.systemUTC(), new Random(1)));

    private static NodeDescription description() {
        return new NodeDescription(
                "node1",
                Specs.NODE.platform(),
                Resources.NONE,
                new EngineDescription("", Map.of(), List.of()),
                new NodeDescription.TlsInfo("", "", ""),
                "0.1.0");
    }

    @BeforeEach
    void start() {
        managers.answer =
                (stream, message) -> {
                    if (message instanceof SessionMessage.Hello) {
                        stream.say(
                                new SessionMessage.Welcome(
                                        1,
                                        "s",
                                        Duration.ofSeconds(5),
                                        Role.WORKER,
                                        List.of(FakeManagers.manager(1)),
                                        false,
                                        false));
                    }
                };
        agent.start();
    }

    @AfterEach
    void close() {
        agent.close();
    }

    private void assign(String name) {
        assign(name, Specs.service());
    }

    private void assign(String name, ServiceSpec spec) {
        var task = Specs.task(name, TaskState.RUNNING);
        managers.latest()
                .say(
                        new Assignments(
                                true,
                                List.of(new SpecDelivery(task.serviceId(), 1, spec)),
                                List.of(task),
                                List.of()));
    }

    private boolean reported(TaskState state) {
        timer.pass(Duration.ofMillis(10));
        return managers.latest().received.stream()
                .filter(TaskMessage.TaskUpdates.class::isInstance)
                .flatMap(message -> ((TaskMessage.TaskUpdates) message).updates().stream())
                .anyMatch(update -> update.status().state() == state);
    }

    @Test
    void runsWhatIsAssignedAndSaysSo() throws InterruptedException {
        assign("t1");

        Wait.until("reported", () -> reported(TaskState.RUNNING));
        assertThat(executor.box("t1").runs).isTrue();
        assertThat(heard).containsExactly("WORKER");
    }

    @Test
    void losesNothingWithTheManagerAndGreetsTheNextWithAllItsTasks() throws InterruptedException {
        assign("t1");
        Wait.until("reported", () -> reported(TaskState.RUNNING));
        managers.latest().breakOff();
        assertThat(executor.box("t1").runs).isTrue();

        timer.pass(Duration.ofSeconds(10));

        var hello = (SessionMessage.Hello) managers.latest().received.getFirst();
        assertThat(hello.tasks())
                .extracting(update -> update.status().state())
                .containsExactly(TaskState.RUNNING);
        assertThat(executor.box("t1").calls).containsOnlyOnce("start");
    }

    @Test
    void fetchesSecretsFromTheLeaderAndForgetsThemWithTheTask() throws Exception {
        Needs.root();
        BiConsumer<FakeManagers.Stream, Message> welcome = managers.answer;
        managers.answer =
                (stream, message) -> {
                    welcome.accept(stream, message);
                    if (message instanceof TaskMessage.FileRequest(var task, var id)) {
                        stream.say(
                                new TaskMessage.FileReply(
                                        task, id, "", Bytes.of(id.getBytes(UTF_8)), ""));
                    }
                };
        assign("t1", Specs.withFiles(Specs.service(), List.of(Specs.file("key", "k")), List.of()));
        Wait.until("reported", () -> reported(TaskState.RUNNING));

        TaskWork work = executor.work("t1");
        Path home = work.files().place(work);

        assertThat(home.resolve("run/secrets/k")).hasContent("key");
        managers.latest().say(new Assignments(true, List.of(), List.of(), List.of()));
        Wait.until("forgotten", () -> agent.taskCount() == 0);
        assertThat(files).isEmptyDirectory();
        Files.delete(files);
    }

    @Test
    void sendsLogsToWhoeverSubscribed() throws InterruptedException {
        assign("t1");
        Wait.until("reported", () -> reported(TaskState.RUNNING));

        managers.latest()
                .say(
                        new LogMessage.LogSubscribe(
                                7,
                                List.of(new TaskId("t1"), new TaskId("gone")),
                                false,
                                true,
                                true,
                                false,
                                null,
                                -1,
                                null,
                                4096));

        List<Message> got = managers.latest().received;
        Wait.until("end", () -> got.getLast() instanceof LogMessage.LogEnd);
        assertThat(got.getLast())
                .isEqualTo(new LogMessage.LogEnd(7, "task gone is not on this node"));
        assertThat(got)
                .filteredOn(LogMessage.LogChunk.class::isInstance)
                .singleElement()
                .extracting(message -> ((LogMessage.LogChunk) message).data().toArray())
                .isEqualTo("hello\n".getBytes(UTF_8));
    }

    @Test
    void stopsEverythingAndStaysAwayOnceRemoved() throws InterruptedException {
        assign("t1");
        Wait.until("reported", () -> reported(TaskState.RUNNING));

        managers.latest().say(new SessionMessage.Removed("node n1 was removed"));

        Wait.until("stopped", () -> agent.taskCount() == 0);
        timer.pass(Duration.ofMinutes(1));
        assertThat(managers.streams).hasSize(1);
        assertThat(heard).containsExactly("WORKER", "node n1 was removed");
    }
}
