package belt.model.preview;

import belt.model.ServiceSpec;
import belt.model.route.Route;
import java.util.List;
import java.util.Map;

/// What only the operator's files and history tell about a change of services. Components are only added at the end.
///
/// @param declared whether files define the services, so that other mounts need consent outside a Compose project too
/// @param unchanged the services of the files that the change leaves as they are, or to a later command
/// @param expected further routes that belong with these services, but may be missing from the cluster
/// @param predecessors by the name of a new service, the earlier one that it continues
/// @param stopped the names of the containers outside the cluster that are stopped before any task starts
/// @param blanks the variables and commands into which the files have filled a variable without a value
/// @param fromEnvFiles the services that have an `env_file`, from which a variable can be missing unintentionally
public record Background(
        boolean declared,
        List<ServiceSpec> unchanged,
        List<Route> expected,
        Map<String, ServiceSpec> predecessors,
        List<String> stopped,
        List<Blank> blanks,
        List<String> fromEnvFiles) {
    public static final Background NONE = expecting(List.of());

    public Background {
        unchanged = List.copyOf(unchanged);
        expected = List.copyOf(expected);
        predecessors = Map.copyOf(predecessors);
        stopped = List.copyOf(stopped);
        blanks = List.copyOf(blanks);
        fromEnvFiles = List.copyOf(fromEnvFiles);
    }

    public static Background expecting(List<Route> routes) {
        return new Background(false, List.of(), routes, Map.of(), List.of(), List.of(), List.of());
    }
}
