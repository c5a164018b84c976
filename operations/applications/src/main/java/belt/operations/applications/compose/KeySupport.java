package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.model.Dialect.Rule;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides for the merged files which keys are honoured, ignored or rejected. The converters see only the honoured ones.
final class KeySupport {
    private static final List<String> IGNORED_LIMITS =
            List.of("cpu_count", "cpu_percent", "cpu_shares", "cpuset", "memswap_limit");

    private static final long DEFAULT_CPU_PERIOD_MICROS = 100_000;

    private KeySupport() {}

    /// The keys that `docker stack deploy` rejects. They mean the same in stacks and in Compose projects.
    static Map<String, Shape> shapes() {
        var shapes = new HashMap<String, Shape>();
        IGNORED_LIMITS.forEach(key -> shapes.put(key, Shape.TEXT));
        shapes.put("cpu_period", Shape.NUMBER);
        shapes.put("cpu_quota", Shape.NUMBER);
        shapes.put("provider", _ -> true);
        shapes.put("volume_driver", Shape.TEXT);
        shapes.put(VolumesFrom.KEY, Shape.TEXTS);
        return shapes;
    }

    /// @param enabled the services to deploy; they and the project's networks are changed in place
    /// @return the notices
    /// @throws BeltException.InvalidInput listing every key that cannot be honoured, if one of them is essential
    static List<String> settle(
            Compose compose, Map<String, JsonObject> enabled, Findings findings) {
        var report = new KeyReport();
        var services = new LinkedHashMap<String, LocatedService>();
        enabled.forEach(
                (name, keys) -> services.put(name, LocatedService.extract(name, keys, report)));
        for (LocatedService service : services.values()) {
            if (!compose.dialect().has(Rule.SWARM_KEYS_ONLY)) {
                ComposeOnlyKeys.check(service);
                checkConvertible(service);
            } else {
                ComposeOnlyKeys.remove(service, findings);
            }
            limits(service);
            if (service.keys().has("provider")) {
                service.reject("provider", "a cluster runs only containers; set image");
            }
            if (service.keys().has("volume_driver")) {
                service.reject("volume_driver", "set the driver in the top-level volumes section");
            }
        }
        new VolumesFrom(services).resolve();
        new NetworkKeys(compose, services).resolve();
        services.values().stream()
                .flatMap(service -> service.networks().stream())
                .distinct()
                .forEach(network -> new NetworkDriver(compose, network, report).resolve());
        return report.finish();
    }

    /// {@link ContainerConverter} rejects these too, but one at a time.
    private static void checkConvertible(LocatedService service) {
        if (!service.keys().object("credential_spec").members().isEmpty()) {
            service.reject("credential_spec", "it is for Windows containers; remove it");
        }
        for (JsonObject mount : service.keys().objects("volumes")) {
            if (Set.of("cluster", "image", "npipe").contains(mount.text("type"))) {
                service.reject(
                        "volumes",
                        mount.text("target")
                                + " has the type "
                                + mount.text("type")
                                + "; use volume, bind or tmpfs");
            }
        }
    }

    private static void limits(LocatedService service) {
        JsonObject keys = service.keys();
        for (String key : IGNORED_LIMITS) {
            if (keys.has(key)) {
                service.ignore(key, "use cpus and mem_limit to limit a service");
                keys.remove(key);
            }
        }
        String[] cpus = {"deploy", "resources", "limits", "cpus"};
        long period =
                keys.number("cpu_period") > 0
                        ? keys.number("cpu_period")
                        : DEFAULT_CPU_PERIOD_MICROS;
        if (keys.number("cpu_quota") > 0 && !keys.has(cpus)) {
            keys.put(Double.toString((double) keys.number("cpu_quota") / period), cpus);
        }
        keys.remove("cpu_quota").remove("cpu_period");
    }
}
