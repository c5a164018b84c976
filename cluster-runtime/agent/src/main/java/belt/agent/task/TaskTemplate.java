package belt.agent.task;

import belt.agent.problem.AgentProblem;
import belt.core.BeltException;
import belt.model.ContainerSpec;
import belt.model.Mount;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.TaskOption;
import belt.model.TemplateField;
import belt.model.TemplateValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Expands templates such as `{{.Service.Name}}` in the spec of one task (swarm-semantics §1.5): the fields, and
/// `{{index .Service.Labels "key"}}`; not Go's whole template language.
public final class TaskTemplate {
    /// Variables that identify the task; the service's own settings follow and override them.
    private static final List<String> IDENTITY =
            List.of(
                    "BELT_TASK_NAME={{.Service.Name}}.{{.Task.Slot}}",
                    "BELT_NODE={{.Node.Hostname}}");

    private final TaskWork work;

    public TaskTemplate(TaskWork work) {
        this.work = work;
    }

    /// The task's container spec with all templates expanded: environment values, mounts, the host name.
    ///
    /// @throws BeltException.InvalidInput if a template names an unknown field
    /// @throws BeltException.Unreachable if a generic resource that the task reserves is not free yet
    public ContainerSpec filledSpec() {
        ContainerSpec spec = work.spec().task().container();
        Stream<String> env =
                TaskOption.LITERAL_ENV.isSet(spec)
                        ? spec.env().stream()
                        : Stream.concat(IDENTITY.stream(), spec.env().stream()).map(this::fill);
        return spec.change()
                .hostname(fill(spec.hostname()))
                .env(Stream.concat(env, resources()).toList())
                .mounts(spec.mounts().stream().map(this::fill).toList())
                .build();
    }

    /// The same with the values of its stored secrets, in which no template is expanded.
    public ContainerSpec filledSpec(SecretValues stored) {
        return SecretReferences.resolve(filledSpec(), stored::require);
    }

    /// The generic resources assigned to the task, in Swarm's form: `DOCKER_RESOURCE_SSD=2`, or
    /// `DOCKER_RESOURCE_GPU=UUID1,UUID2` if they have names.
    private Stream<String> resources() {
        return work
                .shares()
                .of(work.id(), work.spec().task().reservations().generic())
                .entrySet()
                .stream()
                .map(share ->
                        "DOCKER_RESOURCE_"
                                + share.getKey().toUpperCase(Locale.ROOT)
                                + "="
                                + share.getValue());
    }

    /// The text with its templates expanded.
    public String fill(String text) {
        if (!text.contains("{{")) {
            return text;
        }
        Matcher action = TemplateField.ACTION.matcher(text);
        var filled = new StringBuilder();
        while (action.find()) {
            action.appendReplacement(
                    filled, Matcher.quoteReplacement(value(action.group(1), text)));
        }
        return action.appendTail(filled).toString();
    }

    private Mount fill(Mount mount) {
        return new Mount(
                mount.type(),
                fill(mount.source()),
                fill(mount.target()),
                mount.readOnly(),
                mount.consistency(),
                mount.propagation(),
                mount.nonRecursive(),
                mount.createMountpoint(),
                fill(mount.volume()),
                mount.tmpfs());
    }

    private Mount.@Nullable VolumeOptions fill(Mount.@Nullable VolumeOptions volume) {
        return volume == null
                ? null
                : new Mount.VolumeOptions(
                        volume.noCopy(),
                        filled(volume.labels()),
                        volume.driver(),
                        filled(volume.driverOptions()),
                        volume.subpath());
    }

    private Map<String, String> filled(Map<String, String> values) {
        var filled = new LinkedHashMap<String, String>();
        values.forEach((key, value) -> filled.put(key, fill(value)));
        return filled;
    }

    private String value(String expression, String text) {
        return find(expression)
                .orElseThrow(() ->
                        new BeltException.InvalidInput(
                                AgentProblem.TEMPLATE,
                                "template "
                                        + text
                                        + " of service "
                                        + work.spec().name()
                                        + " refers to the unknown field "
                                        + expression));
    }

    /// The value of an expression such as `.Task.Slot`; empty if it is unknown.
    public Optional<String> find(String expression) {
        return new TemplateValues(
                        work.task().serviceId(),
                        work.id(),
                        work.task().slot(),
                        work.spec(),
                        work.node().id(),
                        work.node().hostname(),
                        work.node().platform())
                .find(expression);
    }
}
