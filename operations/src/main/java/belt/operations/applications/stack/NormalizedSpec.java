package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A service's spec, independent of the client that wrote it: without members that only spell out a default, and
/// without what the cluster or the client adds by itself. Two specs with the same normalized form run the same tasks.
final class NormalizedSpec {

    /// Keys below these members are the operator's own, and an empty text is a value there.
    private static final Set<String> OPERATORS = Set.of("Labels", "Options", "Sysctls");

    /// In these members false or zero differs from a missing value.
    private static final Set<String> MEANT = Set.of("Init", "StopGracePeriod");

    private NormalizedSpec() {}

    /// @param networks names of networks by their id: the cluster stores ids where clients send names
    static JsonObject of(JsonObject spec, Map<String, String> networks) {
        JsonObject plain = copy(new ServiceDocument(spec).withNetworkNames(networks).json());
        plain.remove(ServiceField.FORCE_UPDATE.path());
        plain.remove(ServiceField.PLATFORMS.path());
        usual(plain, "container", ServiceField.RUNTIME.path());
        usual(plain, "any", ServiceField.RESTART.path("Condition"));
        usual(plain, "default", ServiceField.ISOLATION.path());
        usual(plain, "vip", "EndpointSpec", "Mode");
        for (String rolling : List.of("UpdateConfig", "RollbackConfig")) {
            usual(plain, "pause", rolling, "FailureAction");
            usual(plain, "stop-first", rolling, "Order");
            if (plain.has(rolling) && plain.number(rolling, "Parallelism") == 0) {
                plain.put("all", rolling, "Parallelism"); // no limit, unlike a missing value
            }
        }
        mode(plain);
        networks(plain);
        ports(plain);
        mounts(plain);
        files(plain, "Secrets", "SecretID");
        files(plain, "Configs", "ConfigID");
        labels(plain);
        return JsonObject.of(members(plain.members(), false));
    }

    /// Deep, since lists and maps of a view are shared.
    private static JsonObject copy(JsonObject spec) {
        return JsonObject.of(members(spec.members(), true));
    }

    private static void usual(JsonObject spec, String value, String... path) {
        if (spec.text(path).equals(value)) {
            spec.remove(path);
        }
    }

    /// Zero replicas differ from a missing number.
    private static void mode(JsonObject spec) {
        JsonObject mode = spec.object("Mode");
        String word = mode.members().keySet().stream().findFirst().orElse("Replicated");
        var plain = JsonObject.empty().put(word, "Kind");
        if (word.equals("Replicated")) {
            plain.put(count(mode, word, "Replicas"), "Replicas");
        } else if (word.equals("ReplicatedJob")) {
            plain.put(count(mode, word, "TotalCompletions"), "TotalCompletions");
            plain.put(count(mode, word, "MaxConcurrent"), "MaxConcurrent");
        }
        spec.put(plain, "Mode");
    }

    private static String count(JsonObject mode, String... path) {
        return mode.has(path) ? Long.toString(mode.number(path)) : "1";
    }

    private static void networks(JsonObject spec) {
        var sorted = new ArrayList<>(spec.objects(ServiceField.NETWORKS.path()));
        sorted.sort(Comparator.comparing(network -> network.text("Target")));
        spec.put(sorted, ServiceField.NETWORKS.path());
    }

    private static void ports(JsonObject spec) {
        var ports = new ArrayList<>(spec.objects("EndpointSpec", "Ports"));
        for (JsonObject port : ports) {
            usual(port, "tcp", "Protocol");
            usual(port, "ingress", "PublishMode");
        }
        ports.sort(Comparator.comparing(JsonObject::toString));
        spec.put(ports, "EndpointSpec", "Ports");
    }

    /// Compared by name: the id is the same as long as the name is.
    private static void files(JsonObject spec, String member, String id) {
        List<JsonObject> files = spec.objects(ServiceField.container(member));
        files.forEach(file -> file.remove(id));
        spec.put(
                files.stream()
                        .sorted(Comparator.comparing(file -> file.text("File", "Name")))
                        .toList(),
                ServiceField.container(member));
    }

    /// Clients differ in the order of mounts, which the engine sorts anyway, and in the slashes of a path.
    private static void mounts(JsonObject spec) {
        List<JsonObject> mounts = spec.objects(ServiceField.container("Mounts"));
        mounts.stream()
                .filter(mount -> mount.has("Source"))
                .forEach(mount ->
                        mount.put(
                                mount.text("Source").replaceAll("/+(?=/)|(?<=[^/])/+$", ""),
                                "Source"));
        spec.put(
                mounts.stream()
                        .sorted(Comparator.comparing(mount -> mount.text("Target")))
                        .toList(),
                ServiceField.container("Mounts"));
    }

    /// Labels that `belt up` keeps there are no part of a service.
    private static void labels(JsonObject spec) {
        Map<String, String> labels = spec.textMap("Labels");
        labels.keySet().removeIf(name -> name.startsWith(Reconciler.MARKS));
        spec.put(labels, "Labels");
    }

    /// Without members that have no meaning: null, zero, false, and empty ones.
    ///
    /// @param whole whether to keep them
    private static Map<String, @Nullable Object> members(Map<?, ?> map, boolean whole) {
        var kept = new TreeMap<String, @Nullable Object>();
        map.forEach((name, each) -> {
            String key = String.valueOf(name);
            Object said = said(each, whole || OPERATORS.contains(key));
            boolean meant = said != null && MEANT.contains(key);
            if (whole || meant || !silent(said)) {
                kept.put(key, said);
            }
        });
        return kept;
    }

    private static @Nullable Object said(@Nullable Object value, boolean whole) {
        if (value instanceof Map<?, ?> map) {
            return members(map, whole);
        }
        if (value instanceof List<?> list) {
            var kept = new ArrayList<@Nullable Object>();
            list.forEach(each -> kept.add(said(each, whole)));
            return kept;
        }
        if (value instanceof Double number && number == Math.rint(number)) {
            return number.longValue();
        }
        return value;
    }

    private static boolean silent(@Nullable Object value) {
        return value == null
                || value.equals("")
                || value.equals(0L)
                || value.equals(false)
                || value instanceof Map<?, ?> map && map.isEmpty()
                || value instanceof List<?> list && list.isEmpty();
    }
}
