package belt.http.swarm.service;

import belt.core.BeltException;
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
import belt.model.preview.Background;
import belt.model.preview.ConfirmedDeployment;
import belt.model.preview.ConfirmedDeployment.Receipt;
import belt.model.preview.Finding;
import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.spec.ApiError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// `/belt/v1/preview`, `/belt/v1/deployments` and `/belt/v1/waits`. Requests and reports are records in the form of {@link RecordCodec}.
public final class DeploymentsApi {
    private static final String PATH = "/belt/v1/deployments";

    /// A report is sent this often even without news, so that both sides notice when the other has gone.
    private static final Duration PULSE = Duration.ofMillis(250);

    private final LeaderGate gate;

    public DeploymentsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(
                        Permission.READ,
                        "POST",
                        "/belt/v1/preview",
                        gate.onLeader(DeploymentsApi::preview))
                .on(Permission.DEPLOY, "POST", PATH, gate.onLeader(DeploymentsApi::submit))
                .on(Permission.READ, "GET", PATH + "/{id}", gate.onLeader(this::follow))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/{id}/cancel",
                        gate.onLeader(DeploymentsApi::cancel))
                .on(Permission.READ, "GET", "/belt/v1/waits", gate.onLeader(this::await));
    }

    private static void preview(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        byte[] body = exchange.body(DeploymentRequest.MAX_BYTES);
        Proposal proposal = decode(Proposal.class, () -> body);
        exchange.mayBeSilent();
        Preview preview;
        try {
            var admission = new ProposalAdmission(exchange, leading.store(), proposal);
            preview =
                    admission.addWarnings(
                            leading.control().preview(admission.admit(), admission.mayDeploy()));
        } catch (ApiError
                | BeltException.InvalidInput
                | BeltException.Conflict
                | BeltException.NotFound e) {
            if (proposal.steps().stream()
                    .noneMatch(step ->
                            step instanceof Proposal.Step.Deploy(var stack, var basis, _)
                                    && leading.control().isOutdated(stack, basis))) {
                throw e;
            }
            preview = ofOutdated(proposal, leading);
        }
        respond(exchange, Preview.class, preview);
    }

    /// A single deployment is still submitted: it waits for its turn, and then has the client plan again. Anything more must not begin unchecked.
    private static Preview ofOutdated(Proposal proposal, LocalNode.Standing.Leading leading)
            throws InterruptedException {
        String cause = "another command is changing its stack";
        if (proposal.dryRun()) {
            List<Proposal.Step> others =
                    proposal.steps().stream()
                            .filter(step -> !(step instanceof Proposal.Step.Deploy))
                            .toList();
            return leading.control()
                    .preview(proposal.withSteps(others), false)
                    .withFindings(
                            List.of(Finding.warning("the plan was not checked, because " + cause)));
        }
        return proposal.steps().size() == 1 && !proposal.provisional()
                ? Preview.NONE
                : Preview.NONE.withFindings(
                        List.of(
                                Finding.refusal(
                                        Finding.Kind.OUTDATED,
                                        "the plan cannot be checked, because " + cause,
                                        "",
                                        "")));
    }

    private static <T extends Record> void respond(Exchange exchange, Class<T> type, T value) {
        String payload = Base64.getEncoder().encodeToString(RecordCodec.of(type).encode(value));
        exchange.json(200, json -> json.object(o -> o.text("Payload", payload)));
    }

    private static void submit(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        byte[] body = exchange.body(DeploymentRequest.MAX_BYTES);
        ConfirmedDeployment confirmed = decode(ConfirmedDeployment.class, () -> body);
        DeploymentRequest request = confirmed.request();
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
        exchange.mayBeSilent();
        respond(
                exchange,
                Receipt.class,
                exists(leading, request.id())
                        ? Receipt.STORED
                        : admit(exchange, leading, confirmed));
    }

    private static boolean exists(LocalNode.Standing.Leading leading, String id) {
        return leading.store().read(view -> view.resource(DeploymentState.KIND, id)).isPresent();
    }

    /// The steps of an outdated plan may refer to what no longer exists. Its client should plan again, when its turn has come.
    private static Receipt admit(
            Exchange exchange, LocalNode.Standing.Leading leading, ConfirmedDeployment confirmed)
            throws InterruptedException {
        DeploymentRequest request = confirmed.request();
        var admission = new StepAdmission(exchange, leading.store(), request.stack());
        // A repeated submission may find that the first one has been stored meanwhile, and has made
        // its steps.
        BooleanSupplier overtaken =
                () ->
                        exists(leading, request.id())
                                || leading.control().isOutdated(request.stack(), request.basis());
        try {
            Receipt receipt =
                    leading.control()
                            .submit(
                                    confirmed.withRequest(
                                            request.withSteps(
                                                    request.steps().stream()
                                                            .map(admission::admit)
                                                            .toList())));
            if (receipt.isStored() || !overtaken.getAsBoolean()) {
                return receipt;
            }
        } catch (ApiError
                | BeltException.InvalidInput
                | BeltException.Conflict
                | BeltException.NotFound e) {
            if (!overtaken.getAsBoolean()) {
                throw e;
            }
        }
        return leading.control()
                .submit(new ConfirmedDeployment(request.outdated(), Background.NONE, List.of()));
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
        if (!exists(leading, id)) {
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
