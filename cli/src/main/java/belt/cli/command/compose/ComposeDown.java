package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.stack.DeployRun;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.ProjectMount;
import belt.model.ServiceVolumes;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.adoption.Adopter;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ProjectVolumes;
import belt.operations.applications.deploy.DeploymentPorts;
import belt.operations.applications.project.ProjectRemoval;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackProblem;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.VolumeDeletion;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// `belt compose down`.
final class ComposeDown implements Command {
    private final Opt<Boolean> volumes =
            Opt.flag("-v, --volumes")
                    .help("also delete named and anonymous volumes (risk: data-loss)");
    private final Opt<Boolean> removeOrphans =
            Opt.flag("--remove-orphans").help("also remove services that the files do not define");
    private final Opt<Integer> stopTimeout =
            Opt.number("-t", "SECONDS")
                    .help("accepted for compatibility; stop_grace_period applies instead");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose down",
                                "Remove the services and networks of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(volumes, removeOrphans, stopTimeout)
                        .example("belt compose down", "remove the project but keep its volumes")
                        .example(
                                "belt compose down -v -y --accept-risk data-loss",
                                "also delete the volumes, without prompting")
                        .note("External volumes and the data in bind mounts are never deleted.");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        String name = project.name(call);
        if (call.given(stopTimeout)) {
            call.out()
                    .warn(
                            "-t has no effect: each container gets the stop_grace_period with which it was deployed (10s by default)");
        }
        ClusterClient manager = call.apis().manager().client();
        Adopter adopter = new ApplicationsWiring(call.invocation()).adopter();
        if (adopter.findUnfinished(name).isPresent()) {
            return undoAdoption(call, name, adopter);
        }
        LiveStack live = LiveStack.of(manager);
        var removal = ProjectRemoval.of(name, live, selection(call, name, manager));
        VolumeDeletion deletion = new DataWiring(call.invocation()).volumeDeletion();
        List<VolumeDeletion.Target> targets =
                call.has(volumes) ? findVolumes(call, deletion, removal) : List.of();
        var changes = new ArrayList<>(removal.plan().planned());
        DeploymentPorts ports = DeployRun.portsOfRemoval(call, List.of(removal.plan()));
        changes.addAll(ports.plan());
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
                .guarded(() -> {
                    if (!targets.isEmpty()) {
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
                    DeployRun.remove(call, removal.plan(), ports);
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
        List<String> kept =
                manager.volumes().claims().stream()
                        .map(claim -> claim.volume())
                        .filter(volume ->
                                volume.startsWith(name + ProjectMount.VOLUME_INFIX)
                                        && !ProjectMount.isNodePath(volume))
                        .toList();
        if (!kept.isEmpty()) {
            call.out()
                    .warn(
                            "bind mount data remains in "
                                    + Risks.named(kept)
                                    + " even if you delete the local directories; to delete it, use belt volume rm");
        }
    }

    private Predicate<String> selection(Call call, String name, ClusterClient manager) {
        if (project.isNameOnly(call)) {
            List<String> named =
                    project.deployed(call).services(manager, call.arguments()).stream()
                            .map(ServiceSummary::name)
                            .toList();
            return service -> call.arguments().isEmpty() || named.contains(service);
        }
        Compose compose = project.read(call, call.arguments());
        Set<String> named = compose.serviceNames(name, call.arguments());
        Set<String> active = compose.serviceNames(name, compose.services());
        Set<String> inactive = compose.serviceNames(name, compose.inactiveServices());
        return service ->
                active.contains(service)
                        ? named.isEmpty() || named.contains(service)
                        : call.has(removeOrphans) && !inactive.contains(service);
    }

    private List<VolumeDeletion.Target> findVolumes(
            Call call, VolumeDeletion deletion, ProjectRemoval removal)
            throws InterruptedException {
        Compose compose = project.read(call, call.arguments());
        Predicate<String> own =
                ProjectVolumes.of(
                        compose,
                        call.arguments().isEmpty() ? compose.services() : call.arguments());
        var unused = new ArrayList<VolumeDeletion.Target>();
        for (VolumeDeletion.Target target : deletion.find(own)) {
            if (includes(removal.mounted(), target.volume())) {
                call.out().warn("volume " + target.volume() + " is kept: another service uses it");
            } else if (project.isNameOnly(call)
                    && !target.volume().startsWith(compose.name() + "_")) {
                // the file in this directory may belong to another project
                call.out()
                        .warn(
                                "volume "
                                        + target.volume()
                                        + " is kept: it is not named after project "
                                        + compose.name()
                                        + "; belt volume rm deletes it");
            } else {
                unused.add(target);
            }
        }
        return unused;
    }

    private static boolean includes(Set<String> names, String volume) {
        return names.stream().anyMatch(name -> ServiceVolumes.matches(name, volume));
    }

    private int undoAdoption(Call call, String name, Adopter adopter) throws InterruptedException {
        if (call.has(volumes) || !call.arguments().isEmpty()) {
            throw new BeltException.Refused(
                            StackProblem.ADOPTION,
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
                .run(() -> adopter.undo(name));
    }
}
