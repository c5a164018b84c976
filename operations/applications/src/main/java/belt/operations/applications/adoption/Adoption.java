package belt.operations.applications.adoption;

import belt.core.BeltException;
import belt.model.AdoptionRequest;
import belt.model.ComposeContainer;
import belt.model.NodeId;
import belt.model.ServiceSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.operations.applications.project.ProjectPlan;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.ImageStep;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackRun;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The first step of a plan that replaces the containers of Docker Compose. It only describes the work: {@link Adopter} wraps the other steps.
///
/// @param images by service: the ID of the image that it keeps
/// @param claims the claims that must be on the project's node
/// @param required the services that the plan must deploy
/// @param differences what the files change about the running project
/// @param opened what more clients can reach afterward
public record Adoption(
        ExistingProject project,
        StackSpec spec,
        AdoptionRequest request,
        Map<String, String> images,
        List<String> claims,
        List<String> required,
        List<Phrase> lines,
        List<String> differences,
        List<String> opened)
        implements StackStep {

    /// Adds the adoption to a plan, and drops the builds of the images that are kept.
    public static ProjectPlan addTo(ProjectPlan plan, ExistingProject project) {
        StackSpec spec = plan.spec();
        var services = new HashMap<String, ServiceSpec>();
        plan.live().services().forEach(each -> services.put(each.name(), each.spec()));
        plan.whole().services().forEach(each -> services.put(each.name(), each));
        Map<String, String> images = project.images(spec);
        var mounts = new MountMapping(project);
        var differences = new Differences(spec);
        var stages = new TreeMap<Integer, List<String>>();
        var lines = new LinkedHashSet<Phrase>();
        for (ComposeContainer each : project.containers()) {
            ServiceSpec service = Objects.requireNonNull(services.get(project.serviceOf(each)));
            String id = images.get(service.name());
            lines.add(
                    id == null
                            ? Phrase.of(
                                    "adopt.new-image",
                                    "{0}: replaces container {1}; the image changes from {2} to {3}",
                                    each.service(),
                                    each.name(),
                                    each.image(),
                                    service.image())
                            : Phrase.of(
                                    "adopt.container",
                                    "{0}: replaces container {1} and keeps image {2} ({3})",
                                    each.service(),
                                    each.name(),
                                    each.image(),
                                    ClusterImage.shortId(id)));
            lines.addAll(mounts.add(each, service));
            if (id == null) {
                differences.add("image", each.service());
            }
            differences.compare(
                    each,
                    Objects.requireNonNull(spec.services().get(service.name())),
                    mounts::replaces);
            stages.computeIfAbsent(depth(spec, service.name()), _ -> new ArrayList<>())
                    .add(each.id());
        }
        differences.compareReplicas(project);
        lines.addAll(differences.lines());
        lines.add(
                Phrase.note(
                        "once the new containers run, the old ones are removed, with any files outside their mounts"));
        var steps = new ArrayList<>(plan.whole().steps());
        steps.removeIf(step ->
                step instanceof ImageStep.BuildImage build
                        && images.containsKey(build.build().service()));
        steps.replaceAll(step ->
                step instanceof ServiceStep.UpdateService update
                                && images.containsKey(update.spec().name())
                        ? keepingImage(update)
                        : step);
        steps.addFirst(
                new Adoption(
                        project,
                        spec,
                        mounts.request(
                                stages.values().stream().map(AdoptionRequest.Stage::new).toList()),
                        images,
                        mounts.claims(),
                        project.containers().stream()
                                .map(project::serviceOf)
                                .filter(StackPlan.deployed(steps)::contains)
                                .toList(),
                        List.copyOf(lines),
                        differences.changes(),
                        differences.opened()));
        return new ProjectPlan(
                spec, plan.live(), new StackPlan(spec.name(), steps), plan.orphans());
    }

    /// When an adoption is resumed, the planner expects a build to replace the image.
    private static StackStep keepingImage(ServiceStep.UpdateService update) {
        String repository = ImageName.repository(update.spec().image()) + ":";
        return new ServiceStep.UpdateService(
                update.id(),
                update.spec(),
                update.differences().stream()
                        .filter(line -> !line.text().contains(repository))
                        .toList(),
                update.file(),
                update.ownership());
    }

    private static int depth(StackSpec spec, String service) {
        return spec.dependencies(service).stream()
                .mapToInt(each -> depth(spec, each.service()) + 1)
                .max()
                .orElse(0);
    }

    public static Optional<Adoption> findIn(StackPlan plan) {
        return plan.steps().stream()
                .filter(Adoption.class::isInstance)
                .map(Adoption.class::cast)
                .findFirst();
    }

    /// @throws BeltException.Refused if the command has selected only a part of the project, whose networks cannot be shared
    public void requireWhole(StackPlan plan) {
        if (!StackPlan.deployed(plan.steps()).containsAll(required)) {
            throw project.refusal("all of its services must be deployed together")
                    .withRemedy("belt compose up -d");
        }
    }

    /// A checkout rarely has the server's `.env` file, override file and keys.
    public void confirmDifferences(Risks risks) {
        if (!differences.isEmpty()) {
            risks.acceptByName(
                    "this checkout differs from what runs on %s in %s"
                            .formatted(project.node().hostname(), Risks.named(differences)),
                    Risk.CONFIG_CHANGE);
        }
        if (!opened.isEmpty()) {
            risks.acceptByName(
                    "this gives more clients access to " + Risks.named(opened), Risk.EXPOSE);
        }
    }

    public String question() {
        return "Stop the Docker Compose containers of %s on %s and adopt the project?"
                .formatted(project.name(), project.node().hostname());
    }

    @Override
    public PlannedChange planned() {
        return PlannedChange.update(
                        "project",
                        project.name(),
                        Phrase.of(
                                "adopt",
                                "adopt from Docker Compose on {0}",
                                project.node().hostname()))
                .with(lines)
                .binding(request.containers());
    }

    @Override
    public List<String> stoppedContainers() {
        return project.containers().stream().map(ComposeContainer::name).toList();
    }

    @Override
    public List<DeploymentStep> proposed() {
        var node = new NodeId(project.node().id());
        return Stream.concat(
                        Stream.<DeploymentStep>of(
                                new DeploymentStep.BeginAdoption(node, List.of(), claims)),
                        claims.stream()
                                .map(volume ->
                                        new DeploymentStep.ReserveClaim(
                                                volume, node, /* adopt= */ true)))
                .toList();
    }

    @Override
    public void execute(StackRun run) {}
}
