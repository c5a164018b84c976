package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProbeGroupsTest {
    @Test
    void everyNodeIsInOneBoundedGroupWithEnoughPeers() {
        for (int count : List.of(200, 201, 401, 3_000)) {
            List<Integer> nodes = IntStream.range(0, count).boxed().toList();
            List<List<Integer>> groups = Probes.groups(nodes, node -> node % 100 == 7);
            assertThat(groups.getFirst()).contains(7, 107);
            assertThat(groups)
                    .allSatisfy(group ->
                            assertThat(group).hasSizeBetween(ProbePeers.ALL + 1, Probes.MAX_GROUP));
            assertThat(groups.stream().flatMap(List::stream).sorted().toList()).isEqualTo(nodes);
        }
    }
}
