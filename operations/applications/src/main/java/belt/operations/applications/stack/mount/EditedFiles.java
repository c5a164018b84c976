package belt.operations.applications.stack.mount;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.VersionedNames;
import belt.model.state.StackReleases;
import belt.operations.applications.bind.BindState;
import belt.operations.applications.service.ResourceKind;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.FileStep;
import belt.operations.applications.stack.plan.FileVersions;
import belt.operations.applications.stack.plan.ImageStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The edits to mounted files that a restart delivers. As with Docker Compose, it applies no other change.
///
/// @param uploads stores the versions that the cluster lacks
/// @param local the services as the project's files define them, by name
/// @param bound the versions of secrets and configs that come from local files
public record EditedFiles(StackPlan uploads, Map<String, ServiceSpec> local, List<FileSpec> bound) {
    public static final EditedFiles NONE =
            new EditedFiles(new StackPlan("", List.of()), Map.of(), List.of());

    /// Finds the versions that a deployment would give the files that the services already mount. Changes nothing.
    ///
    /// @param paths the files behind the project's secrets and configs, as in {@link StackReleases.Origin#files}
    /// @throws BeltException.Refused if one differs from the deployed version, whose file is unknown
    public static EditedFiles find(
            ClusterClient manager,
            StackSpec project,
            Map<String, String> paths,
            List<ServiceSummary> services,
            Reporter out) {
        LiveStack live = LiveStack.of(manager);
        StackSpec read = HomeBinds.keepDeployed(manager, project, live, out);
        var binds =
                StackBinds.of(
                        read, BindState.read(manager, live.services(), read.source().binds()), out);
        List<FileSpec> files =
                read.files().stream().filter(file -> paths.containsKey(key(file))).toList();
        StackSpec stack =
                FileVersions.resolve(
                        binds.stack().withFiles(files), live, manager.files()::hasContent);
        List<FileSpec> bound =
                stack.files().stream()
                        .filter(file ->
                                services.stream()
                                        .anyMatch(each -> hasOtherVersion(each.spec(), file)))
                        .filter(file -> isEdit(manager, project.name(), file, paths, out))
                        .toList();
        var edits = new EditedFiles(NONE.uploads, stack.services(), bound);
        List<ServiceSpec> edited =
                services.stream()
                        .map(ServiceSummary::spec)
                        .filter(edits::changes)
                        .map(edits::applyTo)
                        .toList();
        var steps = new ArrayList<StackStep>();
        for (StackStep step : binds.addTo(NONE.uploads, manager).steps()) {
            if (step instanceof ImageStep.ShipFiles upload
                    && edited.stream()
                            .flatMap(spec -> spec.container().projectMounts().stream())
                            .anyMatch(mount ->
                                    mount.image().startsWith(upload.content().image().name()))) {
                steps.add(step);
            }
        }
        bound.stream()
                .filter(file -> live.file(file.kind(), file.name()).isEmpty())
                .filter(file -> edited.stream().anyMatch(spec -> FileVersions.uses(spec, file)))
                .forEach(file -> steps.add(new FileStep.CreateFile(file)));
        return new EditedFiles(new StackPlan(project.name(), steps), edits.local, edits.bound);
    }

    private static String key(FileSpec file) {
        return StackReleases.Origin.key(file.kind(), FileVersions.family(file));
    }

    private static boolean hasOtherVersion(ServiceSpec deployed, FileSpec file) {
        return FileVersions.references(deployed, file.kind())
                .anyMatch(old -> isOtherVersion(file.name(), old.name()));
    }

    private static boolean isOtherVersion(String name, String deployed) {
        return !name.equals(deployed)
                && VersionedNames.withoutVersion(name)
                        .equals(VersionedNames.withoutVersion(deployed));
    }

    /// A restart often lacks the `-f` and `--env-file` options of the deployment, and may then read the development version of a secret.
    private static boolean isEdit(
            ClusterClient manager,
            String stack,
            FileSpec file,
            Map<String, String> paths,
            Reporter out) {
        String key = key(file);
        String deployed =
                manager.resources()
                        .find(StackReleases.KIND, stack)
                        .map(releases -> releases.origin().files().get(key))
                        .orElseThrow(() ->
                                new BeltException.Refused(
                                                StackProblem.CONTENT,
                                                "%s differs from %s, and may have been deployed from another file"
                                                        .formatted(key, paths.get(key)))
                                        .withDetail(
                                                "nothing was restarted; repeat the -f and --env-file options of the deployment, or deploy the file")
                                        .withRemedy("belt compose up -d"));
        if (!deployed.equals(paths.get(key))) {
            out.warnOnce(
                    "%s keeps its content, because it was deployed from %s and not from %s"
                            .formatted(key, deployed, paths.get(key)));
            return false;
        }
        return true;
    }

    public boolean changes(ServiceSpec deployed) {
        return !applyTo(deployed).equals(deployed);
    }

    /// The spec with the new versions, once they are uploaded.
    public ServiceSpec applyTo(ClusterClient manager, ServiceSpec deployed) {
        return changes(deployed) ? ResourceKind.withFileIds(manager, applyTo(deployed)) : deployed;
    }

    private ServiceSpec applyTo(ServiceSpec deployed) {
        ServiceSpec file = local.get(deployed.name());
        if (file == null) {
            return deployed;
        }
        List<ProjectMount> mounts =
                deployed.container().projectMounts().stream()
                        .map(old -> findEdit(old, file).orElse(old))
                        .toList();
        return deployed.changeContainer(container ->
                container
                        .projectMounts(mounts)
                        .secrets(references(deployed, FileKind.SECRET))
                        .configs(references(deployed, FileKind.CONFIG)));
    }

    private static Optional<ProjectMount> findEdit(ProjectMount old, ServiceSpec file) {
        return file.container().projectMounts().stream()
                .filter(next -> next.source().equals(old.source()) && !old.seedOnly())
                .findFirst();
    }

    private List<FileReference> references(ServiceSpec deployed, FileKind kind) {
        return FileVersions.references(deployed, kind)
                .map(old ->
                        newVersions(kind, old.name())
                                .map(name ->
                                        new FileReference(
                                                "",
                                                name,
                                                old.target(),
                                                old.uid(),
                                                old.gid(),
                                                old.mode()))
                                .findFirst()
                                .orElse(old))
                .toList();
    }

    private Stream<String> newVersions(FileKind kind, String deployed) {
        return bound.stream()
                .filter(file -> file.kind() == kind)
                .map(FileSpec::name)
                .filter(name -> isOtherVersion(name, deployed));
    }
}
