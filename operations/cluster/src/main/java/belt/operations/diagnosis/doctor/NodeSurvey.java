package belt.operations.diagnosis.doctor;

import belt.client.ClusterClient;
import belt.client.NetworkFacts;
import belt.client.NodeInfo;
import belt.client.NodeQuery;
import belt.core.Outcome;
import belt.operations.access.api.Apis;
import belt.operations.access.api.NodeQueries;
import belt.provider.Machine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// Collects what nodes know about themselves. Healthy workers are asked through the leader. The operator connects to the managers, to
/// nodes that the leader cannot ask, and to a sample of the others, because only that tests the route to their API.
record NodeSurvey(Apis apis, InstantSource clock, boolean brief) {

    static final int DIRECT_SAMPLE = 12;

    /// @return one outcome for each machine, in their order
    List<Outcome<Known>> run(NodeQueries queries) throws InterruptedException {
        return queries.ask(
                NodeQuery.networkFacts(brief),
                answer ->
                        Known.of(
                                answer.machine(),
                                answer.info(),
                                answer.value(),
                                clock.instant().minus(answer.age()),
                                answer.within(),
                                true),
                this::askDirectly);
    }

    private Known askDirectly(Machine machine) {
        ClusterClient client = apis.of(machine);
        // connects, so that the clocks are compared without the handshake's time
        NodeInfo info = client.ask(NodeQuery.info());
        Instant asked = clock.instant();
        NetworkFacts facts = client.ask(NodeQuery.networkFacts(brief));
        return Known.of(
                machine, info, facts, asked, Duration.between(asked, clock.instant()), false);
    }
}
