package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.WayReport.Attempt;
import belt.core.probe.Header;
import belt.core.probe.RequestProbe;
import belt.core.probe.RequestProbe.Endpoint;
import belt.core.probe.Sighting;
import belt.core.probe.TestRequest;
import belt.core.probe.TestRequest.Result;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestRoundsTest {
    /// A node whose requests all have the same result in a round.
    private record Scripted(Iterator<Result> rounds, List<Endpoint> services)
            implements RequestProbe {
        Scripted(Iterator<Result> rounds) {
            this(rounds, List.of());
        }

        @Override
        public Endpoints open(Round round) {
            return new Endpoints(
                    List.of(
                            new Endpoint(
                                    TestRequest.Kind.TUNNEL,
                                    "shop",
                                    "198.18.0." + round.self(),
                                    false)),
                    services,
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

    @Test
    void namesTheServiceOfAnUntestedVirtualAddress() throws InterruptedException {
        var answers = new Answers(2);
        answers.node(1)
                .attempts
                .add(new Attempt("virtual", "shop", "10.1.0.20:7946/tcp", "db", 9, 9, 9));
        answers.node(1)
                .attempts
                .add(new Attempt("virtual", "shop", "10.1.0.2:7946/tcp", "web", 9, 9, 9));
        Diagnosis probed = answers.diagnosis();
        var web = new Endpoint(TestRequest.Kind.VIRTUAL, "shop", "10.1.0.2", false);
        Diagnosis diagnosis =
                new RequestRounds(
                                _ ->
                                        new Scripted(
                                                List.of(Result.NOT_SENT).iterator(), List.of(web)),
                                probed,
                                Map.of())
                        .run(probed.paths().stream().map(each -> each.from()).toList(), false);
        assertThat(diagnosis.unknown())
                .anyMatch(line -> line.contains("to service web (10.1.0.2 on network shop)"));
    }

    /// A node that loses no packets, but needs some time for each request.
    private static final class Slow implements RequestProbe {
        private final Duration needed;
        private final Scripted endpoints = new Scripted(Collections.emptyIterator());
        private List<TestRequest> sent = List.of();

        Slow(Duration needed) {
            this.needed = needed;
        }

        @Override
        public Endpoints open(Round round) {
            sent = List.of();
            return endpoints.open(round);
        }

        @Override
        public List<Result> send(int run, List<TestRequest> requests, Duration timeout) {
            sent = requests;
            return Collections.nCopies(
                    requests.size(),
                    timeout.compareTo(needed) < 0 ? Result.STALLED : Result.COMPLETED);
        }

        @Override
        public Evidence close(int run) {
            return new Evidence(sent.stream().map(Slow::arrival).toList(), "", "", "");
        }

        private static Sighting arrival(TestRequest request) {
            var header =
                    new Header(
                            false,
                            request.source(),
                            request.id(),
                            request.address(),
                            request.port());
            return new Sighting(
                    request.id(),
                    false,
                    Sighting.Layer.TUNNEL,
                    "",
                    "eth0",
                    false,
                    header,
                    true,
                    1,
                    0,
                    false);
        }

        @Override
        public String lookUp(RouteQuery query) {
            return "";
        }
    }

    @ParameterizedTest
    @CsvSource({"10, true", "60, false"})
    void aSlowNodeGetsMoreTimeBeforeItIsInconclusive(int seconds, boolean healthy)
            throws InterruptedException {
        Diagnosis probed = new Answers(2).diagnosis();
        var slow = new Slow(Duration.ofSeconds(seconds));
        var other = new Slow(Duration.ZERO);

        Diagnosis diagnosis =
                new RequestRounds(name -> name.equals("node1") ? slow : other, probed, Map.of())
                        .run(probed.paths().stream().map(Path::from).toList(), false);

        assertThat(diagnosis.findings())
                .extracting(Finding::cause)
                .isEqualTo(healthy ? List.of() : List.of(Cause.INCONCLUSIVE));
    }
}
