package belt.cli.command;

import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.operations.up.clusterfile.FileInstance;
import java.util.Map;
import java.util.Optional;

/// Recognizes the names of the other environments' projects on the selected cluster, and of their objects.
///
/// @param own the project name of the selected environment
/// @param projects the names of the other projects, by environment
public record Neighbors(String selected, String own, Map<String, String> projects) {
    /// There are none unless an environment is selected.
    public static Neighbors of(Call call) {
        return call.find(Globals.ENVIRONMENT)
                .flatMap(name ->
                        EnvironmentSelection.findDeclaring(call)
                                .map(file -> of(file.instance(name))))
                .orElse(new Neighbors("", "", Map.of()));
    }

    static Neighbors of(FileInstance chosen) {
        return new Neighbors(
                chosen.environment(), chosen.findProjectName().orElse(""), chosen.neighbors());
    }

    /// The other environment that has a project or an object with this name.
    public Optional<String> findOwner(String name) {
        return projects.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty() && isIn(each.getValue(), name))
                .filter(each -> !isIn(own, name) || own.length() < each.getValue().length())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean isIn(String project, String name) {
        return name.equals(project) || name.startsWith(project + "_");
    }

    /// @throws BeltException.Refused if the name belongs to another environment
    public void refuse(String name) {
        Optional<String> owner = findOwner(name);
        if (owner.isPresent()) {
            throw new BeltException.Refused(
                            CliProblem.OTHER_ENVIRONMENT,
                            "%s belongs to environment %s, but %s is selected"
                                    .formatted(name, owner.get(), selected))
                    .withDetail("nothing was changed");
        }
    }
}
