package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.SequenceAction.Command;
import belt.cluster.SequenceAction.Step;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SequenceGeneratorTest {
    @Test
    void theDefaultSeedsCoverEverySubcommandAndEvent() {
        List<Step> steps =
                IntStream.rangeClosed(1, 20)
                        .boxed()
                        .flatMap(seed -> new SequenceGenerator(seed).generate(20).stream())
                        .toList();

        assertThat(
                        steps.stream()
                                .flatMap(step -> step.actions().stream())
                                .map(action ->
                                        action instanceof Command command
                                                ? command.subcommand()
                                                : ""))
                .contains(
                        "up down ps logs top kill exec run stop start restart rm pull build cp config version rollback"
                                .split(" ", -1));
        assertThat(steps.stream().map(Step::title))
                .contains(
                        "REBOOT",
                        "PRUNE",
                        "switch checkout",
                        "rename the project",
                        "rename the directory",
                        "rename worker",
                        "send SIGKILL to db");
    }

    @Test
    void aReplayWithFewerStepsIsAPrefix() {
        assertThat(new SequenceGenerator(7).generate(12))
                .isEqualTo(new SequenceGenerator(7).generate(40).subList(0, 12));
    }
}
