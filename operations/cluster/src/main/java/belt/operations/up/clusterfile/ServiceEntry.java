package belt.operations.up.clusterfile;

import belt.client.PublishedPort;
import belt.core.ByteSize;
import belt.core.Constraint;
import belt.core.ShellWords;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.operations.applications.compose.SingleService;
import belt.operations.applications.stack.merge.PartialMerge;
import belt.spec.ServiceField;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Reads one of a cluster file's `services`: the keys of a compose file, and the file's own short ones.
final class ServiceEntry {
    private static final List<String> SHORT = ClusterFileKeys.SERVICE.names();

    private final YamlNode part;
    private final Map<String, YamlNode> keys;
    private final Set<String> given = new HashSet<>();
    private ServiceSpec service;

    private ServiceEntry(String name, YamlNode part) {
        this.part = part;
        this.keys =
                part.entriesBesides(
                        "x-",
                        Stream.concat(SHORT.stream(), SingleService.keys().stream())
                                .distinct()
                                .toList());
        boolean exec =
                keys.containsKey("runtime")
                        && part.require(keys, "runtime").read(ServiceEntry::isExec);
        this.service =
                exec
                        ? ServiceSpec.ofProcess(name, command(part.require(keys, "command")))
                        : ServiceSpec.ofImage(name, part.require(keys, "image").text());
    }

    /// @param folder what its paths are relative to
    static ClusterFile.Service read(String name, YamlNode part, Path folder) {
        var entry = new ServiceEntry(name, part);
        if (!name.matches(ClusterFileReader.NAME)) {
            throw part.bad(
                    YamlProblem.BAD_VALUE,
                    "invalid service name '" + name + "': use letters, digits, - and _");
        }
        entry.shortKeys();
        entry.composeKeys(folder);
        return new ClusterFile.Service(entry.service, entry.given, part.where());
    }

    private boolean isShort(String key) {
        // ranges, host addresses, port 0 and the long syntax are compose's
        return SHORT.contains(key)
                && !(key.equals("ports")
                        && part.require(keys, key).elements().stream()
                                .anyMatch(each ->
                                        each.isMapping()
                                                || each.text().matches(".*-.*|.*:.*:.*|0:.*")));
    }

    private void shortKeys() {
        keys.forEach((key, value) -> {
            if (isShort(key)) {
                given.add(key);
                service = with(key, value);
            }
        });
        if (keys.containsKey("mode") && part.require(keys, "mode").read(ServiceEntry::isGlobal)) {
            service = service.withMode(new ServiceMode.Global());
        }
    }

    private ServiceSpec with(String key, YamlNode value) {
        return switch (key) {
            case "command" -> service.withCommand(command(value));
            case "replicas" -> service.withReplicas(ClusterFileKeys.REPLICAS.read(value));
            case "ports" ->
                    service.withPorts(
                            value.elements().stream()
                                    .map(each -> each.read(PublishedPort::parse).config())
                                    .toList());
            case "env" -> service.changeContainer(container -> container.env(env(value)));
            case "constraints" ->
                    service.withConstraints(
                            value.elements().stream()
                                    .map(each -> each.read(Constraint::check))
                                    .toList());
            case "labels" -> service.withLabels(value.texts());
            case "memory" ->
                    service.changeTask(task ->
                            task.withLimits(
                                    task.limits()
                                            .withMemoryBytes(value.read(ByteSize::parse).bytes())));
            case "cpus" ->
                    service.changeTask(task ->
                            task.withLimits(
                                    task.limits().withNanoCpus(value.read(ServiceEntry::cpus))));
            default -> service;
        };
    }

    private void composeKeys(Path folder) {
        if (!(part instanceof YamlNode.Mapping all)
                || keys.keySet().stream().allMatch(this::isShort)) {
            return;
        }
        var rest =
                new YamlNode.Mapping(
                        all.place(),
                        all.key(),
                        keys.entrySet().stream()
                                .filter(each -> !isShort(each.getKey()))
                                .map(each ->
                                        new YamlNode.Pair(
                                                new YamlNode.Scalar(
                                                        all.placeOf(each.getKey()),
                                                        each.getKey(),
                                                        each.getKey(),
                                                        true,
                                                        "tag:yaml.org,2002:str"),
                                                each.getValue()))
                                .toList());
        SingleService compose = SingleService.read(service.name(), rest, folder);
        ServiceSpec said = compose.spec();
        for (ServiceField field : compose.fields()) {
            give(PartialMerge.key(field, service));
            if (field != ServiceField.MODE) {
                service = field.copy(said, service);
            }
        }
        if (compose.setsReplicas()) {
            give("replicas");
        }
        if (said.global() || said.job() || (compose.setsReplicas() && !service.global())) {
            service = service.withMode(said.mode());
        }
    }

    private void give(String key) {
        if (!given.add(key)) {
            throw part.require(keys, key)
                    .bad(YamlProblem.BAD_VALUE, key + " is also set by a Compose key")
                    .withDetail("keep one of the two");
        }
    }

    private static boolean isExec(String text) {
        return ClusterFileKeys.RUNTIME.parse(text).equals("exec");
    }

    private static boolean isGlobal(String text) {
        return ClusterFileKeys.MODE.parse(text).equals("global");
    }

    private static long cpus(String text) {
        try {
            double cpus = Double.parseDouble(text);
            if (cpus >= 0.001) {
                return Math.round(cpus * 1e9);
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IllegalArgumentException("expected a number of CPUs, at least 0.001");
    }

    /// A list is taken as it is; a text is split as a shell does.
    private static List<String> command(YamlNode part) {
        List<YamlNode> elements = part.elements();
        return part.isList() || elements.isEmpty()
                ? elements.stream().map(YamlNode::text).toList()
                : ShellWords.split(
                        part.text(),
                        () -> part.bad(YamlProblem.BAD_VALUE, "command has an unterminated quote"));
    }

    private static List<String> env(YamlNode part) {
        return part.texts().entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .toList();
    }
}
