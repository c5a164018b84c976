package belt.store;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredTasksTest {
    /// Against one plain map.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void allIndexesAgreeAfterRandomChanges(long seed) {
        var random = new Random(seed);
        var tasks = new StoredTasks();
        var model = new LinkedHashMap<TaskId, Task>();
        long numbers = 0;
        for (int step = 0; step < 4_000; step++) {
            int which = random.nextInt(300);
            Task before = model.get(Samples.taskId(which));
            boolean emptying = step / 1_000 % 2 == 1;
            if (before != null && random.nextInt(10) < (emptying ? 9 : 1)) {
                tasks.remove(before);
                model.remove(before.id());
            } else if (before != null || !emptying) {
                Task after =
                        before == null
                                ? Samples.softTask(which, which % 3, 1)
                                : before.number() == 0
                                        ? placed(
                                                before,
                                                ++numbers,
                                                Samples.nodeId(random.nextInt(4)))
                                        : before.withStatus(
                                                TaskStatus.of(
                                                        List.of(TaskState.values())
                                                                .get(
                                                                        random.nextInt(
                                                                                TaskState.values()
                                                                                        .length)),
                                                        Samples.NOON),
                                                before.meta());
                assertThat(tasks.put(after)).isEqualTo(model.put(after.id(), after));
            }
            if (step % 100 == 99) {
                assertAgrees(tasks, List.copyOf(model.values()));
            }
        }
    }

    private static Task placed(Task task, long number, NodeId node) {
        return new Task(
                task.id(),
                number,
                task.meta(),
                task.serviceId(),
                1,
                task.slot(),
                node,
                TaskStatus.of(TaskState.ASSIGNED, Samples.NOON),
                task.desired(),
                0);
    }

    private static void assertAgrees(StoredTasks tasks, List<Task> all) {
        assertThat(List.copyOf(tasks.all())).isEqualTo(all);
        List<Task> numbered =
                all.stream()
                        .filter(each -> each.number() > 0)
                        .sorted(Comparator.comparingLong(Task::number))
                        .toList();
        assertThat(tasks.numbered()).isEqualTo(numbered);
        assertThat(numbered).allMatch(each -> each.equals(tasks.find(each.number())));
        assertThat(all).allMatch(each -> each.equals(tasks.find(each.id())));
        for (int i = 0; i < 4; i++) {
            ServiceId service = Samples.serviceId(i);
            NodeId node = Samples.nodeId(i);
            List<Task> ofService =
                    all.stream().filter(each -> each.serviceId().equals(service)).toList();
            List<Task> onNode =
                    numbered.stream().filter(each -> node.equals(each.nodeId())).toList();
            assertThat(List.copyOf(tasks.of(service))).isEqualTo(ofService);
            assertThat(List.copyOf(tasks.on(node))).isEqualTo(onNode);
            for (TaskState state : TaskState.values()) {
                assertThat(
                                List.of(
                                        tasks.count(state),
                                        tasks.count(service, state),
                                        tasks.count(node, state)))
                        .isEqualTo(
                                Stream.of(all, ofService, onNode)
                                        .map(some ->
                                                (int)
                                                        some.stream()
                                                                .filter(each ->
                                                                        each.state() == state)
                                                                .count())
                                        .toList());
            }
        }
    }
}
