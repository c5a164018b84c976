package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Deadline;
import belt.http.testkit.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The stock docker command creates networks and services that use them.
class NetworkCliIT extends ClusterCli {
    private static final String NETWORKS =
            "{{range .Spec.TaskTemplate.Networks}}{{.Target}} {{json .Aliases}} {{end}}";

    private String id(String network) throws Exception {
        return verbatim("network", "inspect", "--format", "{{.Id}}", network);
    }

    @Test
    void networksAreCreatedShownAndRemoved() throws Exception {
        run("swarm", "init");
        assertThat(run("network", "ls", "--format", "{{.Name}} {{.Driver}} {{.Scope}}"))
                .isEqualTo("ingress overlay swarm");
        assertThat(
                        run(
                                "network",
                                "create",
                                "-d",
                                "overlay",
                                "--attachable",
                                "--internal",
                                "--label",
                                "a=b",
                                "--opt",
                                "com.docker.network.driver.mtu=1400",
                                "--subnet",
                                "10.9.0.0/24",
                                "--ip-range",
                                "10.9.0.128/25",
                                "--gateway",
                                "10.9.0.2",
                                "shop"))
                .isEqualTo("ID");
        assertThat(
                        run(
                                "network",
                                "inspect",
                                "--format",
                                "{{.Scope}} {{.Internal}} {{.Attachable}} {{json .IPAM.Config}}"
                                        + " {{json .Labels}}",
                                "shop"))
                .isEqualTo(
                        "swarm true true [{\"Subnet\":\"10.9.0.0/24\",\"IPRange\":\"10.9.0.128/25\","
                                + "\"Gateway\":\"10.9.0.2\"}] {\"a\":\"b\"}");
        assertThat(run("network", "ls", "--filter", "label=a=b", "--format", "{{.Name}}"))
                .isEqualTo("shop");
        assertThat(refusal("network", "create", "-d", "overlay", "shop"))
                .contains("network with name shop already exists");
        assertThat(refusal("network", "create", "-d", "overlay", "--subnet", "10.9.0.0/16", "x"))
                .contains("subnet 10.9.0.0/16 overlaps 10.9.0.0/24 of network shop");
        assertThat(
                        refusal(
                                "network",
                                "create",
                                "-d",
                                "overlay",
                                "--ingress",
                                "--opt",
                                "encrypted",
                                "x"))
                .contains("the ingress network cannot be encrypted");
        assertThat(run("network", "rm", "shop")).isEqualTo("shop");
        assertThat(refusal("network", "inspect", "shop")).contains(notFound("network", "shop"));
    }

    @Test
    void servicesJoinAndLeaveNetworks() throws Exception {
        run("swarm", "init");
        run("network", "create", "-d", "overlay", "front");
        run("network", "create", "-d", "overlay", "back");
        run(
                "service",
                "create",
                "-d",
                "--name",
                "web",
                "--no-resolve-image",
                "--network",
                "name=front,alias=www",
                "hello");
        String front = id("front");
        String back = id("back");
        Program.Result shown = docker("service", "inspect", "--format", NETWORKS, "web");
        assertThat(shown.out().strip()).isEqualTo(front + " [\"www\"]");
        assertThat(run("service", "inspect", "--format", "{{json .Endpoint.VirtualIPs}}", "web"))
                .matches("\\[\\{\"NetworkID\":\"ID\",\"Addr\":\"10\\.[0-9.]+/24\"}]");
        assertThat(refusal("network", "rm", "front"))
                .contains("network " + "ID is in use by service ID");
        assertThat(
                        refusal(
                                "service",
                                "create",
                                "--no-resolve-image",
                                "--network",
                                "nowhere",
                                "hello"))
                .contains(notFound("network", "nowhere"));

        run("service", "update", "-d", "--network-add", "back", "--network-rm", "front", "web");
        shown = docker("service", "inspect", "--format", NETWORKS, "web");
        assertThat(shown.out().strip()).isEqualTo(back + " null");
        run("service", "rm", "web");
        assertThat(run("network", "rm", "front", "back")).isEqualTo("front\nback");
    }

    @Test
    void unusedNetworksArePruned() throws Exception {
        run("swarm", "init");
        run("network", "create", "-d", "overlay", "used");
        run("network", "create", "-d", "overlay", "idle");
        run("service", "create", "-d", "--no-resolve-image", "--network", "used", "hello");
        assertThat(run("network", "prune", "--force")).isEqualTo("Deleted Networks:\nidle");
        assertThat(run("network", "ls", "--format", "{{.Name}}").lines())
                .containsExactlyInAnyOrder("ingress", "used");
    }

    @Test
    void eventsTellOfNetworks() throws Exception {
        run("swarm", "init");
        try (Program events =
                Program.start(
                        Map.of("DOCKER_HOST", host()),
                        List.of(
                                "docker",
                                "events",
                                "--filter",
                                "type=network",
                                "--format",
                                "{{.Scope}} {{.Action}} {{.Actor.Attributes}}"))) {
            Deadline deadline = Deadline.in(Duration.ofSeconds(20));
            int number = 0;
            while (!events.shown().contains("create") && !deadline.passed()) {
                run("network", "create", "-d", "overlay", "n" + number++);
            }
            run("network", "rm", "n0");
            deadline.await(Duration.ofMillis(50), () -> events.shown().contains("remove"));
            assertThat(events.shown())
                    .contains("swarm create map[name:n")
                    .contains("swarm remove map[name:n0]");
        }
    }

    @Test
    @Tag("full")
    void dockersPythonLibraryDoesTheSame() throws Exception {
        run("swarm", "init");
        String script =
                """
                import docker, time
                def until(condition):
                    while not condition():  # the test ends a script that hangs
                        time.sleep(0.02)
                client = docker.from_env()
                shop = client.networks.create('shop', driver='overlay', attachable=True,
                    ipam=docker.types.IPAMConfig(pool_configs=[docker.types.IPAMPool('10.9.0.0/24')]))
                web = client.services.create('hello', name='web', networks=['shop'])
                assert web.attrs['Spec']['TaskTemplate']['Networks'][0]['Target'] == shop.id
                assert web.attrs['Endpoint']['VirtualIPs'][0]['Addr'].startswith('10.9.0.')
                until(lambda: any(each['Status']['State'] == 'running' for each in web.tasks()))
                assert web.tasks()[0]['NetworksAttachments'][0]['Addresses'][0].startswith('10.9.0.')
                assert [each.name for each in client.networks.list(names=['sho'])] == ['shop']
                assert web.update(image='hello:2') == {'Warnings': None}
                web.reload()
                assert web.attrs['Spec']['TaskTemplate']['ContainerSpec']['Image'] == 'hello:2'
                assert web.scale(3)
                web.reload()
                assert web.attrs['Spec']['Mode'] == {'Replicated': {'Replicas': 3}}
                assert web.force_update()
                assert b'hello' in b''.join(web.logs(stdout=True))
                try:
                    shop.remove()
                except docker.errors.APIError as error:
                    print('in use by service ' + web.id in str(error), error.status_code)
                web.remove()
                shop.remove()
                print([each.name for each in client.networks.list()])
                """;
        assumeTrue(
                Program.onPath("python3")
                        && Program.start(Map.of(), List.of("python3", "-c", "import docker"))
                                        .feed(new byte[0])
                                        .await()
                                        .exit()
                                == 0,
                "Docker's Python library is missing: apt-get install python3-docker");
        Program.Result result =
                Program.start(Map.of("DOCKER_HOST", host()), List.of("python3", "-c", script))
                        .feed(new byte[0])
                        .await();
        assertThat(result.out()).as(result.toString()).isEqualTo("True 400\n['ingress']\n");
    }

    @Test
    void initSaysWhereNetworksGetTheirAddresses() throws Exception {
        assertThat(refusal("swarm", "init", "--default-addr-pool", "10.20.0.0/28"))
                .contains("Subnet size is too small for pool: 24");
        assertThat(refusal("swarm", "init", "--data-path-port", "80"))
                .contains("Datapath port number is not in valid range (1024-49151) : 80");
        run(
                "swarm",
                "init",
                "--default-addr-pool",
                "10.20.0.0/16",
                "--default-addr-pool",
                "172.30.0.0/16",
                "--default-addr-pool-mask-length",
                "26",
                "--data-path-port",
                "7777");
        assertThat(run("info", "--format", "{{json .Swarm.Cluster}}"))
                .contains(
                        "\"DefaultAddrPool\":[\"10.20.0.0/16\",\"172.30.0.0/16\"],\"SubnetSize\":26")
                .contains("\"DataPathPort\":7777");
        run("network", "create", "-d", "overlay", "shop");
        assertThat(
                        run(
                                "network",
                                "inspect",
                                "--format",
                                "{{(index .IPAM.Config 0).Subnet}}",
                                "shop"))
                .matches("10\\.20\\.[0-9.]+/26");
    }

    @Test
    void stacksAreDeployedTwiceAndRemoved() throws Exception {
        run("swarm", "init");
        run("network", "create", "-d", "overlay", "outer");
        Path compose =
                Files.writeString(
                        folder.resolve("compose.yaml"),
                        """
                        version: "3.8"
                        services:
                          web:
                            image: nginx
                            ports: ["8080:80"]
                            networks: {default: {aliases: [www]}, outer: {}}
                          db:
                            image: postgres
                            networks: [back]
                        networks:
                          back: {driver: overlay, internal: true}
                          outer: {external: true}
                        """);
        String[] deploy = {
            "stack", "deploy", "--resolve-image", "never", "-c", compose.toString(), "shop"
        };
        assertThat(run(deploy))
                .contains("Creating network shop_default", "Creating network shop_back")
                .contains("Creating service shop_web", "Creating service shop_db");
        cluster.awaitRunning("shop_web", 1);
        cluster.awaitRunning("shop_db", 1);
        String tasks = docker("stack", "ps", "-q", "--no-trunc", "shop").out();
        assertThat(run(deploy)).contains("Updating service shop_web").doesNotContain("Creating");
        assertThat(docker("stack", "ps", "-q", "--no-trunc", "shop").out()).isEqualTo(tasks);
        assertThat(run("stack", "services", "--format", "{{.Name}} {{.Replicas}}", "shop").lines())
                .containsExactlyInAnyOrder("shop_db 1/1", "shop_web 1/1");
        run("stack", "rm", "shop");
        assertThat(run("network", "ls", "--format", "{{.Name}}").lines())
                .containsExactlyInAnyOrder("ingress", "outer");
    }
}
