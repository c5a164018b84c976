package belt.control.migration;

import belt.core.Sha256;
import belt.core.json.Json;
import belt.model.PortConfig;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Records what `belt.yaml` has set on the services that 0.1.0 created, which have only a hash of their entry. If a service still has that
/// hash, all of its settings are the file's. Otherwise it was changed by hand and gets no record, so `belt up` removes nothing from it.
final class OwnedKeys {
    private static final String HASH = "belt.yaml.hash";
    private static final String APPLIED = "belt.yaml.applied";

    private OwnedKeys() {}

    static Stream<List<Action>> transactions(View view) {
        return view.services().stream()
                .filter(service -> hasOnlyItsHash(service.spec()))
                .map(service -> {
                    ServiceSpec spec = service.spec();
                    ServiceSpec marked = spec.withLabel(APPLIED, applied(spec.withoutLabel(HASH)));
                    return List.of(
                            new Action.PutService(
                                    service.withSameSpec(marked), service.meta().version()));
                });
    }

    private static boolean hasOnlyItsHash(ServiceSpec spec) {
        Map<String, String> labels = spec.labels();
        return labels.containsKey(HASH)
                && !labels.containsKey(APPLIED)
                && hash(spec.withoutLabel(HASH)).equals(labels.get(HASH));
    }

    private static String hash(ServiceSpec spec) {
        String text =
                String.join(
                        "\0",
                        spec.name(),
                        String.valueOf(spec.exec()),
                        spec.image(),
                        String.join("\1", spec.command()),
                        String.valueOf(spec.global()),
                        String.valueOf(spec.global() ? 1 : spec.replicas()),
                        spec.ports().stream().map(OwnedKeys::text).toList().toString(),
                        String.join("\1", spec.env()),
                        String.join("\1", spec.constraints()),
                        new TreeMap<>(spec.labels()).toString(),
                        String.valueOf(spec.task().limits().memoryBytes()),
                        String.valueOf(spec.task().limits().nanoCpus()));
        return Sha256.ofText(text).substring(0, 20);
    }

    /// A key with its default value may be absent from the file, so it is not the file's.
    private static String applied(ServiceSpec spec) {
        var keys = new ArrayList<>(List.of("image"));
        if (!spec.command().isEmpty()) {
            keys.add("command");
        }
        if (spec.global() || spec.replicas() != 1) {
            keys.add(spec.global() ? "mode" : "replicas");
        }
        if (spec.task().limits().memoryBytes() > 0) {
            keys.add("memory");
        }
        if (spec.task().limits().nanoCpus() > 0) {
            keys.add("cpus");
        }
        var members = new TreeMap<String, List<String>>();
        members.put("keys", keys);
        members.put("env", spec.env().stream().map(each -> each.split("=", 2)[0]).toList());
        members.put("labels", spec.labels().keySet().stream().sorted().toList());
        members.put("ports", spec.ports().stream().map(OwnedKeys::text).toList());
        members.put(
                "constraints",
                spec.constraints().stream().map(each -> each.replace(" ", "")).toList());
        return Json.compact(members);
    }

    private static String text(PortConfig port) {
        return (port.published() == 0 ? "" : port.published() + ":")
                + port.target()
                + "/"
                + port.protocol().name().toLowerCase(Locale.ROOT)
                + (port.mode() == PublishMode.HOST ? "@host" : "");
    }
}
