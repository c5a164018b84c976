package belt.control.secret;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Secret;
import belt.core.StackLabel;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.backup.RepositoryRequest;
import belt.model.state.StoredSecret;
import belt.pki.storage.DataKey;
import belt.store.View;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// The stored secrets of one project, and who uses them.
public record StoredSecrets(View view, String project) {
    public Optional<StoredResource> find(String name) {
        return view.resource(StoredSecret.KIND, StoredSecret.resourceName(project, name));
    }

    /// @throws BeltException.InvalidInput if there is none of this name
    public StoredResource require(String name) {
        return find(name)
                .orElseThrow(() ->
                        new BeltException.InvalidInput(
                                ControlProblem.FILE_MISSING,
                                project.isEmpty()
                                        ? "only the services of a project can use the stored secret "
                                                + name
                                        : "project %s has no stored secret %s; set it with belt secret set -p %1$s %2$s"
                                                .formatted(project, name)));
    }

    public Secret value(StoredResource stored) {
        return Secret.of(
                new String(
                        key(view).open(stored.sealed(), stored.secretId()).toArray(),
                        StandardCharsets.UTF_8));
    }

    /// The content of a secret or config with its references in place.
    public static Bytes unresolved(View view, StoredFile file) {
        return key(view).open(file.sealed(), file.id());
    }

    static DataKey key(View view) {
        return DataKey.of(Objects.requireNonNull(view.cluster()).dataKey());
    }

    /// @throws BeltException.InvalidInput if one is missing
    public SecretValues values(Collection<String> names) {
        var values = new HashMap<String, Secret>();
        long version = 0;
        for (String name : names) {
            StoredResource stored = require(name);
            values.put(name, value(stored));
            version = Math.max(version, stored.meta().version());
        }
        return new SecretValues(values, version);
    }

    /// The content of a secret or config as a service gets it. The jobs that restore a volume belong to no project, and use the secrets of its
    /// backup job.
    ///
    /// @throws BeltException.InvalidInput if it refers to a stored secret that is missing, or belongs to another project
    public static Bytes content(View view, ServiceSpec service, StoredFile file) {
        Bytes content = unresolved(view, file);
        List<String> names = SecretReferences.inFile(file.labels());
        if (names.isEmpty()) {
            return content;
        }
        String owner = file.labels().getOrDefault(StackLabel.NAME, "");
        if (!owner.equals(service.project())
                && !(service.project().isEmpty() && RepositoryRequest.isJob(service))) {
            throw new BeltException.InvalidInput(
                    ControlProblem.INVALID_SPEC,
                    "service %s cannot mount %s %s, which has a stored secret of project %s"
                            .formatted(service.name(), file.kind(), file.name(), owner));
        }
        Map<String, Secret> values = new StoredSecrets(view, owner).values(names).values();
        return Bytes.of(
                SecretReferences.resolve(
                                new String(content.toArray(), StandardCharsets.UTF_8),
                                name ->
                                        values.getOrDefault(
                                                        name, Secret.of(SecretReferences.to(name)))
                                                .reveal())
                        .getBytes(StandardCharsets.UTF_8));
    }

    /// @throws BeltException.InvalidInput if a task of the service could not get one of the values that it refers to
    public static void check(View view, ServiceSpec spec) {
        SecretReferences.in(spec.container())
                .forEach(new StoredSecrets(view, spec.project())::require);
        spec.container()
                .files()
                .flatMap(file -> view.file(file.id()).stream())
                .filter(file -> file.labels().containsKey(SecretReferences.LABEL))
                .forEach(file -> content(view, spec, file));
    }

    public static Set<String> usedBy(View view, ServiceSpec spec) {
        return SecretReferences.usedBy(
                spec, file -> view.file(file.id()).map(StoredFile::labels).orElse(Map.of()));
    }

    /// The services that use a stored secret, or still run a task that does.
    public List<Service> users(String name) {
        return view.services().stream()
                .filter(service -> service.spec().project().equals(project))
                .filter(service ->
                        usedBy(view, service.spec()).contains(name)
                                || hasTask(service, name, Long.MAX_VALUE))
                .toList();
    }

    /// Whether the service has a task that uses one of the stored secrets, and whose spec is older than its value.
    public boolean isBehind(Service service, List<String> names) {
        return names.stream()
                .anyMatch(name ->
                        find(name)
                                .filter(stored -> hasTask(service, name, stored.meta().version()))
                                .isPresent());
    }

    private boolean hasTask(Service service, String name, long before) {
        return view.tasksOf(service.id()).stream()
                .filter(task ->
                        !task.state().terminal() && !task.desired().after(TaskState.RUNNING))
                .map(Task::specVersion)
                .distinct()
                .filter(version -> version < before)
                .flatMap(version -> view.spec(service.id(), version).stream())
                .anyMatch(spec -> usedBy(view, spec).contains(name));
    }
}
