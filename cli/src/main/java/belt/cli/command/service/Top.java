package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.usage.UsageSummary;
import belt.core.ByteSize;
import belt.core.NaturalOrder;
import belt.model.scale.Autoscale;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `belt top`.
final class Top implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.OBSERVE, "top", "Show the CPU and memory usage of services")
                .arguments("[SERVICE]")
                .options(Globals.WATCH)
                .example("belt top", "show totals per service, busiest first")
                .example("belt top web", "show the usage of each task in a service")
                .note(
                        "The nodes sample usage for one second. CPUS is the number of CPUs in use, and MEMORY is"
                                + " calculated as in docker stats. A dash means that a node did not report its usage.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        Optional<ServiceSummary> service =
                call.arguments().stream()
                        .findFirst()
                        .map(name -> ServiceNames.require(manager, name));
        List<UsageSummary> rows =
                measure(manager, service).stream()
                        .sorted(
                                Comparator.comparingLong(UsageSummary::nanoCpus)
                                        .reversed()
                                        .thenComparing(UsageSummary::name, NaturalOrder.INSTANCE))
                        .toList();
        call.out().list(service.isPresent() ? tasks() : services(), rows);
        if (rows.isEmpty() && call.io().terminals().out()) {
            call.out()
                    .say(
                            service.map(each -> each.name() + " has no running tasks")
                                    .orElse("no services in " + call.cluster().name()));
        }
        return Exit.DONE;
    }

    private static List<UsageSummary> measure(
            ClusterClient manager, Optional<ServiceSummary> service) {
        return service.map(manager.services()::usage).orElseGet(manager.services()::usage);
    }

    private static View<UsageSummary> services() {
        return View.<UsageSummary>of("usage", UsageSummary::name)
                .unsorted()
                .column("NAME", UsageSummary::name)
                .column(
                        "TASKS",
                        row ->
                                row.measured() < row.running()
                                        ? row.measured() + " of " + row.running()
                                        : Long.toString(row.measured()))
                .column("CPUS", Top::cpus)
                .column("MEMORY", Top::memory)
                .column("AUTOSCALE", row -> row.max() == 0 ? "" : row.min() + " to " + row.max())
                .data(Top::data);
    }

    private static View<UsageSummary> tasks() {
        return View.<UsageSummary>of("usage", UsageSummary::name)
                .unsorted()
                .column("NAME", UsageSummary::name)
                .column("NODE", UsageSummary::node)
                .column("CPUS", Top::cpus)
                .column("MEMORY", Top::memory)
                .data(Top::data);
    }

    private static String cpus(UsageSummary row) {
        return row.measured() == 0 ? "-" : Autoscale.cpusText(row.nanoCpus());
    }

    private static String memory(UsageSummary row) {
        return row.measured() == 0 ? "-" : new ByteSize(row.memoryBytes()).toString();
    }

    private static Map<String, Object> data(UsageSummary row) {
        var data = new LinkedHashMap<String, Object>();
        data.put("name", row.name());
        data.put("node", row.node());
        data.put("running", row.running());
        data.put("measured", row.measured());
        data.put("nanoCpus", row.nanoCpus());
        data.put("memoryBytes", row.memoryBytes());
        data.put("minReplicas", row.min());
        data.put("maxReplicas", row.max());
        return data;
    }
}
