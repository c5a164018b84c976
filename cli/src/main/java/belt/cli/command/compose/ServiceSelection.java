package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ServiceGraph;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.OneOff;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// The deployed services that `stop`, `start`, `restart` or `rm` applies to. Orphans, inactive profiles, one-off containers and backup jobs
/// are not among them.
///
/// @param services in the order of their creation
/// @param names those of all selected services, including any that are not deployed
record ServiceSelection(
        DeployedProject deployed,
        ClusterClient manager,
        ServiceGraph graph,
        List<ServiceSummary> services,
        List<String> names) {
    /// What is selected along with the services on the command line.
    enum Related {
        NONE,
        DEPENDENCIES,
        RESTARTING_DEPENDENTS
    }

    static ServiceSelection of(Call call, ProjectOptions project, Related related)
            throws InterruptedException {
        project.requireUnambiguousCluster(call);
        try (var _ = call.apis().readAhead(List.of(Read.SERVICES))) {
            project.requireSelectedEnvironment(call);
            return select(call, project, related);
        }
    }

    private static ServiceSelection select(Call call, ProjectOptions project, Related related)
            throws InterruptedException {
        DeployedProject deployed = project.deployed(call);
        ClusterClient manager = call.apis().manager().client();
        boolean nameOnly = project.isNameOnly(call);
        List<ServiceSummary> all =
                deployed.services(manager, nameOnly ? call.arguments() : List.of()).stream()
                        .filter(each ->
                                !OneOff.isOne(each.spec())
                                        && (each.spec().backup().isEmpty()
                                                || !call.arguments().isEmpty()))
                        // dependencies were created first
                        .sorted(Comparator.comparing(ServiceSummary::createdAt))
                        .toList();
        if (nameOnly) {
            return new ServiceSelection(
                    deployed,
                    manager,
                    ServiceGraph.chain(all.stream().map(ServiceSummary::name).toList()),
                    all,
                    all.stream().map(ServiceSummary::name).toList());
        }
        Compose compose = project.read(call, call.arguments());
        ServiceGraph graph = ServiceGraph.of(compose);
        Set<String> named =
                compose.serviceNames(
                        compose.name(),
                        call.arguments().isEmpty() ? compose.services() : call.arguments());
        Set<String> names =
                switch (related) {
                    case NONE -> named;
                    case DEPENDENCIES -> graph.withDependencies(named);
                    case RESTARTING_DEPENDENTS ->
                            ServiceGraph.ofRestarts(compose).withDependents(named);
                };
        return new ServiceSelection(
                deployed,
                manager,
                graph,
                all.stream().filter(each -> names.contains(each.name())).toList(),
                names.stream().sorted().toList());
    }

    /// Prints the result for a service.
    Consumer<ServiceSummary> report(Call call, String result) {
        return service ->
                call.out()
                        .result(
                                Result.of("service", service.name(), result),
                                deployed.key(service));
    }
}
