package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.core.yaml.YamlNode;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.spec.ServiceField;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A service that is written with compose's keys outside of a compose file. Nothing is ignored there, and no variable is
/// filled in.
///
/// @param spec refers to the cluster's networks, volumes, secrets and configs by their own names
/// @param fields those that the keys set, even to their defaults; the mode counts only if `deploy.mode` is set
/// @param setsReplicas whether the keys set the number of replicas
public record SingleService(ServiceSpec spec, Set<ServiceField> fields, boolean setsReplicas) {

    public static List<String> keys() {
        return ServiceKeys.USED.keySet().stream()
                .filter(key -> !key.equals("profiles"))
                .sorted()
                .toList();
    }

    /// @param folder what its paths are relative to
    /// @throws BeltException.InvalidInput if a value is wrong, or would have no effect
    public static SingleService read(String name, YamlNode part, Path folder) {

        var findings = Findings.none();
        var project =
                new Project(
                        Dialect.STACK,
                        folder,
                        new Variables(Dialect.STACK, findings, _ -> Optional.empty()),
                        findings);
        var meaning = new ServiceMeaning(project);
        Map<String, Object> read = new ServiceReader(project).read(name, part);
        BuildKeys.ignore(read, Dialect.STACK, findings);
        JsonObject service = JsonObject.of(meaning.finished(meaning.of(read)));
        ComposeOnlyKeys.remove(LocatedService.extract(name, service, new KeyReport()), findings);
        if (service.text("restart").equals("no")) {
            findings.ignored().add("restart: no");
        }
        if (!findings.ignored().isEmpty()) {
            throw part.bad(
                    ComposeProblem.UNSUPPORTED,
                    "a standalone service does not support "
                            + String.join(", ", findings.ignored()));
        }
        var names =
                new Namespace(
                        "",
                        new Compose(
                                JsonObject.empty(),
                                findings.places(),
                                List.of(),
                                Dialect.STACK,
                                folder,
                                project.variables()::find,
                                VariableUse.of(StoredNames.none())));
        ServiceSpec spec = new ServiceConverter(names, name, service).convert();
        Set<ServiceField> fields = EnumSet.allOf(ServiceField.class);
        fields.removeIf(field -> !sets(service, spec, field));
        return new SingleService(spec, fields, service.has("deploy", "replicas"));
    }

    private static boolean sets(JsonObject service, ServiceSpec spec, ServiceField field) {
        Object value = service.find(field.label().split("\\."));
        return value instanceof String
                || value instanceof Number
                || value instanceof Boolean
                || (field != ServiceField.NAME && field != ServiceField.MODE && field.isSet(spec));
    }
}
