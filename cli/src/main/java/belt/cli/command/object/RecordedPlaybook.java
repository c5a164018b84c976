package belt.cli.command.object;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.model.ServiceSpec;
import belt.operations.applications.object.ClusterObjects;
import belt.operations.applications.object.ObjectFile;
import belt.spec.json.SpecCodec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A playbook that makes objects in whatever cluster is in use. The image and the number of tasks of each service are
/// variables.
///
/// @param name what the play is about
/// @param objects what it makes
record RecordedPlaybook(String name, ClusterObjects objects) {
    private static final String[] IMAGE = {"TaskTemplate", "ContainerSpec", "Image"};
    private static final String[] REPLICAS = {"Mode", "Replicated", "Replicas"};

    /// In JSON, which is YAML as well.
    String text() {
        var vars = new LinkedHashMap<String, Object>();
        Map<String, Object> data = ObjectFile.data(objects);
        var services = new LinkedHashMap<String, Object>();
        objects.services()
                .forEach((service, spec) -> services.put(service, parameters(service, spec, vars)));
        data.put("services", services);
        vars.put("objects", data);

        var command = new LinkedHashMap<String, Object>();
        command.put("argv", List.of("belt", "put", "-"));
        command.put("stdin", "{{ objects | to_json }}");
        var task = new LinkedHashMap<String, Object>();
        task.put("name", "services, networks and nodes");
        task.put("command", command);
        task.put("register", "made");
        task.put("changed_when", "'nothing to do' not in made.stdout");
        var play = new LinkedHashMap<String, Object>();
        play.put("name", name);
        play.put("hosts", "localhost");
        play.put("gather_facts", false);
        play.put("vars", vars);
        play.put("tasks", List.of(task));
        return Json.pretty(List.of(play)) + "\n";
    }

    private static Map<String, Object> parameters(
            String service, ServiceSpec spec, Map<String, Object> vars) {
        String prefix = service.replaceAll("\\W", "_").replaceFirst("^(\\d)", "_$1");
        var copy = deep(SpecCodec.SERVICE.encode(spec));
        JsonObject changed = JsonObject.of(copy);
        if (!spec.image().isEmpty()) {
            vars.put(prefix + "_image", spec.image());
            changed.put("{{ " + prefix + "_image }}", IMAGE);
        }
        if (spec.replicated()) {
            vars.put(prefix + "_replicas", spec.replicas());
            changed.put("{{ " + prefix + "_replicas | int }}", REPLICAS);
        }
        return new LinkedHashMap<>(changed.members());
    }

    private static Map<String, Object> deep(Map<?, ?> map) {
        var copy = new LinkedHashMap<String, Object>();
        map.forEach((key, value) -> {
            if (value != null) {
                copy.put(String.valueOf(key), escaped(value));
            }
        });
        return copy;
    }

    /// What belongs to Docker's own templates, `{{.Node.Hostname}}`, is none of the playbook's.
    private static Object escaped(Object value) {
        return switch (value) {
            case Map<?, ?> map -> deep(map);
            case List<?> list -> {
                var copy = new ArrayList<Object>();
                list.forEach(each -> copy.add(escaped(each)));
                yield copy;
            }
            case String text when text.contains("{{") || text.contains("{%") ->
                    "{% raw %}" + text + "{% endraw %}";
            default -> value;
        };
    }
}
