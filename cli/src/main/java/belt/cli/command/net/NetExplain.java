package belt.cli.command.net;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.ServiceNames;
import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.client.ClusterClient;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.Words;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.diagnosis.DiagnosisWiring;
import belt.operations.diagnosis.doctor.Cause;
import belt.operations.diagnosis.doctor.Finding;
import belt.operations.diagnosis.doctor.Hop;
import belt.operations.diagnosis.doctor.WayFinder.Way;
import belt.operations.workspace.cluster.ClusterContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// `belt net explain`: what happens to a packet on its way to a service.
final class NetExplain implements Command {
    private static final Pattern PORT = Pattern.compile("\\d+(/(tcp|udp|sctp))?");

    private final Opt<String> from =
            Opt.text("--from", "NODE|SERVICE").help("node or service to start the trace from");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.OBSERVE,
                        "net explain",
                        "Trace the network path to a service, hop by hop")
                .arguments("SERVICE|PORT")
                .options(from)
                .example("belt net explain 8080", "trace from a client to published port 8080")
                .example(
                        "belt net explain 8080/udp --from node2",
                        "trace from a client that connects to node2")
                .example("belt net explain db --from web", "trace from a web container to db")
                .note(
                        "belt reads each node's forwarding rules and probes connectivity between the nodes for a"
                                + " few seconds. The exit code is 1 if traffic cannot reach the service.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        Way way = way(call, clusterContext, new AccessWiring(clusterContext).watchingApis());
        if (call.out().structured()) {
            call.out().one(view(), way);
        } else {
            print(call, way);
        }
        return way.broken().isPresent() ? Exit.FAILED : Exit.DONE;
    }

    private Way way(Call call, ClusterContext clusterContext, Apis apis)
            throws InterruptedException {
        ClusterClient client = apis.manager().client();
        String word = call.argument(0);
        boolean isPort = PORT.matcher(word).matches();
        List<ServiceSummary> services = isPort ? client.services().list() : List.of();
        String key = word.contains("/") ? word : word + "/tcp";
        ServiceSummary service =
                isPort
                        ? services.stream()
                                .filter(each -> find(each, key).isPresent())
                                .findFirst()
                                .orElseThrow(() -> unpublished(key, services))
                        : ServiceNames.require(client, word);
        Optional<PublishedPort> port =
                isPort ? find(service, key) : service.ports().stream().findFirst();
        String start = call.find(from).orElse("");
        List<String> nodes =
                clusterContext.cluster().inventory().machines().stream()
                        .map(machine -> machine.name())
                        .toList();
        var finder = new DiagnosisWiring(clusterContext).wayFinder(apis);
        if (!start.isEmpty() && !nodes.contains(start)) {
            return finder.fromService(service, client(client, start, nodes));
        }
        return port.isPresent()
                ? finder.fromClient(service, port.get(), start)
                : finder.fromNode(service, start);
    }

    private static Optional<PublishedPort> find(ServiceSummary service, String key) {
        return service.ports().stream().filter(each -> each.key().equals(key)).findFirst();
    }

    private static BeltException unpublished(String key, List<ServiceSummary> services) {
        List<String> published =
                services.stream()
                        .flatMap(each -> each.ports().stream())
                        .map(PublishedPort::key)
                        .toList();
        return hinted("no service publishes " + key, key, published);
    }

    private static ServiceSummary client(ClusterClient client, String name, List<String> nodes) {
        return client.services()
                .find(name)
                .orElseThrow(() ->
                        hinted(
                                "no such node or service: " + name,
                                name,
                                Stream.concat(
                                                nodes.stream(),
                                                client.services().list().stream()
                                                        .map(ServiceSummary::name))
                                        .toList()));
    }

    private static BeltException hinted(String message, String word, List<String> known) {
        String hint = Nearest.hint(word, known);
        var problem = new BeltException.NotFound(Cause.NO_TARGET, message);
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt service ls");
    }

    private static void print(Call call, Way way) {
        call.out().list(hops(), way.hops());
        if (way.others() > 0) {
            call.out().say(Words.count(way.others(), "more task") + " not traced");
        }
        way.broken()
                .map(Hop::problem)
                .ifPresent(problem -> {
                    call.out().line("");
                    call.out().line(problem.cause().problem());
                    problem.evidence().forEach(line -> call.out().line("  " + line));
                    call.out()
                            .line(
                                    "  fix: "
                                            + problem.command()
                                            + "  ["
                                            + problem.cause().id()
                                            + "]");
                });
    }

    private static String state(Hop hop) {
        return hop.broken() ? "broken" : "ok";
    }

    private static View<Hop> hops() {
        return View.<Hop>of("hop", Hop::where)
                .unsorted()
                .column("HOP", Hop::where)
                .column("STATE", NetExplain::state)
                .tinted(hop -> hop.broken() ? Tint.BAD : Tint.GOOD)
                .column("WHAT", Hop::what);
    }

    private static View<Way> view() {
        return View.<Way>of("way", Way::service)
                .column("SERVICE", Way::service)
                .column("STATE", way -> way.broken().isPresent() ? "broken" : "ok")
                .data(NetExplain::data);
    }

    private static Map<String, Object> data(Way way) {
        var data = new LinkedHashMap<String, Object>();
        data.put("service", way.service());
        data.put("port", way.port());
        data.put("arrives", way.broken().isEmpty());
        data.put("hops", way.hops().stream().map(NetExplain::data).toList());
        return data;
    }

    private static Map<String, Object> data(Hop hop) {
        var data = new LinkedHashMap<String, Object>();
        data.put("where", hop.where());
        data.put("state", state(hop));
        data.put("what", hop.what());
        Finding problem = hop.problem();
        if (problem != null) {
            data.put("code", problem.cause().id());
            data.put("evidence", problem.evidence());
            data.put("command", problem.command());
        }
        return data;
    }
}
