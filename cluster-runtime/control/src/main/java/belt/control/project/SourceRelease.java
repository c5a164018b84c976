package belt.control.project;

import belt.control.secret.StoredSecrets;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.StackLabel;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.SecretReferences;
import belt.model.ServiceName;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.Expectation;
import belt.model.deploy.Expectation.Goal;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.project.Confined;
import belt.model.project.Confinement;
import belt.model.state.ProjectPreview;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.store.View;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// The deployment that starts the source's current release in a closed preview. Valid only while the view may be read.
final class SourceRelease {
    private static final String VERSION_OF = "belt.version-of";
    private static final int MAX_FILE_NAME = 64;

    private final View view;
    private final ProjectPreview preview;
    private final Confinement confinement;
    private final SourceProject source;
    private final Set<StoredFile> backupSecrets;
    private final Map<String, NetworkSpec> networks = new TreeMap<>();
    private final Map<String, FileSpec> files = new TreeMap<>();

    /// By the names of the source's services.
    private final Map<String, ServiceSpec> services = new LinkedHashMap<>();

    private final List<String> notes = new ArrayList<>();

    SourceRelease(View view, ProjectPreview preview) {
        this.view = view;
        this.preview = preview;
        this.confinement = Confinement.of(preview.request());
        this.source = new SourceProject(view, preview.request());
        this.backupSecrets = source.backupSecrets();
        source.running().forEach(this::add);
    }

    private void add(ServiceSpec original) {
        Confined<ServiceSpec> confined = source.counterpart(original);
        ServiceSpec spec = confined.spec();
        List<String> dropped =
                confined.dropped().stream()
                        .filter(each -> !each.startsWith(Confined.SHARED_VOLUME))
                        .toList();
        if (!dropped.isEmpty()) {
            notes.add(
                    (spec == null ? "%s does not run, because it is %s" : "%s runs without %s")
                            .formatted(original.name(), String.join("; ", dropped)));
        }
        if (spec == null) {
            return;
        }
        original.task().networks().stream()
                .flatMap(each -> view.network(each.target()).stream())
                .map(network -> Objects.requireNonNull(confinement.confine(network.spec()).spec()))
                .forEach(network -> networks.put(network.name(), network));
        services.put(
                original.name(),
                spec.changeContainer(container ->
                        container
                                .secrets(
                                        spec.container().secrets().stream().map(this::own).toList())
                                .configs(
                                        spec.container().configs().stream()
                                                .map(this::own)
                                                .toList())));
    }

    /// An external file is shared, unless it opens a backup.
    private FileReference own(FileReference reference) {
        StoredFile file = view.file(reference.id()).orElse(null);
        if (file == null
                || !(file.labels().containsKey(StackLabel.NAME) || backupSecrets.contains(file))) {
            return reference;
        }
        String name = fileName(file.name());
        Map<String, String> labels = confinement.labeled(file.labels());
        labels.computeIfPresent(VERSION_OF, (_, family) -> fileName(family));
        Bytes content = StoredSecrets.unresolved(view, file);
        if (backupSecrets.contains(file)) {
            labels.remove(SecretReferences.LABEL);
            content = Bytes.of(RandomId.next().getBytes(StandardCharsets.US_ASCII));
            notes.add(
                    "%s has a random value, because a backup uses %s".formatted(name, file.name()));
        }
        files.put(file.id(), new FileSpec(file.kind(), name, labels, file.template(), content));
        return new FileReference(
                "", name, reference.target(), reference.uid(), reference.gid(), reference.mode());
    }

    private String fileName(String name) {
        String own = confinement.ownName(name);
        return own.length() > MAX_FILE_NAME ? ServiceName.hashed(own) : own;
    }

    /// @param notes what the services lack, a sentence each
    record Plan(DeploymentRequest request, List<String> notes) {}

    Plan plan() {
        return new Plan(request(), List.copyOf(notes));
    }

    private DeploymentRequest request() {
        var steps = new ArrayList<DeploymentStep>();
        networks.values().forEach(each -> steps.add(new DeploymentStep.CreateNetwork(each)));
        files.values().forEach(each -> steps.add(new DeploymentStep.CreateFile(each)));
        List<Release.Prerequisite> order =
                view.find(StackReleases.KIND, preview.source()).stream()
                        .flatMap(releases -> releases.prerequisites().stream())
                        .filter(each -> services.containsKey(each.service()))
                        .toList();
        var waiting = new LinkedHashSet<>(services.keySet());
        while (!waiting.isEmpty()) {
            List<String> next = nextToStart(waiting, order);
            for (boolean required : List.of(true, false)) {
                List<Expectation> first =
                        order.stream()
                                .filter(each -> each.required() == required)
                                .filter(each -> next.contains(each.dependent()))
                                .filter(each -> !waiting.contains(each.service()))
                                .map(each ->
                                        new Expectation(
                                                source.serviceName(each.service()),
                                                each.healthy() ? Goal.HEALTHY : Goal.UP,
                                                true))
                                .distinct()
                                .toList();
                if (!first.isEmpty()) {
                    steps.add(new DeploymentStep.Await(first, required));
                }
            }
            services.forEach((name, spec) -> {
                if (next.contains(name)) {
                    steps.add(new DeploymentStep.CreateService(spec));
                }
            });
            next.forEach(waiting::remove);
        }
        return new DeploymentRequest(
                preview.deployment(),
                preview.stack(),
                DeploymentKind.DEPLOYMENT,
                null,
                List.of(),
                steps,
                Expectation.of(
                        services.values().stream().map(ServiceSpec::name).toList(),
                        Goal.UP_WITHOUT_LOOP,
                        true),
                preview.request().limit());
    }

    /// Those that wait for none of the others; all, if they wait for each other.
    private static List<String> nextToStart(Set<String> waiting, List<Release.Prerequisite> order) {
        List<String> free =
                waiting.stream()
                        .filter(name ->
                                order.stream()
                                        .noneMatch(each ->
                                                each.dependent().equals(name)
                                                        && waiting.contains(each.service())))
                        .toList();
        return free.isEmpty() ? List.copyOf(waiting) : free;
    }
}
