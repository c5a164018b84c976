package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.probe.RequestProbe;
import belt.core.probe.RequestProbe.Endpoint;
import belt.core.probe.TestRequest;
import belt.core.probe.TestRequest.Result;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestRoundsTest {
    /// A node whose requests all have the same result in a round.
    private record Scripted(Iterator<Result> rounds) implements RequestProbe {
        @Override
        public Endpoints open(Round round) {
            return new Endpoints(
                    List.of(
                            new Endpoint(
                                    TestRequest.Kind.TUNNEL,
                                    "",
                                    "198.18.0." + round.self(),
                                    false)),
                    List.of(),
                    List.of());
        }

        @Override
        public List<Result> send(int run, List<TestRequest> requests, Duration timeout) {
            return Collections.nCopies(requests.size(), rounds.next());
        }

        @Override
        public Evidence close(int run) {
            return new Evidence(List.of(), "", "", "");
        }

        @Override
        public String lookUp(RouteQuery query) {
            return "";
        }
    }

    @ParameterizedTest
    @CsvSource({
        "COMPLETED, NOT_SENT, true, true",
        "STALLED, COMPLETED, true, true",
        "NOT_SENT, NOT_SENT, true, false",
        "STALLED, NOT_SENT, true, false",
        "STALLED, STALLED, false, true"
    })
    void theVerdictNeedsCompletedRequests(
            Result first, Result retry, boolean noFindings, boolean complete)
            throws InterruptedException {
        Diagnosis probed = new Answers(2).diagnosis();
        var tested = new Scripted(List.of(first, retry).iterator());
        var other = new Scripted(List.of(Result.COMPLETED).iterator());
        Diagnosis diagnosis =
                new RequestRounds(name -> name.equals("node1") ? tested : other, probed, Map.of())
                        .run(probed.paths().stream().map(Path::from).toList(), false);
        assertThat(diagnosis.healthy()).isEqualTo(noFindings);
        assertThat(diagnosis.complete()).isEqualTo(complete);
        assertThat(diagnosis.unknown())
                .hasSize(complete ? 0 : 1)
                .allMatch(line -> line.contains("node1"));
    }
}
