package belt.cli.command.service;

import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.client.ServiceSummary;
import belt.core.NaturalOrder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Services as docker lists them.
public final class ServiceTable {
    private ServiceTable() {}

    public static View<ServiceSummary> view() {
        return View.of("service", ServiceSummary::id)
                .sortedBy(Comparator.comparing(ServiceSummary::name, NaturalOrder.INSTANCE))
                .column("ID", service -> TaskTable.id(service.id(), false))
                .column("NAME", ServiceSummary::name)
                .column("MODE", ServiceSummary::mode)
                .column("REPLICAS", ServiceTable::replicas)
                .tinted(service -> service.missing() == 0 ? Tint.GOOD : Tint.NOTICE)
                .column("IMAGE", ServiceTable::image)
                .column("PORTS", service -> Ports.text(service))
                .data(ServiceTable::data)
                .field("ID", service -> TaskTable.id(service.id(), false))
                .field("Name", ServiceSummary::name)
                .field("Mode", ServiceSummary::mode)
                .field("Replicas", ServiceTable::replicas)
                .field("Image", ServiceTable::image)
                .field("Ports", service -> Ports.text(service));
    }

    private static String replicas(ServiceSummary service) {
        String tasks = service.running() + "/" + service.desired();
        return service.isJob()
                ? tasks + " (" + service.completed() + "/" + service.completions() + " completed)"
                : tasks;
    }

    private static String image(ServiceSummary service) {
        if (!service.exec()) {
            return service.image().replaceFirst("@sha256:.*", "");
        }
        List<String> command = service.spec().command();
        return command.isEmpty() ? "" : command.getFirst();
    }

    private static Map<String, Object> data(ServiceSummary service) {
        var data = new LinkedHashMap<String, Object>();
        data.put("id", service.id());
        data.put("name", service.name());
        data.put("mode", service.mode());
        data.put("runtime", service.exec() ? "exec" : "container");
        data.put("running", service.running());
        data.put("desired", service.desired());
        data.put("image", service.image());
        data.put(
                "ports",
                service.ports().stream()
                        .map(port ->
                                Map.of(
                                        "published", port.published(),
                                        "target", port.target(),
                                        "protocol", port.protocol(),
                                        "host", port.host()))
                        .toList());
        data.put("labels", service.labels());
        return data;
    }
}
