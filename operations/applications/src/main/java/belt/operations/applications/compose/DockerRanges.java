package belt.operations.applications.compose;

import belt.model.ContainerSpec;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.net.Cidr;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds settings that expect containers in Docker's default address range, such as a list of trusted proxies.
final class DockerRanges {
    private static final Cidr DOCKER = Cidr.parse("172.16.0.0/12");
    private static final Cidr DEFAULT_POOL = Cidr.parse("10.0.0.0/8");
    private static final Pattern RANGE =
            Pattern.compile("(?<![\\d.])\\d{1,3}(\\.\\d{1,3}){3}/\\d{1,2}");

    private DockerRanges() {}

    /// A notice for each service that names a part of that range, unless the project gives a network a subnet there.
    static List<String> notices(
            Collection<ServiceSpec> services, Collection<NetworkSpec> networks) {
        List<Cidr> subnets =
                networks.stream()
                        .flatMap(network -> network.ranges().stream())
                        .flatMap(range -> Cidr.find(range.subnet()).stream())
                        .toList();
        return services.stream()
                .flatMap(service ->
                        find(service.container(), subnets)
                                .map(use ->
                                        service.name()
                                                + ": "
                                                + use
                                                + ", but the project's containers are not in Docker's default range;"
                                                + " to put them there, set ipam.config.subnet on their network")
                                .stream())
                .toList();
    }

    /// Names no value but the range, since a value may be secret.
    private static Optional<String> find(ContainerSpec container, List<Cidr> subnets) {
        Stream<String> variables =
                container.env().stream()
                        .flatMap(entry ->
                                find(entry, subnets)
                                        .map(range -> entry.split("=", 2)[0] + " has " + range)
                                        .stream());
        String command =
                String.join(" ", container.command()) + " " + String.join(" ", container.args());
        return Stream.concat(
                        variables,
                        find(command, subnets).map(range -> "the command has " + range).stream())
                .findFirst();
    }

    private static Optional<Cidr> find(String value, List<Cidr> subnets) {
        List<Cidr> named =
                RANGE.matcher(value)
                        .results()
                        .flatMap(each -> Cidr.find(each.group()).stream())
                        .toList();
        if (named.stream()
                .anyMatch(range ->
                        range.contains(DEFAULT_POOL)
                                || subnets.stream().anyMatch(range::overlaps))) {
            return Optional.empty();
        }
        return named.stream().filter(DOCKER::contains).findFirst();
    }
}
