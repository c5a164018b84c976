package belt.daemon.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import belt.core.Secret;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestNode;
import belt.http.testkit.Program;
import belt.http.testkit.RawClient;
import belt.model.Cluster;
import belt.model.Service;
import belt.spec.json.Words;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The stock docker command against the cluster's part of the API.
class SwarmCliIT extends ClusterCli {
    /// The command watches a service for so long before it calls it converged; 5 s unless set.
    private static final String MONITOR = "1ms";

    @Test
    void aNodeOutsideAClusterSaysHowToGetIn() throws Exception {
        assertThat(refusal("node", "ls"))
                .isEqualTo(
                        "Error response from daemon: This node is not a swarm manager. Use \"docker"
                                + " swarm init\" or \"docker swarm join\" to connect this node to"
                                + " swarm and try again.");
        assertThat(run("info", "--format", "{{json .Swarm}}"))
                .startsWith("{\"NodeID\":\"\",\"NodeAddr\":\"\",\"LocalNodeState\":\"inactive\"");
        assertThat(refusal("swarm", "leave")).contains("This node is not part of a swarm");
        TestNode other = cluster.add();
        other.init();
        String former = cluster.workerToken().reveal();
        Program.Result rotated = dockerAt(other, "swarm", "join-token", "--rotate", "worker");
        assertThat(rotated.exit()).as(rotated.toString()).isZero();
        assertThat(refusal("swarm", "join", "--token", former, other.joinAddress()))
                .contains("A valid join token is necessary to join this cluster");
    }

    @Test
    void initPrintsTheJoinCommand() throws Exception {
        String said = verbatim("swarm", "init", "--advertise-addr", node.address());
        String worker = cluster.workerToken().reveal();
        String join = "docker swarm join --token " + worker + " " + node.joinAddress();
        assertThat(said)
                .startsWith("Swarm initialized: current node (" + node.id() + ") is now a manager.")
                .contains("    " + join);
        assertThat(refusal("swarm", "init")).contains("This node is already part of a swarm.");
        assertThat(verbatim("swarm", "join-token", "worker")).contains(join);
        String manager = verbatim("swarm", "join-token", "-q", "manager");
        String rotated = verbatim("swarm", "join-token", "--rotate", "-q", "worker");
        assertThat(rotated)
                .startsWith("SWMTKN-1-")
                .isNotIn(worker, manager)
                .isEqualTo(cluster.workerToken().reveal());
        assertThat(manager).isNotEqualTo(worker).isEqualTo(cluster.managerToken().reveal());
        assertThat(run("swarm", "update", "--task-history-limit", "3")).isEqualTo("Swarm updated.");
        assertThat(run("info", "--format", "{{json .Swarm}}"))
                .matches(
                        "\\{\"NodeID\":\"ID\",\"NodeAddr\":\""
                                + node.address()
                                + "\",\"LocalNodeState\":\"active\","
                                + "\"ControlAvailable\":true,\"Error\":\"\",\"RemoteManagers\":\\[\\{\"NodeID\":\"ID\","
                                + "\"Addr\":\""
                                + node.joinAddress()
                                + "\"}],\"Nodes\":1,\"Managers\":1,"
                                + "\"Cluster\":\\{\"ID\":\"ID\".*")
                .doesNotContain("JoinTokens");
        String locked = verbatim("swarm", "update", "--autolock");
        String key = verbatim("swarm", "unlock-key", "-q");
        assertThat(key).startsWith("SWMKEY-1-");
        assertThat(locked).contains(key);
        Cluster stored = cluster.store().read(view -> Objects.requireNonNull(view.cluster()));
        assertThat(Objects.requireNonNull(stored.lock()).key().reveal()).isEqualTo(key);
        assertThat(refusal("swarm", "leave"))
                .contains("Removing the last manager erases all current state of the swarm.");
        assertThat(run("swarm", "leave", "--force")).isEqualTo("Node left the swarm.");
    }

    @Test
    void nodesAreListedShownAndChanged() throws Exception {
        run("swarm", "init");
        addWorkers();
        assertThat(squeezed(run("node", "ls")))
                .isEqualTo(
                        """
                        ID  HOSTNAME  STATUS  AVAILABILITY  MANAGER STATUS  ENGINE VERSION
                        ID *  node1  Ready  Active  Leader  20.10.24
                        ID  node2  Ready  Active  20.10.24
                        ID  node3  Ready  Active  20.10.24\
                        """);
        assertThat(run("node", "update", "--availability", "drain", "node2")).isEqualTo("node2");
        run("node", "update", "--label-add", "zone=a", "node3");
        assertThat(run("node", "ls", "-q", "--filter", "node.label=zone=a")).isEqualTo("ID");
        assertThat(run("node", "inspect", "self", "--pretty")).contains("Hostname:", "node1");
        assertThat(run("node", "inspect", "node2", "--format", "{{.Spec.Availability}}"))
                .isEqualTo("drain");
        assertThat(run("node", "promote", "node2"))
                .isEqualTo("Node node2 promoted to a manager in the swarm.");
        Await.until("it is one", () -> node.api().nodes().require("node2").manager());
        assertThat(refusal("node", "rm", "node3")).contains("is not down and can't be removed");
        assertThat(run("node", "rm", "--force", "node3")).isEqualTo("node3");
        assertThat(refusal("node", "inspect", "node3")).contains(notFound("node", "node3"));
    }

    @Test
    void servicesConvergeAndAreShown() throws Exception {
        run("swarm", "init");
        addWorkers();
        Program.Result created =
                docker(
                        "service",
                        "create",
                        "--name",
                        "web",
                        "--replicas",
                        "3",
                        "-p",
                        "8080:80",
                        "--label",
                        "a=b",
                        "--env",
                        "X=1",
                        "--update-monitor",
                        MONITOR,
                        "--constraint",
                        "node.role!=nobody",
                        "--no-resolve-image",
                        "hello");
        assertThat(created.exit()).as(created.toString()).isZero();
        assertThat(created.out())
                .contains("overall progress: 3 out of 3 tasks")
                .contains("verify: Service ")
                .contains(" converged");
        assertThat(squeezed(run("service", "ls")))
                .isEqualTo(
                        """
                        ID  NAME  MODE  REPLICAS  IMAGE  PORTS
                        """
                                + cluster.store()
                                        .read(v -> v.services().iterator().next().id().value())
                                        .substring(0, 12)
                                + "  web  replicated  3/3  hello:latest  *:8080->80/tcp");
        assertThat(
                        squeezed(
                                run(
                                        "service",
                                        "ps",
                                        "--format",
                                        "{{.Name}} {{.Node}} {{.DesiredState}}",
                                        "web")))
                .isEqualTo("web.1 node1 Running\nweb.2 node2 Running\nweb.3 node3 Running");
        assertThat(run("service", "inspect", "--format", "{{json .Spec.EndpointSpec}}", "web"))
                .isEqualTo(
                        "{\"Mode\":\"vip\",\"Ports\":[{\"Protocol\":\"tcp\",\"TargetPort\":80,"
                                + "\"PublishedPort\":8080,\"PublishMode\":\"ingress\"}]}");
        assertThat(
                        runAsOf(
                                "1.24",
                                "service",
                                "ls",
                                "--format",
                                "{{.Name}} {{.Replicas}} {{.Ports}}"))
                .as("a client that counts the tasks itself")
                .isEqualTo("web 3/3 *:8080->80/tcp");
        assertThat(run("service", "inspect", "--pretty", "WEB"))
                .contains("Service Mode:\tReplicated", " Replicas:\t3", "hello:latest");
    }

    @Test
    void servicesAreScaledUpdatedRolledBackAndRemoved() throws Exception {
        run("swarm", "init");
        run(
                "service",
                "create",
                "-d",
                "--name",
                "web",
                "--update-monitor",
                MONITOR,
                "--no-resolve-image",
                "hello");
        assertThat(run("service", "scale", "-d", "web=4")).contains("web scaled to 4");
        cluster.awaitRunning("web", 4);
        assertThat(run("service", "ls", "--format", "{{.Name}} {{.Replicas}}"))
                .isEqualTo("web 4/4");
        run("service", "update", "-d", "--no-resolve-image", "--image", "hello:2", "web");
        assertThat(run("service", "inspect", "--format", image(), "web")).isEqualTo("hello:2");
        Await.until(
                "all tasks are replaced",
                () ->
                        node.api()
                                .services()
                                .require("web")
                                .updateStatus()
                                .map(status -> Words.of(status.state()))
                                .orElse(""),
                "completed"::equals);
        assertThat(run("service", "ps", "web")).contains(" \\_ web.1");
        run("service", "rollback", "-d", "web");
        assertThat(run("service", "inspect", "--format", image(), "web")).isEqualTo("hello:latest");
        run("service", "create", "-d", "--name", "all", "--mode", "global", "hello");
        assertThat(refusal("service", "scale", "all=3"))
                .contains("scale can only be used with replicated or replicated-job mode");
        assertThat(run("service", "rm", "web")).isEqualTo("web");
        assertThat(refusal("service", "ps", "web")).contains("no such service: web");
        assertThat(refusal("service", "rm", "web")).contains(notFound("service", "web"));
    }

    @Test
    void anUpdateThatMovesNoTaskConverges() throws Exception {
        run("swarm", "init");
        run(
                "service",
                "create",
                "-d",
                "--name",
                "web",
                "--update-monitor",
                MONITOR,
                "--no-resolve-image",
                "hello");
        cluster.awaitRunning("web", 1);
        addWorkers();
        Program.Result updated =
                docker("service", "update", "--constraint-add", "node.role!=worker", "web");
        assertThat(updated.exit()).as(updated.toString()).isZero();
        assertThat(updated.out()).contains("overall progress: 1 out of 1 tasks");
        assertThat(run("service", "ps", "-q", "web").lines()).hasSize(1);
    }

    @Test
    void registryCredentialsStayWithTheServiceAndAreNeverShown() throws Exception {
        run("swarm", "init");
        Files.writeString(
                folder.resolve("config.json"),
                "{\"auths\":{\"registry.example\":{\"auth\":\"YW5uOnNlc2FtZQ==\"}}}");
        run(
                "service",
                "create",
                "-d",
                "--name",
                "web",
                "--no-resolve-image",
                "--with-registry-auth",
                "registry.example/app");
        run("service", "update", "-d", "--no-resolve-image", "--env-add", "A=1", "web");
        Service web = cluster.store().read(v -> v.serviceByName("web").orElseThrow());
        Secret auth = Objects.requireNonNull(web.spec().registryAuth());
        assertThat(new String(Base64.getUrlDecoder().decode(auth.reveal()), UTF_8))
                .contains("\"username\":\"ann\"", "\"password\":\"sesame\"");
        assertThat(run("service", "inspect", "web")).doesNotContain(auth.reveal());
    }

    private String file(String name, String content) throws Exception {
        return Files.writeString(folder.resolve(name), content).toString();
    }

    @Test
    void secretsAndConfigsAreStoredShownAndRemoved() throws Exception {
        run("swarm", "init");
        assertThat(run("secret", "create", "-l", "a=b", "key", file("key", "hunter2")))
                .isEqualTo("ID");
        assertThat(run("config", "create", "--template-driver", "golang", "app", file("app", "x")))
                .isEqualTo("ID");
        assertThat(refusal("secret", "create", "key", file("key", "other")))
                .contains("secret key already exists");

        assertThat(run("secret", "ls", "--format", "{{.Name}} {{.Labels}}")).isEqualTo("key a=b");
        assertThat(run("secret", "ls", "-q", "--filter", "label=a=c")).isEmpty();
        assertThat(run("config", "ls", "--format", "{{.Name}}")).isEqualTo("app");
        assertThat(run("secret", "inspect", "key"))
                .contains("\"Name\": \"key\"")
                .doesNotContain("hunter2", "Data", "aHVudGVyMg");
        assertThat(run("config", "inspect", "--pretty", "app")).contains("Data:\nx");
        assertThat(run("config", "inspect", "--format", "{{.Spec.Templating.Name}}", "app"))
                .isEqualTo("golang");

        assertThat(run("secret", "rm", "key")).isEqualTo("key");
        assertThat(refusal("secret", "inspect", "key")).contains(notFound("secret", "key"));
        assertThat(refusal("config", "rm", "nope")).contains(notFound("config", "nope"));
    }

    @Test
    void servicesHaveSecretsAndConfigs() throws Exception {
        run("swarm", "init");
        run("secret", "create", "key", file("key", "hunter2"));
        run("config", "create", "app", file("app", "x"));
        run(
                "service",
                "create",
                "-d",
                "--no-resolve-image",
                "--name",
                "web",
                "--secret",
                "key",
                "--config",
                "source=app,target=/etc/app.conf,uid=7,gid=8,mode=0440",
                "hello");
        String files =
                "{{range .Spec.TaskTemplate.ContainerSpec.Secrets}}{{.SecretName}} {{json .File}} {{end}}"
                        + "{{range .Spec.TaskTemplate.ContainerSpec.Configs}}{{.ConfigName}} {{json .File}}{{end}}";
        assertThat(run("service", "inspect", "--format", files, "web"))
                .isEqualTo(
                        "key {\"Name\":\"key\",\"UID\":\"0\",\"GID\":\"0\",\"Mode\":292}"
                                + " app {\"Name\":\"/etc/app.conf\",\"UID\":\"7\",\"GID\":\"8\",\"Mode\":288}");
        assertThat(refusal("secret", "rm", "key"))
                .contains("secret 'key' is in use by the following service: web");
        assertThat(refusal("service", "create", "--secret", "nope", "--no-resolve-image", "hello"))
                .contains("secret not found: nope");

        run("service", "update", "-d", "--secret-rm", "key", "--config-rm", "app", "web");
        assertThat(run("service", "inspect", "--format", files, "web")).isEmpty();
        run("service", "update", "-d", "--secret-add", "source=key,target=k", "web");
        assertThat(run("service", "inspect", "--format", files, "web"))
                .startsWith("key {\"Name\":\"k\"");
        run("service", "rm", "web");
        assertThat(run("secret", "rm", "key")).isEqualTo("key");
        assertThat(run("config", "rm", "app")).isEqualTo("app");
    }

    @Test
    void servicesUseTheNetworksOfTheirNodes() throws Exception {
        run("swarm", "init");
        run(
                "service",
                "create",
                "-d",
                "--name",
                "web",
                "--no-resolve-image",
                "--network",
                "host",
                "hello");
        assertThat(
                        run(
                                "service",
                                "inspect",
                                "--format",
                                "{{json .Spec.TaskTemplate.Networks}}",
                                "web"))
                .isEqualTo("[{\"Target\":\"host\"}]");
    }

    private static String image() {
        return "{{.Spec.TaskTemplate.ContainerSpec.Image}}";
    }

    @Test
    void badServicesAreRefusedInSwarmsWords() throws Exception {
        run("swarm", "init");
        run("service", "create", "-d", "--name", "web", "--no-resolve-image", "hello");
        assertThat(refusal("service", "create", "--name", "Web", "--no-resolve-image", "hello"))
                .contains("name conflicts with an existing object: service Web already exists");
        assertThat(refusal("service", "create", "--name", "a.b", "--no-resolve-image", "hello"))
                .contains("name must be valid as a DNS name component");
        assertThat(
                        refusal(
                                "service",
                                "create",
                                "--constraint",
                                "node.role=x",
                                "--no-resolve-image",
                                "hello"))
                .contains("constraint expected one operator from ==, !=");
        assertThat(
                        refusal(
                                "service",
                                "create",
                                "--limit-memory",
                                "1m",
                                "--no-resolve-image",
                                "hello"))
                .contains("invalid memory value 1048576: Must be at least 4MiB");
        assertThat(refusal("service", "update", "--replicas", "-1", "web")).isNotEmpty();
    }

    @Test
    void aNodeWithoutAnEngineAsksNoRegistry() throws Exception {
        run("swarm", "init");
        Program.Result result = docker("service", "create", "-d", "--name", "web", "hello");
        assertThat(result.exit()).as(result.toString()).isZero();
        assertThat(result.err()).contains("could not be accessed on a registry");
        try (RawClient client = RawClient.connect(node.socket())) {
            assertThat(
                            client.send("GET /distribution/hello/json HTTP/1.1\r\nHost: d\r\n\r\n")
                                    .half()
                                    .rest())
                    .contains("404 Not Found", "this node has no engine to query a registry");
        }
    }

    @Test
    void logsNameTheirTask() throws Exception {
        run("swarm", "init");
        run("service", "create", "-d", "--name", "web", "--no-resolve-image", "hello");
        cluster.awaitRunning("web", 1);
        assertThat(run("service", "logs", "web").replaceAll("[a-z0-9]{12}@", "@"))
                .isEqualTo("web.1.@node1    | hello\nweb.1.@node1    | world");
    }

    @Test
    void eventsTellWhatChanged() throws Exception {
        run("swarm", "init");
        try (Program events =
                Program.start(
                        Map.of("DOCKER_HOST", host()),
                        List.of(
                                "docker",
                                "events",
                                "--filter",
                                "scope=swarm",
                                "--format",
                                "{{.Type}} {{.Action}} {{.Actor.Attributes}}"))) {
            Deadline deadline = Deadline.in(Duration.ofSeconds(20));
            int number = 0;
            while (!events.shown().contains("service create") && !deadline.passed()) {
                run("service", "create", "-d", "--name", "s" + number++, "--no-resolve-image", "x");
            }
            run("service", "scale", "-d", "s0=3");
            run("node", "update", "--availability", "pause", "node1");
            deadline.await(Duration.ofMillis(50), () -> events.shown().contains("pause"));
            assertThat(events.shown())
                    .contains("service create map[name:s")
                    .contains("service update map[name:s0 replicas.new:3 replicas.old:1]")
                    .contains(
                            "node update map[availability.new:pause availability.old:active name:node1]");
        }
    }
}
