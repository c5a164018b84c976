package belt.control.preview;

import belt.control.deploy.ObjectWrites;
import belt.control.ops.ServiceClaims;
import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.model.FileKind;
import belt.model.Meta;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.model.preview.Proposal;
import belt.store.Action;
import belt.store.View;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Changes the objects of a {@link ClusterCopy} with the operations of the API and of deployments, whose refusals it lets pass.
final class TrialWrites {
    private final ClusterCopy copy;
    private final View view;
    private final ObjectWrites objects;
    private final Proposal proposal;
    private final boolean readsSecrets;

    /// Whether an earlier step frees a network's name or subnet in a way that the copy cannot follow.
    private boolean freesNetworks;

    /// @param readsSecrets whether the client may learn why a secret does not suit a route
    TrialWrites(ClusterCopy copy, Proposal proposal, boolean readsSecrets) {
        this.copy = copy;
        this.view = copy.view();
        this.objects = copy.objects();
        this.proposal = proposal;
        this.readsSecrets = readsSecrets;
    }

    /// @param before null for a new service
    void put(@Nullable Service before, ServiceSpec spec, Proposal.Write write) {
        if (proposal.intent() == Proposal.Intent.PLACEMENT) {
            storeUnchecked(spec);
            return;
        }
        store(
                spec,
                () -> {
                    if (before == null) {
                        var _ = objects.services().create(objects.platforms().forCreation(spec));
                    } else if (write == Proposal.Write.ROLLBACK) {
                        objects.services().rollback(before.id(), before.meta().version());
                    } else {
                        objects.change(copy.log(), before, _ -> spec);
                    }
                });
    }

    void remove(Service service) {
        copy.delete(List.copyOf(view.tasksOf(service.id())));
        copy.apply(new Action.RemoveService(service.id()));
    }

    void release(String volume) {
        copy.apply(new Action.RemoveClaim(volume, Action.ANY_VERSION));
    }

    /// Waits, releases and orders to nodes have no effect here.
    void apply(String stack, DeploymentStep step) {
        switch (step) {
            case DeploymentStep.SetSecret(var name, var value) ->
                    objects.setSecret(copy.log(), stack, name, value);
            case DeploymentStep.RemoveSecret(var name) ->
                    objects.removeSecret(copy.log(), stack, name);
            case DeploymentStep.CreateService(var spec) ->
                    store(spec, () -> objects.create(copy.log(), spec));
            case DeploymentStep.UpdateService(var id, var spec) when view.service(id).isPresent() ->
                    store(spec, () -> objects.update(copy.log(), id, spec));
            case DeploymentStep.ReleasePorts(var id, var ports) when view.service(id).isPresent() ->
                    objects.releasePorts(copy.log(), id, ports);
            case DeploymentStep.RemoveService(var id) -> view.service(id).ifPresent(this::remove);
            case DeploymentStep.CreateNetwork(var spec) -> create(spec);
            case DeploymentStep.RemoveNetwork _,
                    DeploymentStep.ReplaceNetwork _,
                    DeploymentStep.BeginAdoption _ ->
                    freesNetworks = true;
            case DeploymentStep.CreateFile(var spec) -> objects.files(copy.log()).create(spec);
            // As with Docker, a file that is in use does not keep the rest of a stack from being
            // removed.
            case DeploymentStep.RemoveFile(var id) -> copy.apply(new Action.RemoveFile(id));
            case DeploymentStep.ReserveClaim claim when view.claim(claim.volume()).isEmpty() ->
                    copy.claim(claim.volume(), claim.node());
            case DeploymentStep.ReassignClaims(var volumes, _, NodeId to) ->
                    volumes.forEach(volume -> copy.claim(volume, to));
            case DeploymentStep.ReleaseClaim(var volume) -> release(volume);
            default -> {}
        }
    }

    private void create(NetworkSpec spec) {
        try {
            var _ = copy.networks().create(spec);
        } catch (BeltException e) {
            if (proposal.provisional() && e.code() == ControlProblem.MANAGER_TOO_OLD) {
                return;
            }
            if (!freesNetworks) {
                throw e;
            }
            if (view.networkByName(spec.name()).isEmpty()) {
                var _ = copy.networks().create(spec.withoutAllocations());
            }
        }
    }

    private void store(ServiceSpec spec, Runnable write) {
        try {
            write.run();
        } catch (BeltException e) {
            boolean route = e.code() == ControlProblem.BAD_ROUTE;
            boolean mendable =
                    route
                            || e.code() == ControlProblem.MANAGER_TOO_OLD
                            || e.code() == ControlProblem.NETWORK_MISSING;
            boolean secret =
                    route && spec.settings().routeFiles(FileKind.SECRET).findAny().isPresent();
            boolean enlarged = freesNetworks && e.code() == ControlProblem.NETWORK_FULL;
            if (!(mendable && proposal.provisional()) && !(secret && !readsSecrets) && !enlarged) {
                throw e;
            }
            objects.services().requireCapacity(spec);
            storeUnchecked(spec);
        }
    }

    /// Networks that do not exist restrict nothing.
    private void storeUnchecked(ServiceSpec sent) {
        List<NetworkAttachmentConfig> known =
                sent.task().networks().stream()
                        .map(each ->
                                view.networkByName(each.target())
                                        .map(network ->
                                                new NetworkAttachmentConfig(
                                                        network.id(), List.of(), Map.of()))
                                        .orElse(each))
                        .toList();
        ServiceSpec spec = sent.changeTask(task -> task.withNetworks(known));
        Service after =
                view.serviceByName(spec.name())
                        .map(before -> before.withSpec(spec))
                        .orElseGet(() ->
                                new Service(
                                        new ServiceId("proposed " + spec.name()),
                                        Meta.NEW,
                                        spec,
                                        0,
                                        null,
                                        0,
                                        List.of(),
                                        null,
                                        0));
        ServiceClaims.released(view, after).forEach(copy::apply);
        copy.apply(new Action.PutService(after, Action.ANY_VERSION));
    }
}
