package belt.operations.applications.compose;

import belt.operations.applications.service.Dependency;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The `depends_on` relations of a project's active services, by their names in the cluster.
public record ServiceGraph(Map<String, List<Dependency>> dependencies) {
    public static ServiceGraph of(Compose compose) {
        return of(compose, false);
    }

    /// Only the relations with `restart: true`.
    public static ServiceGraph ofRestarts(Compose compose) {
        return of(compose, true);
    }

    private static ServiceGraph of(Compose compose, boolean onlyRestarts) {
        var names = new Namespace(compose.name(), compose);
        var all = new LinkedHashMap<String, List<Dependency>>();
        compose.section("services")
                .forEach((key, service) -> {
                    List<String> restarting =
                            service.object(DependsOn.KEY).members().keySet().stream()
                                    .filter(other -> service.flag(DependsOn.KEY, other, "restart"))
                                    .map(names::service)
                                    .toList();
                    all.put(
                            names.service(key),
                            new ServiceConverter(names, key, service)
                                    .dependencies().stream()
                                            .filter(each ->
                                                    !onlyRestarts
                                                            || restarting.contains(each.service()))
                                            .toList());
                });
        return new ServiceGraph(all);
    }

    /// For a project without files. Each service waits for the previous one.
    public static ServiceGraph chain(List<String> services) {
        var all = new LinkedHashMap<String, List<Dependency>>();
        List<Dependency> previous = List.of();
        for (String service : services) {
            all.put(service, previous);
            previous = List.of(new Dependency(service, Dependency.Condition.SERVICE_UP, false));
        }
        return new ServiceGraph(all);
    }

    /// The same order, without waiting for health checks or jobs.
    public ServiceGraph withoutConditions() {
        var all = new LinkedHashMap<>(dependencies);
        all.replaceAll((_, own) ->
                own.stream()
                        .map(each ->
                                new Dependency(
                                        each.service(), Dependency.Condition.SERVICE_UP, false))
                        .toList());
        return new ServiceGraph(all);
    }

    public List<Dependency> dependenciesOf(String service) {
        return dependencies.getOrDefault(service, List.of());
    }

    public Set<String> withDependencies(Set<String> services) {
        return closure(
                services,
                service -> dependenciesOf(service).stream().map(Dependency::service).toList());
    }

    public Set<String> withDependents(Set<String> services) {
        var dependents = new HashMap<String, List<String>>();
        dependencies.forEach((service, own) ->
                own.forEach(each ->
                        dependents
                                .computeIfAbsent(each.service(), _ -> new ArrayList<>())
                                .add(service)));
        Set<String> all = closure(services, service -> dependents.getOrDefault(service, List.of()));
        all.retainAll(dependencies.keySet());
        return all;
    }

    private static Set<String> closure(Set<String> services, Function<String, List<String>> next) {
        var all = new HashSet<>(services);
        var open = new ArrayDeque<>(services);
        while (!open.isEmpty()) {
            next.apply(open.remove()).stream().filter(all::add).forEach(open::add);
        }
        return all;
    }

    /// Greater than the rank of each of its dependencies. Services of equal rank are independent of each other.
    public int rank(String service) {
        return withDependencies(Set.of(service)).size();
    }
}
