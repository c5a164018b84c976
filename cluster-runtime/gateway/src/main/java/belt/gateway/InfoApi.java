package belt.gateway;

import belt.core.ByteSize;
import belt.core.json.JsonObject;
import belt.gateway.placement.Candidate;
import belt.gateway.placement.Filter;
import belt.gateway.placement.Need;
import belt.gateway.placement.Placement;
import belt.gateway.placement.Resources;
import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// `GET /info`, `/version` and `/_ping`: all nodes as one engine.
public final class InfoApi {
    private static final double BILLION = 1e9;

    /// Clients before this version show `SystemStatus`, later ones only `DriverStatus`.
    private static final int DRIVER_STATUS_SINCE = 40;

    private final Fleet fleet;
    private final Survey survey;
    private final Placement placement;
    private final String version;
    private final InstantSource clock;

    /// @param version belt's
    public InfoApi(
            Fleet fleet, Survey survey, Placement placement, String version, InstantSource clock) {
        this.fleet = fleet;
        this.survey = survey;
        this.placement = placement;
        this.version = version;
        this.clock = clock;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/_ping", (exchange, _) -> ping(exchange))
                .on(Permission.READ, "HEAD", "/_ping", (exchange, _) -> ping(exchange))
                .on(Permission.READ, "GET", "/version", (exchange, _) -> version(exchange))
                .on(Permission.READ, "GET", "/info", (exchange, _) -> info(exchange))
                .on(
                        Permission.READ,
                        "GET",
                        "/system/df",
                        (exchange, _) -> Merged.get(fleet, exchange));
    }

    private static void ping(Exchange exchange) {
        exchange.with("Cache-Control", "no-cache, no-store, must-revalidate")
                .with("Builder-Version", "1") // a BuildKit session needs one node
                .with("Swarm", "inactive");
        if (exchange.method().equals("HEAD")) {
            exchange.with("Content-Type", "text/plain; charset=utf-8")
                    .with("Content-Length", "0")
                    .empty(200);
        } else {
            exchange.send(200, "text/plain; charset=utf-8", "OK".getBytes(StandardCharsets.UTF_8));
        }
    }

    private void version(Exchange exchange) {
        exchange.send(
                200,
                "application/json",
                JsonObject.empty()
                        .put("belt manage", "Platform", "Name")
                        .put("belt/" + version, "Version")
                        .put(ApiVersion.MAX.toString(), "ApiVersion")
                        .put(ApiVersion.MIN.toString(), "MinAPIVersion")
                        .put("linux", "Os")
                        .put(System.getProperty("os.arch", ""), "Arch")
                        .put(System.getProperty("os.version", ""), "KernelVersion")
                        .put("", "GitCommit")
                        .put("", "GoVersion")
                        .bytes());
    }

    private void info(Exchange exchange) throws InterruptedException {
        Fleet.Replies<Survey.Seen> replies = fleet.all(member -> survey.look(member, Need.NOTHING));
        JsonObject info =
                JsonObject.empty()
                        .put("belt", "Name")
                        .put("belt/" + version, "ServerVersion")
                        .put("linux", "OSType")
                        .put("linux", "OperatingSystem")
                        .put(System.getProperty("os.arch", ""), "Architecture")
                        .put(System.getProperty("os.version", ""), "KernelVersion")
                        .put(clock.instant().toString(), "SystemTime")
                        .put("inactive", "Swarm", "LocalNodeState");
        for (String count :
                List.of(
                        "Containers",
                        "ContainersRunning",
                        "ContainersPaused",
                        "ContainersStopped",
                        "Images",
                        "NCPU",
                        "MemTotal")) {
            long sum =
                    replies.done().values().stream()
                            .mapToLong(each -> each.info().number(count))
                            .sum();
            info.put(sum, count);
        }
        boolean old = exchange.version().before(DRIVER_STATUS_SINCE);
        info.put(old ? "" : "cluster", "Driver")
                .put(status(replies), old ? "SystemStatus" : "DriverStatus");
        info.put(
                replies.refusals().stream().map(each -> "WARNING: node " + each).toList(),
                "Warnings");
        exchange.send(200, "application/json", info.bytes());
    }

    /// The table of classic Swarm, which scripts read.
    private List<List<String>> status(Fleet.Replies<Survey.Seen> replies) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("Role", "primary"));
        rows.add(List.of("Strategy", placement.strategy().toString()));
        rows.add(
                List.of(
                        "Filters",
                        Arrays.stream(Filter.values())
                                .filter(placement.filters()::contains)
                                .map(Filter::toString)
                                .collect(Collectors.joining(", "))));
        rows.add(List.of("Nodes", Integer.toString(fleet.members().size())));
        for (Member member : fleet.members()) {
            rows.add(List.of(" " + member.name(), member.address().toString()));
            Survey.Seen seen = replies.done().get(member);
            if (seen == null) {
                IOException problem = replies.failed().get(member);
                rows.add(row("Status", "Unhealthy"));
                rows.add(row("Error", problem == null ? "" : String.valueOf(problem.getMessage())));
            } else {
                rows.addAll(healthy(member, seen));
            }
        }
        return rows;
    }

    private List<List<String>> healthy(Member member, Survey.Seen seen) {
        JsonObject info = seen.info();
        Resources reserved =
                seen.holdings().containers().stream()
                        .map(Candidate.Placed::reserved)
                        .reduce(Resources.NONE, Resources::plus);
        Resources total = Survey.total(info);
        String containers =
                "%d (%d Running, %d Paused, %d Stopped)"
                        .formatted(
                                info.number("Containers"),
                                info.number("ContainersRunning"),
                                info.number("ContainersPaused"),
                                info.number("ContainersStopped"));
        String labels =
                Survey.labels(info).entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .sorted()
                        .collect(Collectors.joining(", "));
        return List.of(
                row("ID", member.id()),
                row("Status", "Healthy"),
                row("Containers", containers),
                row("Reserved CPUs", cpus(reserved) + " / " + cpus(total)),
                row("Reserved Memory", memory(reserved) + " / " + memory(total)),
                row("Labels", labels),
                row("UpdatedAt", clock.instant().toString()),
                row("ServerVersion", member.version()));
    }

    private static List<String> row(String name, String value) {
        return List.of("  └ " + name, value);
    }

    private static String cpus(Resources resources) {
        double cpus = resources.nanoCpus() / BILLION;
        return cpus == Math.rint(cpus)
                ? Long.toString((long) cpus)
                : String.format(Locale.ROOT, "%.2f", cpus);
    }

    private static String memory(Resources resources) {
        return new ByteSize(resources.memoryBytes()).toString();
    }
}
