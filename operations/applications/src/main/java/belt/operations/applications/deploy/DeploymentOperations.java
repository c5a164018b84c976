package belt.operations.applications.deploy;

import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.TypedResource;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.model.preview.ConfirmedDeployment;
import belt.model.state.OpenAdoption;
import belt.model.state.OperationRecord;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.LeaderOperations;
import belt.operations.access.api.Polling;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.service.LeaderReports;
import belt.operations.applications.stack.plan.ReleaseAdvice;
import belt.operations.workspace.invocation.Reporter;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/// Submits deployments to the leader, and gives `belt op` access to them. An ID may also name a stack, which means its latest deployment.
public record DeploymentOperations(
        Apis apis, Polling polling, Convergence convergence, Reporter out)
        implements LeaderOperations {
    /// A submission whose response is lost is repeated.
    ConfirmedDeployment.Receipt submit(ConfirmedDeployment deployment) throws InterruptedException {
        var receipt = new AtomicReference<>(ConfirmedDeployment.Receipt.STORED);
        polling.require(
                "the leader has stored the deployment",
                CoreProblem.DEADLINE,
                () -> {
                    receipt.set(apis.recentManager().deployments().submit(deployment));
                    return true;
                });
        return Objects.requireNonNull(receipt.get());
    }

    @Override
    public String kind() {
        return DeploymentState.OPERATION;
    }

    private List<TypedResource<DeploymentState>> stored() throws InterruptedException {
        return apis.recentManager().resources().list(DeploymentState.KIND).stream()
                .sorted(Comparator.comparingLong(each -> each.value().header().order()))
                .toList();
    }

    @Override
    public List<Entry> list() throws InterruptedException {
        return stored().stream().map(DeploymentOperations::entry).toList();
    }

    private static Entry entry(TypedResource<DeploymentState> stored) {
        DeploymentState state = stored.value();
        Failure failure = state.failure();
        return new Entry(
                DeploymentState.operation(stored.name()),
                switch (state.phase()) {
                    case QUEUED, APPLYING, VERIFYING -> OperationRecord.State.RUNNING;
                    case UNDOING -> OperationRecord.State.CANCELLING;
                    case SUCCEEDED -> OperationRecord.State.DONE;
                    case FAILED -> OperationRecord.State.FAILED;
                },
                state.header().who(),
                state.header().command(),
                stored.meta().createdAt(),
                (state.header().stack().isEmpty() ? "" : state.header().stack() + ": ")
                        + switch (state.phase()) {
                            case QUEUED -> "waiting for its turn";
                            case APPLYING ->
                                    "step "
                                            + Math.min(state.next() + 1, state.header().steps())
                                            + " of "
                                            + state.header().steps();
                            case VERIFYING -> "waiting for its services";
                            case SUCCEEDED -> "succeeded";
                            case UNDOING, FAILED -> failure == null ? "" : failure.message();
                        });
    }

    /// Empty for a deployment of objects that belong to no stack.
    public String stack(String id) throws InterruptedException {
        return require(id).value().header().stack();
    }

    private TypedResource<DeploymentState> require(String id) throws InterruptedException {
        List<TypedResource<DeploymentState>> all = stored().reversed();
        return all.stream()
                .filter(each -> DeploymentState.operation(each.name()).equals(id))
                .findFirst()
                .or(() ->
                        all.stream()
                                .filter(each ->
                                        id.equals(kind() + "/" + each.value().header().stack()))
                                .findFirst())
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        ClientProblem.NOT_FOUND, "there is no operation " + id)
                                .withRemedy("belt op ls"));
    }

    @Override
    public void follow(String id, Progress progress) throws InterruptedException {
        TypedResource<DeploymentState> stored = require(id);
        out.say(stored.value().header().command() + ", by " + stored.value().header().who());
        LeaderReports reports = convergence.reports().get();
        Report report =
                reports.follow(
                        (client, each) -> client.follow(stored.name(), false, each),
                        _ -> false,
                        progress);
        DeploymentState.Header header = stored.value().header();
        requireSuccess(reports, report, header.kind(), header.stack(), stored.name());
    }

    /// Adds the way back to the failure of a deployment that has a snapshot.
    void requireSuccess(
            LeaderReports reports, Report report, DeploymentKind kind, String stack, String id)
            throws InterruptedException {
        try {
            reports.requireSuccess(report);
        } catch (BeltException e) {
            if (kind == DeploymentKind.DEPLOYMENT
                    && report.hasEnded()
                    && e.code() != DeploymentProblem.OUTDATED) {
                ReleaseAdvice.addTo(e, apis.recentManager(), stack, id);
            }
            throw e;
        }
    }

    @Override
    public String effectOfCancel(String id) throws InterruptedException {
        TypedResource<DeploymentState> stored = requireUnfinished(id);
        DeploymentState state = stored.value();
        if (state.phase() == DeploymentState.Phase.QUEUED) {
            return "it has changed nothing yet";
        }
        return apis.recentManager()
                        .resources()
                        .find(OpenAdoption.KIND, state.header().stack())
                        .filter(open -> open.owner().equals(stored.name()) && !open.committed())
                        .isPresent()
                ? "the containers of Docker Compose are restored"
                : "the changes that it has made stay, and running jobs continue";
    }

    @Override
    public void cancel(String id) throws InterruptedException {
        apis.recentManager().deployments().cancel(requireUnfinished(id).name());
    }

    private TypedResource<DeploymentState> requireUnfinished(String id)
            throws InterruptedException {
        TypedResource<DeploymentState> stored = require(id);
        if (stored.value().hasEnded()) {
            throw new BeltException.Refused(
                            DeploymentProblem.CONCURRENT, "operation " + id + " has already ended")
                    .withRemedy("belt op attach " + id);
        }
        return stored;
    }
}
