package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StopRequest;
import belt.playbooks.inventory.Inventory;
import belt.playbooks.inventory.InventoryFile;
import belt.playbooks.parse.Playbook;
import belt.playbooks.run.PlayRunner;
import belt.playbooks.task.TaskEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs playbooks as ansible-playbook does. The expected lines are its own: `dev/bench/playbooks/expect` writes them.
class AnsibleCasesTest {
    private static final Path CASES = Path.of("src/test/resources/ansible");

    static List<String> cases() throws IOException {
        try (Stream<Path> files = Files.list(CASES)) {
            return files.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void doesWhatAnsibleDoes(String name) throws Exception {
        Queue<TaskEvent> events = new ConcurrentLinkedQueue<>();
        Inventory inventory = InventoryFile.read(CASES.resolve("hosts.ini"));
        List<FakeNode> nodes =
                inventory.hosts().keySet().stream()
                        .map(host -> new FakeNode(host, "root").answers("^false$", 1, "", ""))
                        .toList();
        PlayRunner.run(
                Playbook.read(CASES.resolve(name).resolve("site.yml")),
                nodes,
                new PlayRunner.Options(
                        false,
                        false,
                        Map.of(),
                        option(name, "--tags"),
                        option(name, "--skip-tags"),
                        inventory,
                        System.getenv(),
                        4,
                        StopRequest.NEVER,
                        _ -> true),
                events::add);
        String told =
                nodes.stream()
                        .map(node -> node.target().node())
                        .sorted()
                        .flatMap(node -> events.stream().filter(e -> e.node().equals(node)))
                        .map(event -> line(event) + "\n")
                        .collect(Collectors.joining());
        assertThat(told).isEqualTo(Files.readString(CASES.resolve(name).resolve("expected")));
    }

    private static Set<String> option(String name, String option) throws IOException {
        Path file = CASES.resolve(name).resolve("arguments");
        if (!Files.exists(file)) {
            return Set.of();
        }
        String[] words = Files.readString(file).strip().split(" ");
        return words[0].equals(option)
                ? Arrays.stream(words[1].split(",")).collect(Collectors.toSet())
                : Set.of();
    }

    private static String line(TaskEvent event) {
        boolean shown = event.outcome() == TaskEvent.Outcome.OK && !event.lines().isEmpty();
        return event.node()
                + " "
                + event.task()
                + ": "
                + event.outcome().name().toLowerCase(Locale.ROOT)
                + (shown ? " " + String.join("\n", event.lines()) : "");
    }
}
