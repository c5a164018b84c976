package belt.cli.command.up;

import belt.cli.output.View;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.NaturalOrder;
import belt.operations.up.PublishedPorts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The result of `up` for programs.
///
/// @param cluster its name
/// @param changed whether anything was done
/// @param nodes all nodes
/// @param services those of the file
/// @param answers where their ports answer
record Result(
        String cluster,
        boolean changed,
        List<NodeSummary> nodes,
        List<ServiceSummary> services,
        List<PublishedPorts.Answers> answers) {
    Result {
        nodes = sorted(nodes, NodeSummary::hostname);
        services = sorted(services, ServiceSummary::name);
        answers = List.copyOf(answers);
    }

    private static <T> List<T> sorted(List<T> those, Function<T, String> name) {
        return those.stream().sorted(Comparator.comparing(name, NaturalOrder.INSTANCE)).toList();
    }

    static View<Result> view() {
        return View.<Result>of("cluster", Result::cluster)
                .column("CLUSTER", Result::cluster)
                .column("CHANGED", result -> Boolean.toString(result.changed()))
                .column("NODES", result -> Integer.toString(result.nodes().size()))
                .column("SERVICES", result -> Integer.toString(result.services().size()))
                .data(Result::data);
    }

    private Map<String, Object> data() {
        var data = new LinkedHashMap<String, Object>();
        data.put("name", cluster);
        data.put("changed", changed);
        data.put("nodes", nodes.stream().map(Result::node).toList());
        data.put("services", services.stream().map(this::service).toList());
        return data;
    }

    private static Map<String, Object> node(NodeSummary node) {
        var data = new LinkedHashMap<String, Object>();
        data.put("id", node.id());
        data.put("hostname", node.hostname());
        data.put("role", node.roleText());
        data.put("state", node.stateText());
        data.put("address", node.address());
        return data;
    }

    private Map<String, Object> service(ServiceSummary service) {
        var places = new ArrayList<String>();
        answers.stream()
                .filter(each -> each.service().equals(service.name()))
                .forEach(each -> places.addAll(each.places()));
        var data = new LinkedHashMap<String, Object>();
        data.put("id", service.id());
        data.put("name", service.name());
        data.put("running", service.running());
        data.put("desired", service.desired());
        data.put("addresses", places);
        return data;
    }
}
