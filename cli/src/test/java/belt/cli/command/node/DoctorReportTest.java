package belt.cli.command.node;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import belt.operations.diagnosis.doctor.Cause;
import belt.operations.diagnosis.doctor.Finding;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DoctorReportTest {
    private static final List<String> NODES =
            IntStream.rangeClosed(1, 60).mapToObj(i -> "web" + i).toList();

    @Test
    void groupsEvidenceByCause() {
        List<String> lines =
                IntStream.rangeClosed(1, 60)
                        .mapToObj(i ->
                                "web%d: 10.0.0.%d:2376: %s"
                                        .formatted(i, i, i == 7 ? "refused" : "no response"))
                        .toList();

        assertThat(DoctorReport.evidence(new Finding(Cause.NODE_SILENT, NODES, lines, "", false)))
                .containsExactly(
                        "web[1:6,8:60]: port 2376: no response", "web7: 10.0.0.7:2376: refused");
    }

    @Test
    void showsARepeatedLineOnce() {
        List<String> lines = NODES.stream().map(_ -> "it was not seen on web2").toList();

        assertThat(DoctorReport.evidence(new Finding(Cause.REQUESTS_FAIL, NODES, lines, "", false)))
                .containsExactly("it was not seen on web2");
    }

    @Test
    void groupsManyEqualProblems() {
        List<ClusterProblem> down =
                NODES.stream()
                        .map(name ->
                                new ClusterProblem(
                                        ProblemKind.NODE_DOWN,
                                        name,
                                        name,
                                        "node " + name + " is down",
                                        "",
                                        Instant.EPOCH))
                        .toList();

        assertThat(DoctorReport.merge(down))
                .extracting(ClusterProblem::message)
                .containsExactly("node web[1:60] is down");
        assertThat(DoctorReport.merge(down.subList(0, 2))).isEqualTo(down.subList(0, 2));
    }
}
