package belt.model.deploy;

import belt.model.AdoptionRequest;
import belt.model.ServiceSpec;

/// What the leader asks of the node on which Docker Compose has a project. Every order can be repeated.
public sealed interface AdoptionOrder {
    record Prepare(AdoptionRequest request) implements AdoptionOrder {}

    /// Has the node compare a service's shipped files with the adopted ones now, instead of during the downtime.
    record RecordFiles(ServiceSpec spec) implements AdoptionOrder {}

    record Stop() implements AdoptionOrder {}

    record Finish() implements AdoptionOrder {}

    record Undo() implements AdoptionOrder {}
}
