package belt.http.swarm.service;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.state.PreviewRequest;
import belt.model.state.ProjectPreview;
import belt.spec.ApiError;
import belt.store.View;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// `/belt/v1/project-previews`: opens, extends and removes previews. They are read as resources.
public final class ProjectPreviewsApi {
    private static final String PATH = "/belt/v1/project-previews";

    private final LeaderGate gate;

    public ProjectPreviewsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.DEPLOY, "POST", PATH, gate.onLeader(ProjectPreviewsApi::open))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/{id}/extend",
                        gate.onLeader(ProjectPreviewsApi::extend))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/{id}/remove",
                        gate.onLeader(ProjectPreviewsApi::remove));
    }

    private static void open(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        PreviewRequest request = decode(Requests.body(exchange).text("Payload"));
        request.findFault()
                .ifPresent(fault -> {
                    throw ApiError.badRequest(fault);
                });
        if (request.data()) {
            var admission = new ServiceAdmission(exchange, leading.store());
            leading.store()
                    .read(view -> holdersOfData(view, request.source()))
                    .forEach(admission::checkRole);
        }
        leading.control().openPreview(request);
        exchange.empty(204);
    }

    /// Reading a volume takes the role that running a command in its services does.
    private static List<ServiceSpec> holdersOfData(View view, String source) {
        List<ServiceSpec> all = view.services().stream().map(Service::spec).toList();
        Set<String> volumes =
                all.stream()
                        .filter(spec -> spec.project().equals(source))
                        .flatMap(spec -> new ServiceVolumes(spec).used().stream())
                        .collect(Collectors.toSet());
        return all.stream()
                .filter(spec ->
                        new ServiceVolumes(spec).used().stream().anyMatch(volumes::contains))
                .toList();
    }

    private static PreviewRequest decode(String payload) {
        try {
            return RecordCodec.of(PreviewRequest.class).decode(Base64.getDecoder().decode(payload));
        } catch (MalformedException | IllegalArgumentException e) {
            throw ApiError.badRequest("invalid preview payload: " + e.getMessage());
        }
    }

    private static void extend(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        Duration lifetime = Duration.ofMillis(Requests.body(exchange).number("Milliseconds"));
        ProjectPreview.findFault(lifetime)
                .ifPresent(fault -> {
                    throw ApiError.badRequest(fault);
                });
        leading.control().extendPreview(parts.getFirst(), lifetime);
        exchange.empty(204);
    }

    private static void remove(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        leading.control().removePreview(parts.getFirst());
        exchange.empty(204);
    }
}
