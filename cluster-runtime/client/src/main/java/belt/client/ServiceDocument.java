package belt.client;

import belt.model.scale.Autoscale;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A service's spec on the operator's side: typed access to the API's JSON. Members that this belt does not know stay, so a
/// spec of a newer beltd survives a change. Each `with…` returns a copy.
public record ServiceDocument(JsonObject json) {
    /// The API's name of the runtime for plain processes.
    public static final String EXEC = "belt/exec";

    /// One task of an image, without anything else.
    public static ServiceDocument ofImage(String name, String image) {
        return blank(name, "container").with(ServiceField.IMAGE, image);
    }

    /// One plain process, without anything else.
    public static ServiceDocument ofProcess(String name, List<String> command) {
        return blank(name, EXEC).withCommand(command);
    }

    private static ServiceDocument blank(String name, String runtime) {
        return new ServiceDocument(JsonObject.empty())
                .with(ServiceField.NAME, name)
                .with(ServiceField.RUNTIME, runtime)
                .with(ServiceField.FORCE_UPDATE, 0L)
                .with(ServiceField.ENDPOINT_MODE, "vip")
                .withReplicas(1);
    }

    /// Its value as JSON has it; empty if it is not set.
    public Optional<Object> find(ServiceField field) {
        return Optional.ofNullable(json.find(field.path()));
    }

    public ServiceDocument with(ServiceField field, Object value) {
        return new ServiceDocument(JsonObject.of(json.members()).put(value, field.path()));
    }

    public ServiceDocument without(ServiceField field) {
        return new ServiceDocument(JsonObject.of(json.members()).remove(field.path()));
    }

    /// With a field as another spec has it.
    public ServiceDocument withFrom(ServiceDocument other, ServiceField field) {
        return other.find(field).map(value -> with(field, value)).orElseGet(() -> without(field));
    }

    public String name() {
        return json.text(ServiceField.NAME.path());
    }

    public Map<String, String> labels() {
        return json.textMap(ServiceField.LABELS.path());
    }

    /// Whether its tasks are plain processes.
    public boolean exec() {
        return json.text(ServiceField.RUNTIME.path()).equals(EXEC);
    }

    /// Empty for plain processes.
    public String image() {
        return json.text(ServiceField.IMAGE.path());
    }

    /// For containers the arguments of the image's entry point, for processes the whole command.
    public ServiceField commandField() {
        return exec() ? ServiceField.ENTRYPOINT : ServiceField.ARGUMENTS;
    }

    public List<String> command() {
        return json.texts(commandField().path());
    }

    public ServiceDocument withCommand(List<String> words) {
        return with(commandField(), words);
    }

    /// The image, or the command of plain processes.
    public String program() {
        return exec() ? String.join(" ", command()) : image();
    }

    /// `KEY=VALUE` each.
    public List<String> env() {
        return json.texts(ServiceField.ENV.path());
    }

    public List<String> constraints() {
        return json.texts(ServiceField.CONSTRAINTS.path());
    }

    /// Whether it has one task on every node.
    public boolean global() {
        return json.has(ServiceField.MODE.path("Global"));
    }

    /// Whether its tasks run to their end.
    public boolean job() {
        return json.has(ServiceField.MODE.path("ReplicatedJob"))
                || json.has(ServiceField.MODE.path("GlobalJob"));
    }

    public ServiceDocument asGlobal() {
        return with(ServiceField.MODE, Map.of("Global", Map.of()));
    }

    /// 0 unless it is replicated.
    public long replicas() {
        return json.number(ServiceField.MODE.path("Replicated", "Replicas"));
    }

    public ServiceDocument withReplicas(long count) {
        return with(ServiceField.MODE, Map.of("Replicated", Map.of("Replicas", count)));
    }

    /// How it is scaled by its load, if it is.
    public Optional<Autoscale> autoscale() {
        return Autoscale.find(
                labels(),
                !global() && !job(),
                grant("NanoCPUs", nanoCpus()),
                grant("MemoryBytes", memoryBytes()));
    }

    /// @throws IllegalArgumentException if its labels ask for a scaling that cannot be
    public void checkAutoscale() {
        Autoscale.of(
                labels(),
                !global() && !job(),
                grant("NanoCPUs", nanoCpus()),
                grant("MemoryBytes", memoryBytes()));
    }

    private Autoscale.Grant grant(String resource, long limit) {
        return new Autoscale.Grant(json.number(ServiceField.RESERVATIONS.path(resource)), limit);
    }

    /// This spec for a service that has so many replicas now. If it is scaled by its load it keeps them, within its bounds: its
    /// own number is only where it begins. A 0 on either side is no result of scaling.
    public ServiceDocument keepingScaled(long present) {
        long own = json.has(ServiceField.MODE.path("Replicated", "Replicas")) ? replicas() : 1;
        return autoscale()
                .map(scale -> withReplicas(scale.bounded(own == 0 || present == 0 ? own : present)))
                .orElse(this);
    }

    public List<PublishedPort> ports() {
        return PublishedPort.in(json);
    }

    public ServiceDocument withPorts(List<PublishedPort> ports) {
        return with(ServiceField.PORTS, ports.stream().map(PublishedPort::json).toList());
    }

    /// A task's limit; 0 = none.
    public long memoryBytes() {
        return json.number(ServiceField.MEMORY.path());
    }

    /// A task's limit; 0 = none.
    public long nanoCpus() {
        return json.number(ServiceField.CPUS.path());
    }

    /// @param value 0 = none
    public ServiceDocument withLimit(ServiceField limit, long value) {
        return value > 0 ? with(limit, value) : without(limit);
    }

    /// With its networks by name: the cluster stores ids where clients send names.
    ///
    /// @param names by id
    public ServiceDocument withNetworkNames(Map<String, String> names) {
        List<JsonObject> networks = json.objects(ServiceField.NETWORKS.path());
        networks.forEach(each ->
                each.put(names.getOrDefault(each.text("Target"), each.text("Target")), "Target"));
        return networks.isEmpty() ? this : with(ServiceField.NETWORKS, networks);
    }
}
