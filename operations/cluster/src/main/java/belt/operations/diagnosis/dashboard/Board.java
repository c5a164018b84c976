package belt.operations.diagnosis.dashboard;

import belt.client.ClusterOverview;
import belt.client.EventStream.Event;
import belt.operations.diagnosis.doctor.Diagnosis;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a dashboard shows at one moment.
///
/// @param cluster its name
/// @param revision rises with every change
/// @param at when the overview was read
/// @param events the latest first
/// @param diagnosis of the paths between nodes; null until the first examination has ended
/// @param outage why no newer overview could be read; empty if all is well
public record Board(
        String cluster,
        long revision,
        Instant at,
        ClusterOverview overview,
        List<Event> events,
        @Nullable Diagnosis diagnosis,
        String outage) {
    /// The outage while a request is late but has not failed.
    static final String LATE = "the last request has not been answered yet";

    public Board {
        events = List.copyOf(events);
    }

    /// What is wrong, the worst first.
    public List<Problem> problems() {
        return new Problems(this).all();
    }
}
