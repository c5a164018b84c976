package belt.http.swarm.service;

import belt.core.Deadline;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.model.Deployment;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Report;
import belt.model.deploy.WaitRequest;
import belt.model.deploy.request.DeploymentRequest;
import belt.spec.ApiError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// `/belt/v1/deployments` and `/belt/v1/waits`. Requests and reports are records in the form of {@link RecordCodec}.
public final class DeploymentsApi {
    private static final String PATH = "/belt/v1/deployments";

    /// A report is sent this often even without news, so that both sides notice when the other has gone.
    private static final Duration PULSE = Duration.ofMillis(250);

    private final LeaderGate gate;

    public DeploymentsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.DEPLOY, "POST", PATH, gate.onLeader(DeploymentsApi::submit))
                .on(Permission.READ, "GET", PATH + "/{id}", gate.onLeader(this::follow))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/{id}/cancel",
                        gate.onLeader(DeploymentsApi::cancel))
                .on(Permission.READ, "GET", "/belt/v1/waits", gate.onLeader(this::await));
    }

    private static void submit(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        byte[] body = exchange.body(DeploymentRequest.MAX_BYTES);
        DeploymentRequest request = decode(DeploymentRequest.class, () -> body);
        if (Deployment.find(
                        new Deployment(
                                        request.stack().isEmpty() ? "none" : request.stack(),
                                        request.id(),
                                        false)
                                .text())
                .isEmpty()) {
            throw ApiError.badRequest(
                    "invalid deployment '" + request.id() + "' of stack '" + request.stack() + "'");
        }
        if (leading.store()
                .read(view -> view.resource(DeploymentState.KIND, request.id()))
                .isEmpty()) {
            leading.control().submit(admit(exchange, leading, request));
        }
        exchange.empty(204);
    }

    /// The steps of an outdated plan may refer to what no longer exists. Its client should plan again, when its turn has come.
    private static DeploymentRequest admit(
            Exchange exchange, LocalNode.Standing.Leading leading, DeploymentRequest request) {
        var admission = new StepAdmission(exchange, leading.store(), request.stack());
        try {
            return request.withSteps(request.steps().stream().map(admission::admit).toList());
        } catch (ApiError e) {
            if (leading.control().isOutdated(request)) {
                return request.outdated();
            }
            throw e;
        }
    }

    private static void cancel(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        if (!leading.control().cancelDeployment(parts.getFirst())) {
            throw new ApiError(
                    409, DeploymentState.operation(parts.getFirst()) + " has already ended");
        }
        exchange.empty(204);
    }

    /// With `applied=1`, the response ends when the deployment has made its changes.
    private void follow(Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        String id = parts.getFirst();
        if (leading.store().read(view -> view.resource(DeploymentState.KIND, id)).isEmpty()) {
            throw ApiError.notFound("there is no operation " + DeploymentState.operation(id));
        }
        boolean untilApplied = exchange.query().strictFlag("applied");
        stream(
                exchange,
                () -> leading.control().findReport(id),
                report -> untilApplied && report.applied());
    }

    private void await(Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        Supplier<Report> wait =
                leading.control()
                        .await(
                                decode(
                                        WaitRequest.class,
                                        () ->
                                                Base64.getUrlDecoder()
                                                        .decode(exchange.query().text("request"))));
        stream(exchange, () -> Optional.of(wait.get()), _ -> false);
    }

    /// Sends a JSON list that grows. Each report has only the new lines. The list ends early when this manager stops leading.
    private void stream(
            Exchange exchange, Supplier<Optional<Report>> reports, Predicate<Report> isEnough)
            throws IOException, InterruptedException {
        OutputStream out = exchange.stream(200, "application/json");
        var sent = new HashSet<Report.Line>();
        String separator = "[";
        Deadline pulse = Deadline.in(Duration.ZERO);
        while (true) {
            long lookedAtNanos = System.nanoTime();
            Report report = reports.get().filter(_ -> gate.isLeading()).orElse(null);
            if (report == null) {
                break;
            }
            Duration pause = Report.pauseAfter(Duration.ofNanos(System.nanoTime() - lookedAtNanos));
            boolean last = report.hasEnded() || isEnough.test(report);
            List<Report.Line> news =
                    report.lines().stream().filter(line -> !sent.contains(line)).toList();
            if (last || !news.isEmpty() || pulse.passed()) {
                String payload =
                        Base64.getEncoder()
                                .encodeToString(
                                        RecordCodec.of(Report.class)
                                                .encode(
                                                        new Report(
                                                                report.stage(),
                                                                report.applied(),
                                                                news,
                                                                report.failure())));
                out.write(
                        (separator + "{\"Payload\":\"" + payload + "\"}\n")
                                .getBytes(StandardCharsets.US_ASCII));
                separator = ",";
                sent.clear();
                sent.addAll(report.lines());
                pulse = Deadline.in(PULSE);
            }
            if (last) {
                break;
            }
            Deadline.in(pause).pause(pause);
        }
        out.write((separator.equals("[") ? "[]" : "]").getBytes(StandardCharsets.US_ASCII));
    }

    private static <T extends Record> T decode(Class<T> type, Supplier<byte[]> bytes) {
        try {
            return RecordCodec.of(type).decode(bytes.get());
        } catch (MalformedException | IllegalArgumentException e) {
            throw ApiError.badRequest("invalid request: " + e.getMessage());
        }
    }
}
