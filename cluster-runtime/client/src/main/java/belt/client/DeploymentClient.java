package belt.client;

import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.codec.RecordCodec;
import belt.model.SnapshotCost;
import belt.model.TypedResource;
import belt.model.deploy.Report;
import belt.model.deploy.WaitRequest;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.preview.ConfirmedDeployment;
import belt.model.state.DataSnapshot;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Deployments, and waits for services. The methods that pass on reports return at the last one, or earlier if the leader changes.
public final class DeploymentClient {
    private static final String PATH = "/belt/v1/deployments";

    private final ApiRequests api;

    DeploymentClient(ApiRequests api) {
        this.api = api;
    }

    /// For a command that changes something before it submits or waits.
    ///
    /// @throws BeltException.Refused if the managers have to be upgraded first
    public void requireSupport() {
        if (!isSupported()) {
            throw new BeltException.Refused(
                            ClientProblem.NOT_UNDERSTOOD,
                            "the managers' beltd is too old for this command")
                    .withDetail("nothing was changed; upgrade the cluster first")
                    .withRemedy("belt upgrade");
        }
    }

    public boolean isSupported() {
        return api.getObject(Read.LEADER_FEATURES.target())
                .texts("Features")
                .contains(DeploymentRequest.FEATURE);
    }

    /// Can be repeated.
    ///
    /// @throws BeltException the refusal that a request for one of its steps would get
    public ConfirmedDeployment.Receipt submit(ConfirmedDeployment deployment) {
        byte[] body = withinLimit(RecordCodec.of(ConfirmedDeployment.class).encode(deployment));
        return api.payload(
                ConfirmedDeployment.Receipt.class, api.object(api.send("POST", PATH, body).body()));
    }

    static byte[] withinLimit(byte[] body) {
        if (body.length > DeploymentRequest.MAX_BYTES) {
            throw new BeltException.InvalidInput(
                            ClientProblem.REFUSED,
                            "the deployment has %s, but the limit is %s"
                                    .formatted(
                                            new ByteSize(body.length),
                                            new ByteSize(DeploymentRequest.MAX_BYTES)))
                    .withDetail(
                            "create large secrets and configs separately, and declare them as external");
        }
        return body;
    }

    /// @param untilApplied whether to stop when the deployment has made its changes
    public void follow(String id, boolean untilApplied, Consumer<Report> reports) {
        read(PATH + "/" + ApiRequests.word(id) + (untilApplied ? "?applied=1" : ""), reports);
    }

    public void cancel(String id) {
        api.post(PATH + "/" + ApiRequests.word(id) + "/cancel");
    }

    /// The snapshots that the deployments of a stack have taken, the oldest first. Each has its deployment's ID as its name.
    public List<TypedResource<DataSnapshot>> snapshots(String stack) {
        return new ResourceClient(api)
                .list(DataSnapshot.KIND).stream()
                        .filter(each -> each.value().stack().equals(stack))
                        .sorted(Comparator.comparingLong(each -> each.value().order()))
                        .toList();
    }

    /// What snapshots of claimed volumes would take. Omits the volumes whose nodes do not answer.
    public List<SnapshotCost> snapshotCosts(Collection<String> volumes) {
        return api
                .getList(
                        "/belt/v1/snapshot-costs?"
                                + volumes.stream()
                                        .map(each -> "volume=" + ApiRequests.word(each))
                                        .collect(Collectors.joining("&")))
                .stream()
                .map(each -> api.payload(SnapshotCost.class, each))
                .toList();
    }

    public void await(WaitRequest request, Consumer<Report> reports) {
        read(
                "/belt/v1/waits?request="
                        + Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(RecordCodec.of(WaitRequest.class).encode(request)),
                reports);
    }

    private void read(String path, Consumer<Report> reports) {
        api.forEach(path, each -> reports.accept(api.payload(Report.class, each)));
    }
}
