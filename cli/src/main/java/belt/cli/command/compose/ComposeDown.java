package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.DeletedData;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.stack.PreviewDown;
import belt.cli.command.stack.RemovalRun;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.LocalVolume;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.state.ProjectPreview;
import belt.model.state.StackReleases;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.adoption.Adopter;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.OneOff;
import belt.operations.applications.project.ProjectRemoval;
import belt.operations.applications.project.RemovalScope;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.image.TagRecorder;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.VolumeDeletion;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// `belt compose down`.
final class ComposeDown implements Command {
    private enum Rmi {
        LOCAL,
        ALL
    }

    private final Opt<Boolean> volumes =
            Opt.flag("-v, --volumes")
                    .help("also delete named and anonymous volumes (risk: data-loss)");
    private final Opt<Boolean> removeOrphans =
            Opt.flag("--remove-orphans")
                    .help(
                            "also remove one-off containers and services that the files do not define");
    private final Opt<Duration> stopTimeout = ComposeStop.timeoutOption("-t");
    private final Opt<Rmi> rmi =
            Opt.of("--rmi", "TYPE", text -> Globals.choice(Rmi.values(), text))
                    .help("also remove images: local for those that were built, or all");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose down",
                                "Remove the services and networks of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(volumes, removeOrphans, stopTimeout, rmi)
                        .example("belt compose down", "remove the project but keep its volumes")
                        .example(
                                "belt compose down -v -y --accept-risk data-loss",
                                "also delete the volumes, without prompting")
                        .note(
                                "External volumes and the data in bind mounts are never deleted. Without -v, the releases and their secrets are kept for rollbacks. A preview is always removed with its data.");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        String name = project.name(call);
        ClusterClient manager = call.apis().manager().client();
        project.requireSelectedEnvironment(call);
        manager.deployments().requireSupport();
        Adopter adopter = new ApplicationsWiring(call.invocation()).adopter();
        if (adopter.findUnfinished(name).isPresent()) {
            return undoAdoption(call, name, adopter);
        }
        LiveStack live = LiveStack.of(manager);
        Optional<ProjectPreview> preview = manager.projectPreviews().find(name);
        if (preview.isPresent() && call.arguments().isEmpty()) {
            var whole = new PreviewDown(call, preview.get());
            return Execution.of(call, whole.planned())
                    .namingCluster()
                    .showing(call.out()::applied)
                    .run(whole::execute);
        }
        Optional<StackReleases> releases = manager.resources().find(StackReleases.KIND, name);
        RemovalScope scope = scope(call, live.of(name), releases.orElse(StackReleases.NONE));
        boolean orphans = call.has(removeOrphans) || project.removesOrphans(call);
        boolean reset = call.has(volumes) && call.arguments().isEmpty();

        boolean hasReleases =
                releases.isPresent()
                        || live.of(name).services().stream()
                                .anyMatch(each -> !OneOff.isOne(each.spec()));
        var removal =
                ProjectRemoval.of(
                        name,
                        live,
                        service -> scope.selects(service, orphans),
                        hasReleases && !reset);
        Map<String, ServiceSpec> images = findImages(call, scope, removal);
        VolumeDeletion deletion = new DataWiring(call.invocation()).volumeDeletion();
        List<VolumeDeletion.Target> targets =
                call.has(volumes) ? findVolumes(call, deletion, scope, removal) : List.of();
        var changes = new ArrayList<>(removal.plan().planned());
        RemovalRun run = RemovalRun.check(call, List.of(removal.plan()));
        changes.addAll(run.ports().plan());
        images.keySet().forEach(image -> changes.add(PlannedChange.remove("image", image, "")));
        if (reset && releases.isPresent() && live.of(name).isEmpty()) {
            changes.add(PlannedChange.remove("releases", name, ""));
        }
        targets.forEach(each ->
                changes.add(
                        PlannedChange.remove(
                                "volume", each.volume(), Phrase.note("with its data"))));
        if (call.arguments().isEmpty() && !removal.kept().isEmpty()) {
            call.out()
                    .warn(
                            "not removed: "
                                    + Risks.named(removal.kept())
                                    + "; select them with --profile or --remove-orphans");
        }
        if (!call.has(volumes)
                && live.of(name).services().stream()
                        .flatMap(each -> each.spec().container().mounts().stream())
                        .anyMatch(mount -> AnonymousVolumes.isAnonymous(mount.source()))) {
            call.out()
                    .warn(
                            "unlike in Docker Compose, the next deployment reuses anonymous volumes; to delete one, use belt volume rm");
        }
        if (call.has(volumes) && removal.kept().isEmpty()) {
            warnAboutBinds(call, name, manager);
        }
        return Execution.of(call, changes)
                .namingCluster()
                .unlessUnchanged(call.out()::nothingToDo)
                .showing(call.out()::announce)
                .deploying(run.deployment())
                .guarded(() -> {
                    if (!targets.isEmpty()) {
                        new DeletedData(call)
                                .showVolumes(
                                        targets.stream()
                                                .map(VolumeDeletion.Target::volume)
                                                .toList());
                        call.risks()
                                .accept(
                                        "the data in "
                                                + Risks.named(
                                                        targets.stream()
                                                                .map(VolumeDeletion.Target::volume)
                                                                .toList())
                                                + " will be deleted",
                                        Risk.DATA_LOSS);
                    }
                })
                .run(() -> {
                    stop(call, scope, removal);
                    run.execute(removal.plan());
                    removeImages(call, images);
                    for (VolumeDeletion.Target target : targets) {
                        deletion.delete(target);
                    }
                    if (call.out().structured()) {
                        changes.forEach(call.out()::plan);
                        call.out().expectResults();
                    }
                });
    }

    /// With Compose, a project is reset by `down -v` and deleting its data directories.
    private static void warnAboutBinds(Call call, String name, ClusterClient manager) {
        // A renamed project's volumes have its former name.
        List<String> inherited =
                manager.volumes().reported().values().stream()
                        .flatMap(report -> report.volumes().stream())
                        .filter(volume ->
                                volume.bind() != null
                                        && volume.bind().users().stream()
                                                .anyMatch(user -> user.project().equals(name)))
                        .map(LocalVolume::name)
                        .toList();
        List<String> kept =
                manager.volumes().claims().stream()
                        .map(claim -> claim.volume())
                        .filter(volume ->
                                inherited.contains(volume)
                                        || (volume.startsWith(name + ProjectMount.VOLUME_INFIX)
                                                && !ProjectMount.isNodePath(volume)))
                        .toList();
        if (!kept.isEmpty()) {
            call.out()
                    .warn(
                            "bind mount data remains in "
                                    + Risks.named(kept)
                                    + " even if you delete the local directories; to delete it, use belt volume rm");
        }
    }

    private RemovalScope scope(Call call, LiveStack own, StackReleases releases)
            throws InterruptedException {
        List<ServiceSpec> deployed =
                Stream.concat(
                                own.services().stream().map(ServiceSummary::spec),
                                releases.savedSpecs())
                        .filter(spec -> !OneOff.isOne(spec))
                        .toList();
        // Only the files know the volumes of a project whose releases are gone.
        if (!project.isNameOnly(call) || (deployed.isEmpty() && call.has(volumes))) {
            return RemovalScope.ofFiles(
                    project.read(call, call.arguments()), call.arguments(), deployed);
        }
        DeployedProject names = project.deployed(call);
        List<String> named =
                own.services().stream()
                        .filter(each -> call.arguments().contains(names.key(each)))
                        .map(ServiceSummary::name)
                        .toList();
        return RemovalScope.ofName(
                service -> call.arguments().isEmpty() || named.contains(service),
                deployed,
                releases.prerequisites());
    }

    /// Dependents exit before their dependencies. A service that cannot be stopped first is still removed.
    private void stop(Call call, RemovalScope scope, ProjectRemoval removal)
            throws InterruptedException {
        List<ServiceSummary> services =
                removal.removed().stream().filter(each -> each.running() > 0).toList();
        try {
            project.deployed(call)
                    .lifecycle()
                    .stop(services, scope.graph(), call.find(stopTimeout).orElse(null), _ -> {});
        } catch (BeltException.OperationFailed
                | BeltException.InvalidInput
                | BeltException.Refused
                | BeltException.NotFound e) {
            call.out()
                    .warn(
                            "removing services without waiting for their containers: "
                                    + e.getMessage());
        }
    }

    /// The services by the name of their image. Pushed images are kept, because the cluster may have the only copy.
    private Map<String, ServiceSpec> findImages(
            Call call, RemovalScope scope, ProjectRemoval removal) {
        var images = new TreeMap<String, ServiceSpec>();
        for (ServiceSpec spec : call.given(rmi) ? scope.images() : List.<ServiceSpec>of()) {
            String image = spec.image().replaceFirst("@.*", "");
            if (!removal.isUsed(image)
                    && ClusterImage.find(image)
                            .map(ClusterImage::isBuild)
                            .orElse(call.get(rmi) == Rmi.ALL && !HelloSource.makes(image))) {
                images.put(image, spec);
            }
        }
        return images;
    }

    private static void removeImages(Call call, Map<String, ServiceSpec> images)
            throws InterruptedException {
        new TagRecorder(call.apis().recentManager()).forget(images.values());
        for (String image : images.keySet()) {
            if (ClusterImage.find(image).isPresent()) {
                new ApplicationsWiring(call.invocation()).imageDelivery().untag(image);
            }
        }
    }

    private List<VolumeDeletion.Target> findVolumes(
            Call call, VolumeDeletion deletion, RemovalScope scope, ProjectRemoval removal)
            throws InterruptedException {
        var unused = new ArrayList<VolumeDeletion.Target>();
        for (VolumeDeletion.Target target : deletion.find(scope.volumes())) {
            if (removal.isMounted(target.volume())) {
                call.out().warn("volume " + target.volume() + " is kept: another service uses it");
            } else if (project.isNameOnly(call)
                    && !target.volume().startsWith(project.name(call) + "_")) {
                // It may belong to another project.
                call.out()
                        .warn(
                                "volume "
                                        + target.volume()
                                        + " is kept: it is not named after project "
                                        + project.name(call)
                                        + "; belt volume rm deletes it");
            } else {
                unused.add(target);
            }
        }
        return unused;
    }

    private int undoAdoption(Call call, String name, Adopter adopter) throws InterruptedException {
        if (call.has(volumes) || !call.arguments().isEmpty()) {
            throw new BeltException.Refused(
                            DeploymentProblem.ADOPTION,
                            "the adoption of project "
                                    + name
                                    + " is unfinished, so it can only be resumed or undone as a whole")
                    .withRemedy("belt compose down");
        }
        return Execution.of(
                        call,
                        PlannedChange.update(
                                "project",
                                name,
                                Phrase.of(
                                        "adopt.undo",
                                        "undo the unfinished adoption, and restore the containers of Docker Compose")))
                .namingCluster()
                .showing(call.out()::announce)
                .run(() ->
                        new ApplicationsWiring(call.invocation())
                                .deployer()
                                .deploy(adopter.undoing(name)));
    }
}
