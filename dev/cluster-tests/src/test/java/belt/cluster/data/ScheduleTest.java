package belt.cluster.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    @Test
    void theDefaultSeedsCoverEveryOperationAndFault() {
        List<Step> steps =
                IntStream.rangeClosed(1, 20)
                        .boxed()
                        .flatMap(seed -> Schedule.draw(seed, 15).stream())
                        .toList();
        assertThat(steps)
                .filteredOn(Step::isUndisturbed)
                .flatExtracting(Step::operations)
                .contains(Operation.values());
        assertThat(steps).extracting(Step::fault).contains(Fault.values());
        assertThat(steps)
                .extracting(Step::operations)
                .contains(List.of(Operation.BACKUP, Operation.BACKUP));
        assertThat(steps).allMatch(step -> Step.parse(step.toString(), step.seed()).equals(step));
    }

    @Test
    void aShorterScheduleRepeatsTheBeginningOfALongerOne() {
        assertThat(Schedule.draw(7, 4)).isEqualTo(Schedule.draw(7, 40).subList(0, 4));
    }
}
