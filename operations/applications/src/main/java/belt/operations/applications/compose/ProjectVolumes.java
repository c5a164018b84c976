package belt.operations.applications.compose;

import belt.core.ClaimLabel;
import belt.core.json.JsonObject;
import belt.model.ServiceVolumes;
import belt.operations.applications.stack.AnonymousVolumes;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The volumes that belong to a Compose project.
public final class ProjectVolumes {

    private ProjectVolumes() {}

    /// Tests whether a volume is a named or anonymous volume of some services, and is not external.
    ///
    /// @param services their names in the file
    public static Predicate<String> of(Compose compose, Collection<String> services) {
        var names = new Namespace(compose.name(), compose);
        var named = new TreeSet<String>();
        for (String key : services) {
            for (JsonObject mount : compose.content().object("services", key).objects("volumes")) {
                String source = mount.text("source");
                if (mount.text("type").equals("volume")
                        && !source.isEmpty()
                        && !compose.content().flag("volumes", source, "external")) {
                    named.add(
                            ClaimLabel.forService(
                                    names.name("volumes", source), names.service(key)));
                }
            }
        }
        Set<String> external = Set.copyOf(new VolumeConverter(names).external());
        return volume ->
                !external.contains(volume)
                        && (named.stream().anyMatch(name -> ServiceVolumes.matches(name, volume))
                                || services.stream()
                                        .anyMatch(key ->
                                                AnonymousVolumes.belongsTo(
                                                        names.service(key), volume)));
    }
}
