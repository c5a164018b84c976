package belt.http.dto;

import belt.model.NetworkAttachment;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import belt.spec.json.JsonWriter;
import belt.spec.json.ServiceSpecJson;
import belt.spec.json.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes a `Service`.
public final class ServiceJson {
    /// The number of a service's tasks, for lists that request it.
    ///
    /// @param running observed RUNNING, whatever the desired state
    /// @param desired how many there should be
    /// @param completed of a job's current run
    public record Counts(long running, long desired, long completed) {}

    private ServiceJson() {}

    /// Writes a service as a JSON value.
    ///
    /// @param counts null if not requested
    public static void write(JsonWriter out, Service service, @Nullable Counts counts) {
        out.object(o -> {
            MetaJson.members(o, service.id().value(), service.meta());
            o.object("Spec", s -> ServiceSpecJson.members(s, service.spec()));
            ServiceSpec previous = service.previousSpec();
            if (previous != null) {
                o.object("PreviousSpec", s -> ServiceSpecJson.members(s, previous, service.spec()));
            }
            o.object(
                    "Endpoint",
                    e -> {
                        e.object(
                                "Spec",
                                s -> ServiceSpecJson.endpointMembers(s, service.spec().endpoint()));
                        ServiceSpecJson.ports(e, service.ports());
                        virtualAddresses(e, service.virtualAddresses());
                    });
            updateStatus(o, service.updateStatus());
            if (counts != null) {
                o.object(
                        "ServiceStatus",
                        s -> {
                            s.number("RunningTasks", counts.running());
                            s.number("DesiredTasks", counts.desired());
                            s.number("CompletedTasks", counts.completed());
                        });
            }
            if (service.spec().mode().isJob()) {
                o.object(
                        "JobStatus",
                        j -> {
                            j.object(
                                    "JobIteration",
                                    i -> i.numberIfAny("Index", service.jobIteration()));
                            j.time("LastExecution", service.meta().updatedAt());
                        });
            }
        });
    }

    private static void virtualAddresses(JsonWriter o, List<NetworkAttachment> attachments) {
        o.arrayIfAny(
                "VirtualIPs",
                attachments,
                (w, each) ->
                        w.object(v -> {
                            v.text("NetworkID", each.network());
                            v.text("Addr", each.addresses().getFirst());
                        }));
    }

    private static void updateStatus(JsonWriter o, @Nullable UpdateStatus status) {
        if (status == null) {
            return;
        }
        o.object(
                "UpdateStatus",
                u -> {
                    u.text("State", Words.of(status.state()));
                    u.time("StartedAt", status.startedAt());
                    if (status.completedAt() != null) {
                        u.time("CompletedAt", status.completedAt());
                    }
                    u.textIfAny("Message", status.message());
                });
    }
}
