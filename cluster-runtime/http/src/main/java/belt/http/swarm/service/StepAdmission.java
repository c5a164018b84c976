package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.swarm.cluster.ReleaseCheck;
import belt.http.swarm.node.ClientRole;
import belt.http.swarm.node.Lookup;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.ResourceAccess.Level;
import belt.model.SecretReferences;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.deploy.request.DeploymentStep;
import belt.model.deploy.request.DeploymentStep.Await;
import belt.model.deploy.request.DeploymentStep.BeginAdoption;
import belt.model.deploy.request.DeploymentStep.CommitAdoption;
import belt.model.deploy.request.DeploymentStep.CreateFile;
import belt.model.deploy.request.DeploymentStep.CreateNetwork;
import belt.model.deploy.request.DeploymentStep.CreateService;
import belt.model.deploy.request.DeploymentStep.FinishAdoption;
import belt.model.deploy.request.DeploymentStep.FinishRelease;
import belt.model.deploy.request.DeploymentStep.KeepCreated;
import belt.model.deploy.request.DeploymentStep.NameImage;
import belt.model.deploy.request.DeploymentStep.OrderNode;
import belt.model.deploy.request.DeploymentStep.ReassignClaims;
import belt.model.deploy.request.DeploymentStep.RelabelFile;
import belt.model.deploy.request.DeploymentStep.ReleaseClaim;
import belt.model.deploy.request.DeploymentStep.ReleasePorts;
import belt.model.deploy.request.DeploymentStep.RemoveFile;
import belt.model.deploy.request.DeploymentStep.RemoveNetwork;
import belt.model.deploy.request.DeploymentStep.RemoveService;
import belt.model.deploy.request.DeploymentStep.ReplaceNetwork;
import belt.model.deploy.request.DeploymentStep.RerunJob;
import belt.model.deploy.request.DeploymentStep.ReserveClaim;
import belt.model.deploy.request.DeploymentStep.RestartService;
import belt.model.deploy.request.DeploymentStep.SkipUnlessReplaced;
import belt.model.deploy.request.DeploymentStep.StoreReleases;
import belt.model.deploy.request.DeploymentStep.StoreTags;
import belt.model.deploy.request.DeploymentStep.UndoAdoption;
import belt.model.deploy.request.DeploymentStep.UpdateService;
import belt.model.image.ClusterImage;
import belt.model.state.StoredSecret;
import belt.spec.ApiError;
import belt.spec.check.FileCheck;
import belt.spec.check.NetworkCheck;
import belt.spec.json.SpecCodec;
import belt.store.Store;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Gives each step of a deployment the checks that a request of its own would get. Specs pass through their JSON form, which validates and
/// normalizes them.
record StepAdmission(Exchange exchange, Store store, String stack) {
    /// @return the step to store
    DeploymentStep admit(DeploymentStep step) {
        switch (step) {
            case CreateService(var spec) -> {
                return new CreateService(admit(spec, null));
            }
            case UpdateService(var id, var spec) -> {
                return new UpdateService(id, admit(spec, changeable(id.value())));
            }
            case CreateNetwork(var spec) -> {
                return new CreateNetwork(admit(spec));
            }
            case ReplaceNetwork replacement -> {
                replacement.services().forEach(this::changeable);
                return new ReplaceNetwork(
                        replacement.id(),
                        admit(replacement.before()),
                        admit(replacement.interim()),
                        admit(replacement.spec()),
                        replacement.users());
            }
            case CreateFile(var sent) -> {
                FileSpec spec = normal(SpecCodec.file(sent.kind()), sent);
                FileCheck.check(spec);
                ReservedObjects.checkFile(exchange, store, spec.kind(), spec.name(), spec.labels());
                return new CreateFile(spec);
            }
            case NameImage(var reference) -> {
                if (ClusterImage.find(reference)
                        .filter(image -> !image.digest().isEmpty())
                        .isEmpty()) {
                    throw ApiError.badRequest(
                            "'" + reference + "' is not a pinned image of the cluster");
                }
            }
            case RemoveService(var id) ->
                    store.read(view -> view.service(id))
                            .ifPresent(service ->
                                    ReservedObjects.checkService(exchange, store, service.spec()));
            case DeploymentStep.SetSecret(var name, var value) -> {
                requireStorable(name);
                StoredSecret.findFault(value)
                        .ifPresent(fault -> {
                            throw ApiError.badRequest("the value of " + name + " " + fault);
                        });
            }
            case DeploymentStep.RemoveSecret(var name) -> requireStorable(name);
            case DeploymentStep.RenewSecrets(var id, _) -> changeable(id.value());
            case ReleasePorts(var id, _) -> changeable(id.value());
            case RestartService(var id) -> changeable(id.value());
            case RerunJob(var id) -> {
                ServiceSpec job = changeable(id.value());
                services().checkSpec(job.forceUpdated(), job);
            }
            case RelabelFile(var id, var labels) -> {
                StoredFile file =
                        store.read(view -> view.file(id))
                                .orElseThrow(() ->
                                        ApiError.notFound("secret or config " + id + " not found"));
                ReservedObjects.checkRelabeling(exchange, store, file, labels);
            }
            case RemoveFile(var id) ->
                    store.read(view -> view.file(id))
                            .ifPresent(file ->
                                    ReservedObjects.checkFile(
                                            exchange,
                                            store,
                                            file.kind(),
                                            file.name(),
                                            file.labels()));
            case ReserveClaim claim -> ClaimsApi.requireName(claim.volume());
            case DeploymentStep.TakeSnapshot(var volumes) ->
                    volumes.forEach(ClaimsApi::requireName);
            case DeploymentStep.PlaceClaim(var volume) -> ClaimsApi.requireName(volume);
            case DeploymentStep.ReturnData _ ->
                    store.read(view ->
                                    view.services().stream()
                                            .map(Service::spec)
                                            .filter(spec ->
                                                    spec.project().equals(stack)
                                                            && spec.backup().isEmpty())
                                            .toList())
                            .forEach(services()::checkRole);
            case StoreReleases(var releases) -> {
                if (releases != null) {
                    ReleaseCheck.check(store, role(), stack, releases);
                }
            }
            case BeginAdoption _,
                    OrderNode _,
                    CommitAdoption _,
                    FinishAdoption _,
                    UndoAdoption _ -> {
                role().require(Level.ADMIN, "adopting project " + stack);
                if (store.read(view -> view.preview(stack)).isPresent()) {
                    throw ApiError.badRequest("the preview " + stack + " cannot adopt containers");
                }
            }
            case Await(var expectations, _) when expectations.isEmpty() ->
                    throw ApiError.badRequest("a step waits for nothing");
            case SkipUnlessReplaced(_, int steps) when steps < 0 ->
                    throw ApiError.badRequest("a step cannot skip " + steps + " others");
            case Await _,
                    SkipUnlessReplaced _,
                    KeepCreated _,
                    RemoveNetwork _,
                    ReleaseClaim _,
                    ReassignClaims _,
                    FinishRelease _,
                    StoreTags _ -> {}
        }
        return step;
    }

    /// A value is part of the command or the environment of its services, so it needs the role that changing them does.
    private void requireStorable(String name) {
        if (!stack.matches("[\\w.-]+") || !SecretReferences.isStorable(name)) {
            throw ApiError.badRequest(
                    "a stored secret needs a project, and the name of a variable");
        }
        store.read(view ->
                        view.services().stream()
                                .map(Service::spec)
                                .filter(spec -> spec.project().equals(stack))
                                .filter(spec ->
                                        SecretReferences.usedBy(
                                                        spec,
                                                        file ->
                                                                view.file(file.id())
                                                                        .map(StoredFile::labels)
                                                                        .orElse(Map.of()))
                                                .contains(name))
                                .toList())
                .forEach(services()::checkRole);
    }

    private ClientRole role() {
        return ClientRole.of(exchange, store);
    }

    private ServiceAdmission services() {
        return new ServiceAdmission(exchange, store);
    }

    private ServiceSpec changeable(String service) {
        ServiceSpec spec = store.read(view -> Lookup.service(view, service)).spec();
        services().checkRole(spec);
        return spec;
    }

    /// The IDs of files are placeholders until the step runs.
    private ServiceSpec admit(ServiceSpec sent, @Nullable ServiceSpec before) {
        ServiceSpec spec = normal(SpecCodec.SERVICE, sent.withFileIds((_, name) -> name));
        services().checkSpec(spec, before);
        return spec.withRegistryAuth(sent.registryAuth());
    }

    private static NetworkSpec admit(NetworkSpec sent) {
        NetworkSpec spec = normal(SpecCodec.NETWORK, sent);
        NetworkCheck.check(spec);
        return spec;
    }

    private static <T> T normal(SpecCodec<T> codec, T spec) {
        return codec.decode(codec.encode(spec));
    }
}
