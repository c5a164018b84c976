package belt.cluster.data;

import belt.core.codec.RecordCodec;
import belt.core.json.JsonObject;
import belt.linux.Command;
import belt.model.backup.VolumeHandover;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The cluster under test: a manager and two workers, one with each engine, that run the stack `app` and the Compose project `shop`.
final class Cluster {
    static final String MANAGER = "manager";

    private static final Set<String> ENDED =
            Set.of("complete", "shutdown", "failed", "rejected", "remove", "orphaned");

    final Shell shell;
    final Machines machines;
    final Workloads workloads;

    /// The two nodes that may hold data.
    final List<String> workers = new ArrayList<>(List.of("node1", "node2"));

    private Path socket;

    Cluster(Shell shell) {
        this.shell = shell;
        machines = new Machines(shell);
        workloads = new Workloads(shell);
        socket = shell.directory.resolve("unknown");
    }

    void create() throws Exception {
        shell.run("bash \"$RESOURCES/build-context.sh\"");
        shell.run("cp \"$RESOURCES/belt.yaml\" \"$RESOURCES/compose.yaml\" .");
        Files.writeString(shell.directory.resolve("password.txt"), "correct horse");
        shell.run("chmod 600 password.txt");
        shell.run("belt cluster new --driver local app");
        shell.run("belt use app");
        machines.create(MANAGER, false);
        machines.create("node1", true);
        machines.create("node2", false);
        shell.run("belt up -y");
        Checks.require(
                machines.ssh("node1", "docker info -f {{.DriverStatus}}")
                        .contains("io.containerd.snapshotter"),
                "node1 does not use the containerd image store");
        shell.export("DOCKER_HOST", "tcp://" + machines.address(MANAGER) + ":2376");
        shell.export("DOCKER_TLS_VERIFY", "1");
        shell.export("DOCKER_CERT_PATH", shell.directory.resolve(".belt/app/certs").toString());
        shell.run("docker swarm update --dispatcher-heartbeat 2s --task-history-limit 2");

        // docker stack deploy cannot build
        String image =
                shell.run(
                        "docker service inspect -f {{.Spec.TaskTemplate.ContainerSpec.Image}} app_db");
        Path compose = shell.directory.resolve("compose.yaml");
        Files.writeString(
                compose, Files.readString(compose).replace("build: image", "image: " + image));
        shell.export("IMAGE", image);
        machines.ssh(
                otherWorker(nodeOf(DataSet.DATABASE)),
                Files.readString(shell.resources.resolve("existing-project.sh")));
        workloads.start();
        machines.sync();
        shell.reset();
    }

    /// Reads a list from the manager's API.
    List<JsonObject> list(String path) throws IOException, InterruptedException {
        if (!Files.exists(socket)) {
            socket = machines.root(MANAGER).resolve("run/belt/docker.sock");
        }
        Command.Result result =
                Command.of(
                                "curl",
                                "-fsS",
                                "-m10",
                                "--noproxy",
                                "*",
                                "--unix-socket",
                                socket.toString(),
                                "http://localhost" + path)
                        .run();
        if (!result.succeeded()) {
            throw new IOException(path + ": " + result.err());
        }
        return JsonObject.parseList(result.out().getBytes(StandardCharsets.UTF_8));
    }

    String nodeOf(DataSet data) throws Exception {
        return nodeOf(data.volume);
    }

    String nodeOf(String volume) throws Exception {
        return list("/belt/v1/claims").stream()
                .filter(claim -> claim.text("Volume").equals(volume))
                .findFirst()
                .orElseThrow(() -> new AssertionError(volume + " has no claim"))
                .text("Hostname");
    }

    String otherWorker(String node) {
        return workers.get(workers.getFirst().equals(node) ? 1 : 0);
    }

    void awaitNode(String name, String state) throws Exception {
        shell.checks.await(
                name + " is " + state,
                () ->
                        list("/nodes").stream()
                                .anyMatch(node ->
                                        node.text("Description", "Hostname").equals(name)
                                                && node.text("Status", "State").equals(state)));
    }

    /// Waits until all nodes are back, and the leader has ended its moves and restores.
    void awaitRecovery() throws Exception {
        awaitNode(MANAGER, "ready");
        for (String worker : workers) {
            // the leader calls a node ready for some seconds after its beltd has ended
            String own = machines.root(worker).resolve("run/belt/docker.sock").toString();
            shell.checks.await(
                    worker + " answers",
                    () ->
                            Command.of(
                                            "curl",
                                            "-fs",
                                            "-m10",
                                            "--noproxy",
                                            "*",
                                            "--unix-socket",
                                            own,
                                            "http://localhost/info")
                                    .run()
                                    .out()
                                    .contains("\"LocalNodeState\":\"active\""));
            awaitNode(worker, "ready");
        }
        shell.checks.await(
                "no move or restore is running",
                () ->
                        list("/belt/v1/resources/" + VolumeHandover.KIND.name()).stream()
                                .map(each -> Base64.getDecoder().decode(each.text("Payload")))
                                .map(RecordCodec.of(VolumeHandover.class)::decode)
                                .allMatch(VolumeHandover::hasEnded));
    }

    /// Waits until the application runs and commits, and checks its data.
    void awaitApplication() throws Exception {
        shell.checks.await("all services have converged", this::hasConverged);
        workloads.checkRows();
        // A task that was lost with its machine counts as running until its node has reported.
        shell.checks.await("all services are still converged", this::hasConverged);
        workloads.checkFiles();
    }

    private boolean hasConverged() throws Exception {
        List<JsonObject> services = list("/services");
        List<JsonObject> tasks = list("/tasks");
        for (JsonObject service : services) {
            List<String> states =
                    tasks.stream()
                            .filter(task ->
                                    task.text("ServiceID").equals(service.text("ID"))
                                            && !ENDED.contains(task.text("Status", "State")))
                            .map(task ->
                                    task.text("Status", "State") + "/" + task.text("DesiredState"))
                            .toList();
            // a job has no replicas, so its runs must have ended
            int replicas = (int) service.number("Spec", "Mode", "Replicated", "Replicas");
            String name = service.text("Spec", "Name");
            String update = service.text("UpdateStatus", "State");
            if (name.matches("(app|shop)_.*")
                    && (update.matches("updating|rollback_started")
                            || !states.equals(Collections.nCopies(replicas, "running/running")))) {
                throw new IOException(name + " has the tasks " + states + " " + update);
            }
        }
        return true;
    }

    /// The `belt.` labels of the stack's services, its backup jobs included.
    Map<String, String> settings() throws Exception {
        var settings = new TreeMap<String, String>();
        for (JsonObject service : list("/services")) {
            String name = service.text("Spec", "Name");
            service.textMap("Spec", "Labels")
                    .forEach((key, value) -> {
                        if (name.matches("app_[a-z]+(-backup)?")
                                && key.matches(
                                        "belt\\.(claims|route|autoscale|backup|schedule).*")) {
                            settings.put(name + " " + key, value);
                        }
                    });
        }
        return settings;
    }

    void awaitRoute() throws Exception {
        Command request =
                Command.of(
                        "curl",
                        "-fs",
                        "-m3",
                        "--noproxy",
                        "*",
                        "-HHost: app.test",
                        "http://" + machines.address(MANAGER));
        shell.checks.await("the route answers", () -> request.run().succeeded());
    }

    /// Takes no lock, so that the test neither trips over stale locks nor removes them for belt.
    void checkRepository() throws Exception {
        shell.run(
                "restic -r backups/repository -p password.txt --no-cache --no-lock check --read-data");
    }

    String diagnostics() throws IOException, InterruptedException {
        shell.start("sh \"$RESOURCES/diagnostics.sh\"").process().waitFor(Duration.ofMinutes(1));
        return shell.transcript();
    }

    void remove() throws InterruptedException {
        workloads.stop();
        shell.reset();
        machines.removeAll();
        Command.of("rm", "-rf", "--one-file-system", shell.directory.toString()).output();
    }
}
