package belt.operations.diagnosis.doctor;

import belt.core.probe.RequestProbe.Endpoint;
import belt.core.probe.RequestProbe.Endpoints;
import belt.core.probe.TestRequest;
import belt.core.probe.TestRequest.Kind;
import belt.net.Cidr;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Chooses the paths to test. Pure functions.
///
/// @param endpoints of the nodes that take part, by name
/// @param paths the results of the datagram probes
/// @param direct the addresses of the nodes to which the operator's machine can connect, by name
record RequestPlan(Map<String, Endpoints> endpoints, List<Path> paths, Map<String, String> direct) {
    private static final int MAX_PEERS = 4;

    List<RequestPath> all() {
        var all = new ArrayList<RequestPath>();
        endpoints.forEach((from, own) -> {
            // Each node starts with the one after it, so that all nodes are servers too.
            List<Path> out =
                    paths.stream()
                            .filter(each ->
                                    each.from().name().equals(from)
                                            && endpoints.containsKey(each.to().name()))
                            .sorted(
                                    Comparator.comparing(
                                                    (Path each) -> each.state() == Path.State.OPEN)
                                            .thenComparing(each ->
                                                    each.to().number() < each.from().number())
                                            .thenComparingInt(each -> each.to().number()))
                            .toList();
            var networks = new HashSet<String>();
            for (Endpoint client : own.listeners()) {
                if (networks.add(client.kind() + client.network())) {
                    all.addAll(fromListener(from, client, own, out));
                }
            }
            out.stream()
                    .filter(RequestPlan::isDirect)
                    .limit(2)
                    .forEach(each ->
                            all.addAll(
                                    published(
                                            from, each.to().name(), each.to().facts().dataPath())));
        });
        direct.forEach((to, address) -> all.addAll(published(RequestPath.OPERATOR, to, address)));
        return all;
    }

    private static boolean isDirect(Path path) {
        return !path.isTunneled() && isIpv4(path.to().facts().dataPath());
    }

    static boolean isIpv4(String address) {
        return Cidr.find(address).filter(each -> !each.isIpv6()).isPresent();
    }

    private List<RequestPath> fromListener(
            String from, Endpoint client, Endpoints own, List<Path> out) {
        var all = new ArrayList<RequestPath>();
        if (client.external()) {
            boolean node = client.kind() == Kind.NODE;
            out.stream()
                    .filter(RequestPlan::isDirect)
                    .map(each -> each.to().name())
                    .flatMap(to ->
                            listener(to, Kind.NODE, "")
                                    .map(server ->
                                            new RequestPath(
                                                    node ? Kind.NODE : Kind.OUTSIDE,
                                                    from,
                                                    node ? "" : client.address(),
                                                    to,
                                                    server.address(),
                                                    TestRequest.NODE_PORT,
                                                    client.network())))
                    .limit(node ? MAX_PEERS : 1)
                    .forEach(all::add);
        }
        if (client.kind() == Kind.TUNNEL || client.kind() == Kind.TASK) {
            out.stream()
                    .map(each -> each.to().name())
                    .flatMap(to ->
                            listener(to, client.kind(), client.network())
                                    .map(server ->
                                            new RequestPath(
                                                    client.kind(),
                                                    from,
                                                    client.address(),
                                                    to,
                                                    server.address(),
                                                    TestRequest.TASK_PORT,
                                                    client.network())))
                    .limit(MAX_PEERS)
                    .forEach(all::add);
        }
        own.services().stream()
                .filter(each -> each.network().equals(client.network()))
                .forEach(each ->
                        all.add(
                                new RequestPath(
                                        Kind.VIRTUAL,
                                        from,
                                        client.address(),
                                        "",
                                        each.address(),
                                        TestRequest.TASK_PORT,
                                        client.network())));
        return all;
    }

    private Stream<Endpoint> listener(String node, Kind kind, String network) {
        return Optional.ofNullable(endpoints.get(node)).stream()
                .flatMap(each -> each.listeners().stream())
                .filter(each -> each.kind() == kind && each.network().equals(network))
                .limit(1);
    }

    private List<RequestPath> published(String from, String to, String address) {
        return Optional.ofNullable(endpoints.get(to)).stream()
                .flatMap(each -> each.ports().stream())
                .map(port -> new RequestPath(Kind.PUBLISHED, from, "", to, address, port, ""))
                .toList();
    }

    /// Orders paths so that any prefix covers as many kinds and clients as possible.
    static List<RequestPath> interleave(List<RequestPath> paths) {
        var counts = new HashMap<String, Integer>();
        var turns = new TreeMap<Integer, List<RequestPath>>();
        paths.forEach(each ->
                turns.computeIfAbsent(
                                counts.merge(each.kind() + each.from(), 1, Integer::sum),
                                _ -> new ArrayList<>())
                        .add(each));
        return turns.values().stream().flatMap(List::stream).toList();
    }
}
