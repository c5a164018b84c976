package belt.client;

import belt.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/// What nodes, services and claimed volumes use now. An amount is empty if it is not known, for example because a node is down, slow or
/// too old.
public record ClusterLoad(List<Node> nodes, List<Service> services, List<Volume> volumes) {
    public static final ClusterLoad NONE = new ClusterLoad(List.of(), List.of(), List.of());

    public ClusterLoad {
        nodes = List.copyOf(nodes);
        services = List.copyOf(services);
        volumes = List.copyOf(volumes);
    }

    /// @param diskBytes used on its fullest disk
    /// @param freeBytes on that disk
    public record Node(
            String id,
            long totalNanoCpus,
            long totalMemoryBytes,
            OptionalLong nanoCpus,
            OptionalLong memoryBytes,
            OptionalLong diskBytes,
            OptionalLong freeBytes) {
        private static Node of(JsonObject node) {
            return new Node(
                    node.text("ID"),
                    node.number("TotalNanoCPUs"),
                    node.number("TotalMemoryBytes"),
                    amount(node, "NanoCPUs"),
                    amount(node, "MemoryBytes"),
                    amount(node, "DiskBytes"),
                    amount(node, "FreeBytes"));
        }
    }

    /// @param measured how many tasks the amounts are of
    /// @param volumes the claimed ones that it uses
    public record Service(
            String name,
            long measured,
            OptionalLong nanoCpus,
            OptionalLong memoryBytes,
            List<String> volumes) {
        private static Service of(JsonObject service) {
            return new Service(
                    service.text("Name"),
                    service.number("Measured"),
                    amount(service, "NanoCPUs"),
                    amount(service, "MemoryBytes"),
                    service.texts("Volumes"));
        }
    }

    /// @param sizeAge how long ago its files were counted
    /// @param measuring whether they are being counted now
    /// @param freeBytes on the file system that holds it
    public record Volume(
            String name,
            OptionalLong sizeBytes,
            Duration sizeAge,
            boolean measuring,
            OptionalLong freeBytes) {
        public static Volume unknown(String name) {
            return new Volume(
                    name, OptionalLong.empty(), Duration.ZERO, false, OptionalLong.empty());
        }

        static Volume of(JsonObject volume) {
            return new Volume(
                    volume.text("Name"),
                    amount(volume, "SizeBytes"),
                    Duration.ofSeconds(volume.number("SizeAgeSeconds")),
                    volume.flag("Measuring"),
                    amount(volume, "FreeBytes"));
        }
    }

    static ClusterLoad of(JsonObject load) {
        return new ClusterLoad(
                load.objects("Nodes").stream().map(Node::of).toList(),
                load.objects("Services").stream().map(Service::of).toList(),
                load.objects("Volumes").stream().map(Volume::of).toList());
    }

    private static OptionalLong amount(JsonObject object, String name) {
        return object.has(name) && object.number(name) >= 0
                ? OptionalLong.of(object.number(name))
                : OptionalLong.empty();
    }
}
