package belt.cluster;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.ContainerImage;
import belt.cluster.cloud.Hosting;
import belt.core.json.JsonObject;
import belt.core.shell.ShellScript;
import belt.linux.Command;
import belt.provider.testkit.CloudGuest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The shop in the resource directory `site`, at the fake Hetzner. Its state is read from the managers' sockets, which is cheap enough to poll.
record SiteCluster(CloudBed bed, Terminal sh) {
    void deploy() throws IOException, InterruptedException {
        byte[] program =
                ContainerImage.layer(
                        "mkdir -p www/cgi-bin; echo \"$1\" >www/cgi-bin/orders; chmod +x www/cgi-bin/orders",
                        ShellScript.load(SiteCluster.class, "site/orders.sh").text());
        bed.network()
                .hub()
                .push(
                        "library/orders:latest",
                        ContainerImage.busybox("orders")
                                .withLayer(ContainerImage.psqlLayer())
                                .withLayer(program));
        sh.ok(
                """
                cp "$CLONE"/dev/cluster-tests/src/test/resources/belt/cluster/site/*.yaml .
                belt up -y --accept-risk cost,expose
                belt use shop
                """);
        for (String nameServer : List.of(Hosting.ADDRESS, Hosting.ADDRESS_V6)) {
            var visitor = new SiteVisitor(nameServer);
            Operator.becomes(
                    "the table of orders",
                    () -> {
                        SiteVisitor.Visit visit = visitor.get(SiteTraffic.ORDERS + "create");
                        return visit.ok() ? "created" : visit.text();
                    },
                    "created");
        }
        awaitHealthy();
    }

    /// Waits for five ready nodes, three managers, and all replicas.
    void awaitHealthy() throws InterruptedException {
        Map<String, Integer> wanted =
                Map.of(
                        "shop_db",
                        1,
                        "shop_pages",
                        3,
                        "shop_orders",
                        5,
                        "belt-proxy",
                        5,
                        "belt-autoscale",
                        1);
        Operator.await("five ready nodes", () -> nodesIn("ready"), ready -> ready.size() == 5);
        Operator.await(
                "three managers",
                () -> nodes(node -> node.text("ManagerStatus", "Reachability").equals("reachable")),
                managers -> managers.size() == 3);
        for (var service : wanted.entrySet()) {
            Operator.await(
                    "the tasks of " + service,
                    () -> tasksOf(service.getKey()),
                    tasks -> tasks.size() == service.getValue());
        }
    }

    CloudGuest machine(String name) {
        return bed.hetzner().guests().stream()
                .filter(each -> each.seed().hostName().equals(name + ".shop"))
                .findFirst()
                .orElseThrow();
    }

    /// The machine dies, and the provider keeps reporting it as running.
    void failHost(String name) {
        bed.hetzner().failHost(machine(name).id());
    }

    boolean isOff(String name) {
        return bed.hetzner().status(machine(name).id()).equals("off");
    }

    /// Returns when the provider reports the new state.
    void setPower(String name, boolean on) throws InterruptedException {
        bed.hetzner().setPower(machine(name).id(), on);
        Operator.becomes(
                "the status of " + name,
                () -> bed.hetzner().status(machine(name).id()),
                on ? "running" : "off");
    }

    List<String> nodesIn(String state) {
        return nodes(node -> node.text("Status", "State").equals(state));
    }

    List<String> leader() {
        return nodes(node -> node.flag("ManagerStatus", "Leader"));
    }

    List<String> nodesRunning(String service) {
        List<String> ids = tasksOf(service);
        return nodes(node -> ids.contains(node.text("ID")));
    }

    /// The current alerts, as JSON.
    String alerts() {
        return get("/belt/v1/problems", "{}");
    }

    /// The node ID of each running task.
    private List<String> tasksOf(String service) {
        return list("/tasks", "{\"service\":[\"%s\"]}".formatted(service)).stream()
                .filter(task -> task.text("Status", "State").equals("running"))
                .filter(task -> task.text("DesiredState").matches("running|complete"))
                .map(task -> task.text("NodeID"))
                .toList();
    }

    private List<String> nodes(Predicate<JsonObject> condition) {
        return list("/nodes", "{}").stream()
                .filter(condition)
                .map(node -> node.text("Description", "Hostname"))
                .sorted()
                .toList();
    }

    private List<JsonObject> list(String path, String filters) {
        try {
            return JsonObject.parseList(get(path, filters).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /// The response of the first manager that has a leader, or an empty JSON list.
    private String get(String path, String filters) {
        try {
            for (Path root :
                    bed.hetzner().guests().stream()
                            .flatMap(each -> bed.findRoot(each.id()).stream())
                            .toList()) {
                Command.Result response =
                        Command.of(
                                        "curl",
                                        "-sfG",
                                        "-m",
                                        "5",
                                        "--unix-socket",
                                        root + "/run/belt/docker.sock",
                                        "--data-urlencode",
                                        "filters=" + filters,
                                        "http://localhost" + path)
                                .run();
                // After a timeout, curl has printed only a part of the body.
                if (response.succeeded()) {
                    return response.out();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return "[]";
    }
}
