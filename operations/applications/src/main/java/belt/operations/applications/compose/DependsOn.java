package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.core.yaml.YamlNode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/// The key `depends_on`. Its long form names a `condition` for each service. In a stack, what cannot be waited for is left out with a
/// notice, since `docker stack deploy` takes such files.
final class DependsOn {
    static final String KEY = "depends_on";

    private static final String STARTED = "service_started";
    private static final String COMPLETED = "service_completed_successfully";

    private static final Shape ENTRY =
            Shape.keys(
                    Map.of(
                            "condition", Shape.oneOf(STARTED, "service_healthy", COMPLETED),
                            "required", Shape.FLAG,
                            "restart", Shape.FLAG));

    private final Map<String, JsonObject> services;
    private final Consumer<Unawaited> unawaited;
    private final Set<String> checked = new HashSet<>();

    private DependsOn(Map<String, JsonObject> services, Consumer<Unawaited> unawaited) {
        this.services = services;
        this.unawaited = unawaited;
    }

    /// A dependency that cannot be waited for.
    ///
    /// @param edit how to make it possible; empty if the service is only not selected
    record Unawaited(String service, String text, String edit) {}

    static Object read(YamlNode part) {
        if (part.isMapping()) {
            return Shape.named(ENTRY).read(part);
        }
        var all = new LinkedHashMap<String, Object>();
        part.elements().forEach(each -> all.put(ScalarText.of(each), Map.of("condition", STARTED)));
        return all;
    }

    static boolean isOptional(JsonObject entry) {
        return entry.has("required") && !entry.flag("required");
    }

    /// Leaves only what can be waited for, and makes jobs of the services that are to complete.
    ///
    /// @param services are changed
    static void settle(Map<String, JsonObject> services, Consumer<Unawaited> unawaited) {
        var settling = new DependsOn(services, unawaited);
        services.keySet().forEach(name -> settling.settle(name, new HashSet<>()));
    }

    /// @param waiting the services that wait for this one
    private void settle(String name, Set<String> waiting) {
        JsonObject service = Objects.requireNonNull(services.get(name));
        if (!checked.add(name) || !service.has(KEY)) {
            return;
        }
        waiting.add(name);
        var kept = JsonObject.empty();
        for (String other : service.object(KEY).members().keySet()) {
            JsonObject entry = service.object(KEY, other);
            JsonObject needed = services.get(other);
            boolean optional = isOptional(entry);
            if (needed == null) {
                if (!optional) {
                    unawaited.accept(
                            new Unawaited(
                                    name,
                                    name
                                            + " does not wait for "
                                            + other
                                            + ", which is not among the services",
                                    ""));
                }
            } else if (waiting.contains(other)) {
                unawaited.accept(
                        new Unawaited(
                                name,
                                name
                                        + " does not wait for "
                                        + other
                                        + ": their depends_on entries form a cycle",
                                "remove one of these entries"));
            } else {
                kept.put(entry.put(condition(name, other, entry, needed), "condition"), other);
                settle(other, waiting);
            }
        }
        waiting.remove(name);
        service.remove(KEY);
        if (!kept.members().isEmpty()) {
            service.put(kept, KEY);
        }
    }

    private String condition(String name, String other, JsonObject entry, JsonObject needed) {
        String condition = entry.has("condition") ? entry.text("condition") : STARTED;
        if (condition.equals(COMPLETED) && !ImpliedJob.make(needed)) {
            unawaited.accept(
                    new Unawaited(
                            name,
                            name + " waits only for the start of " + other + ", which is not a job",
                            "remove deploy.mode from " + other + ", or set it to replicated-job"));
            return STARTED;
        }
        return condition;
    }

    /// Turns awaited services into jobs before profiles are applied, so that enabling a profile does not change other services.
    static void makeJobs(Map<String, JsonObject> services) {
        var awaited = new HashSet<String>();
        for (JsonObject service : services.values()) {
            service.object(KEY).members().keySet().stream()
                    .filter(other -> service.text(KEY, other, "condition").equals(COMPLETED))
                    .forEach(awaited::add);
        }
        services.forEach((name, service) -> {
            if (awaited.contains(name)) {
                // Docker Compose awaits the end of a service that spells out the default mode.
                if (service.text("deploy", "mode").equals("replicated")) {
                    service.put(service.object("deploy").remove("mode"), "deploy");
                }
                ImpliedJob.make(service);
            }
        });
    }
}
