package belt.control.project;

import belt.control.volume.PreviewDisks;
import belt.core.StackLabel;
import belt.model.Network;
import belt.model.Service;
import belt.model.ServiceVolumes;
import belt.model.VolumeClaim;
import belt.model.backup.VolumeHandover;
import belt.model.deploy.DeploymentState;
import belt.model.project.Confinement;
import belt.model.state.CompletedAdoption;
import belt.model.state.Maintenance;
import belt.model.state.OpenAdoption;
import belt.model.state.PreviewRequest;
import belt.model.state.ProjectPreview;
import belt.model.state.StackReleases;
import belt.model.state.StoredSecret;
import belt.store.View;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Tells whether a cluster has room for a preview, and whether its name is free: its removal takes everything under that name.
record PreviewName(View view, PreviewRequest request) {
    Optional<String> findObstacle() {
        long others =
                view.previews().stream()
                        .filter(each -> !each.isEnding() && !each.stack().equals(request.stack()))
                        .count();
        return others < ProjectPreview.MAX_PREVIEWS
                ? findUse()
                : Optional.of(
                        "the cluster already has %d previews, which is the limit; remove one with belt stack rm NAME"
                                .formatted(others));
    }

    private Optional<String> findUse() {
        String stack = request.stack();
        Predicate<String> reserved = Confinement.of(request)::reserves;
        Stream<Stream<String>> uses =
                Stream.of(
                        view.services().stream()
                                .map(Service::spec)
                                .filter(spec ->
                                        isUnder(spec.name(), spec.labels())
                                                || new ServiceVolumes(spec)
                                                        .named().stream().anyMatch(reserved))
                                .map(spec -> "service " + spec.name()),
                        view.networks().stream()
                                .map(Network::spec)
                                .filter(spec -> isUnder(spec.name(), spec.labels()))
                                .map(spec -> "network " + spec.name()),
                        view.files().stream()
                                .filter(file -> isUnder(file.name(), file.labels()))
                                .map(file -> file.kind() + " " + file.name()),
                        Stream.concat(
                                        view.claims().stream().map(VolumeClaim::volume),
                                        view.resources(VolumeHandover.KIND).stream()
                                                .map(VolumeHandover.KIND::decode)
                                                .filter(VolumeHandover::isUndecided)
                                                .flatMap(each -> each.volumes().stream()))
                                .filter(reserved)
                                .map(volume -> "volume " + volume),
                        PreviewDisks.findExisting(view, reserved).stream(),
                        view.resources(StoredSecret.KIND).stream()
                                .filter(each -> each.name().startsWith(StoredSecret.prefix(stack)))
                                .map(each -> "the stored secret " + each.name()),
                        view.resource(StackReleases.KIND, stack).stream()
                                .map(_ -> "the releases of a removed project"),
                        view.find(Maintenance.KIND, stack).filter(Maintenance::isOn).stream()
                                .map(_ -> "a maintenance page"),
                        Stream.of(OpenAdoption.KIND, CompletedAdoption.KIND)
                                .flatMap(kind -> view.resource(kind, stack).stream())
                                .map(_ -> "an adopted project"),
                        PreviewRemoval.unfinishedDeployments(view, stack).stream()
                                .map(each -> DeploymentState.operation(each.name())));
        return uses.flatMap(each -> each)
                .findFirst()
                .map(use ->
                        "a preview needs an unused name, but %s is used by %s"
                                .formatted(stack, use));
    }

    private boolean isUnder(String name, Map<String, String> labels) {
        return Confinement.of(request).reserves(name)
                || request.stack().equalsIgnoreCase(labels.get(StackLabel.NAME));
    }
}
