package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.Read;
import belt.model.state.Maintenance;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Whether a project is in maintenance, in the words of the commands that show it.
public record ProjectMaintenance(String project, Maintenance state) {
    /// The request of {@link #of}.
    public static Read read(String project) {
        return Read.resources(Maintenance.KIND, project);
    }

    /// @param project empty for a service that has none
    public static ProjectMaintenance of(ClusterClient client, String project) {
        return new ProjectMaintenance(
                project,
                project.isEmpty()
                        ? Maintenance.OFF
                        : client.resources()
                                .find(Maintenance.KIND, project)
                                .orElse(Maintenance.OFF));
    }

    /// Empty if it is off.
    ///
    /// @param recommended adds the options that select the cluster to a command
    public Optional<String> findNotice(UnaryOperator<String> recommended) {
        return state.isOn()
                ? Optional.of(
                        "%s is in maintenance (%s); to end it, run %s"
                                .formatted(
                                        project,
                                        scope(),
                                        recommended.apply("belt stack maintenance off " + project)))
                : Optional.empty();
    }

    /// For example `all routes, except shop.example.com/status`.
    public String scope() {
        String rules =
                state.rules().stream()
                        .map(rule -> (rule.on() ? ", " : ", except ") + rule.place())
                        .collect(Collectors.joining());
        return state.wholeProject() ? "all routes" + rules : rules.replaceFirst("^, ", "");
    }
}
