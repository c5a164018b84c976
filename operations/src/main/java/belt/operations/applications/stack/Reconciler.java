package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.operations.access.api.SpecDiff;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides what becomes of a service that exists, for `up`, `stack deploy`, `put` and `monitor`. They differ in how much of it
/// is the file's.
public final class Reconciler {
    /// The beginning of the labels in which `belt up` remembers what it has set.
    public static final String MARKS = "belt.yaml.";

    private Reconciler() {}

    /// @param spec the service as it should be
    /// @param changes what differs, a few words each; empty if nothing does
    /// @param foreign what was set by others and stays, a few words each
    public record Result(ServiceDocument spec, List<String> changes, List<String> foreign) {
        public Result {
            changes = List.copyOf(changes);
            foreign = List.copyOf(foreign);
        }
    }

    /// The whole spec is the file's, as with `docker stack deploy`, except for the counter that forces new tasks, the marks, and
    /// replicas that follow the load.
    ///
    /// @param networks names by id
    static Result owned(ServiceDocument live, ServiceDocument file, Map<String, String> networks) {
        ServiceDocument wanted = file.keepingScaled(live.replicas());
        return new Result(
                new ServiceDocument(marked(wanted.json(), live.labels()))
                        .withFrom(live, ServiceField.FORCE_UPDATE),
                SpecDiff.lines(
                        NormalizedSpec.of(live.json(), networks),
                        NormalizedSpec.of(wanted.json(), networks)),
                List.of());
    }

    /// Only what the file gives, or gave the last time, is the file's. The result has no marks.
    ///
    /// @param live with its networks by name, or else they count as changed
    /// @param given the keys that the file gives
    public static Result shared(
            ServiceDocument live, ServiceDocument wanted, Set<String> given, AppliedService last) {
        return new SharedService(live, wanted, given, last).merge();
    }

    /// A spec of any kind with the marks of the live object.
    static JsonObject marked(JsonObject spec, Map<String, String> live) {
        Map<String, String> labels = spec.textMap("Labels");
        live.forEach((label, value) -> {
            if (label.startsWith(MARKS)) {
                labels.put(label, value);
            }
        });
        return JsonObject.of(spec.members()).put(labels, "Labels");
    }
}
