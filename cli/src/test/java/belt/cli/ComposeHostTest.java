package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.NodeSummary;
import belt.client.SharedFile;
import belt.client.TaskSummary;
import belt.core.Bytes;
import belt.daemon.testkit.Await;
import belt.model.Availability;
import belt.model.preview.Preview;
import belt.operations.applications.relocation.Forecast;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Projects that were written for one host, on two nodes in this process.
class ComposeHostTest {
    private static final String SOCKET = "volumes: ['/var/run/docker.sock:/var/run/docker.sock']";
    @TempDir private Path root;
    private ServedWorld world;
    private BeltRun run;
    private ClusterClient api;

    @BeforeEach
    void begin() throws IOException {
        world = ServedWorld.in(root, 2);
        run = world.run();
        run.env.put("BELT_TIMEOUT", "60s");
        run.env.put("COMPOSE_PROJECT_NAME", "shop");
        api = world.served().nodes().api();
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void up(String file) throws IOException {
        Files.writeString(root.resolve("compose.yaml"), file.replace("SOCKET", SOCKET));
        run.belt(0, "compose", "up", "-d");
    }

    private List<String> runningOn() {
        return api.tasks().list(Map.of()).stream()
                .filter(TaskSummary::running)
                .map(TaskSummary::nodeId)
                .toList();
    }

    @Test
    void dataStartsOnTheNodeOfAProxyThatIsCreatedLater() throws IOException {
        up(
                """
                volumes: {rows: {}, pages: {}}
                services:
                  db: {image: hello, volumes: ['rows:/rows']}
                  site: {image: hello, volumes: ['pages:/pages'], depends_on: [db]}
                  cache: {image: hello}
                  proxy: {image: hello, SOCKET, depends_on: [site, cache], deploy: {placement: {constraints: [node.hostname==node1]}}}
                """);
        NodeSummary node = api.nodes().require("node1");
        assertThat(api.tasks().list(Map.of()))
                .extracting(TaskSummary::nodeId)
                .hasSize(4)
                .containsOnly(node.id());
        assertThat(Forecast.of(api).drain(List.of(node)).result().stranded())
                .hasSize(4)
                .allMatch(each -> each.cause() == Preview.Cause.CLAIM);
        run.belt(10, "volume", "move", "--dry-run", "shop_rows", "node2");
        assertThat(run.err).contains("shop_proxy cannot run on node2");
        api.services()
                .change(
                        api.services().require("shop_proxy").id(),
                        spec -> spec.withConstraints(List.of()));
        run.belt(0, "volume", "move", "--dry-run", "shop_rows", "node2");
        assertThat(run.out).contains("shop_rows", "shop_pages", "shop_proxy");
    }

    @Test
    void anEmptyFileStaysEmpty() throws IOException {
        Files.createFile(root.resolve("token"));
        String file =
                """
                secrets: {token: {file: token}}
                services:
                  app: {image: hello, secrets: [token]}
                """;
        up(file);
        SharedFile secret =
                api.files().list(SharedFile.Kind.SECRET).stream()
                        .filter(each -> each.name().startsWith("shop_token"))
                        .findFirst()
                        .orElseThrow();
        assertThat(api.files().hasContent(secret, Bytes.of(new byte[] {'\n'}))).isFalse();
        run.belt(0, "compose", "up", "-d", "--wait");
        run.belt(0, "compose", "up", "-d", "--plan", "--exit-code");
        Files.writeString(root.resolve("token"), "t");
        up(file);
        Files.writeString(root.resolve("token"), "");
        run.belt(3, "compose", "up", "-d", "--plan", "--exit-code");
        run.belt(0, "compose", "up", "-d", "-y", "--accept-risk", "config-change");
        run.belt(0, "compose", "up", "-d", "--plan", "--exit-code");
    }

    @Test
    void anOrderThatCannotBeKeptIsRefused() throws IOException {
        for (String services :
                List.of(
                        "{a: {image: hello, depends_on: [b]}, b: {image: hello, depends_on: [a]}}",
                        "{a: {image: hello, depends_on: {b: {condition: service_completed_successfully}}}, b: {image: hello, deploy: {mode: global}}}")) {
            Files.writeString(root.resolve("compose.yaml"), "services: " + services);
            run.belt(2, "compose", "up", "-d");
            assertThat(run.err).contains("compose.yaml:1");
            assertThat(api.services().list()).isEmpty();
        }
    }

    @Test
    void anAwaitedServiceMaySpellOutTheDefaultMode() throws IOException {
        Files.writeString(
                root.resolve("compose.yaml"),
                """
                services:
                  app: {image: hello, depends_on: {seed: {condition: service_completed_successfully}}}
                  seed: {image: hello, deploy: {mode: replicated}}
                """);
        run.belt(0, "compose", "up", "-d", "--plan");
        assertThat(run.err).doesNotContain("not a job");
    }

    @Test
    void aDrainMovesAGroupAsForecast() throws IOException {
        up(
                """
                services:
                  app: {image: hello, ports: ['127.0.0.1:8081:80']}
                  proxy: {image: hello, network_mode: host, depends_on: [app]}
                """);
        NodeSummary node = api.nodes().require(runningOn().getFirst());
        assertThat(runningOn()).containsExactly(node.id(), node.id());
        assertThat(Forecast.of(api).drain(List.of(node)).result().stranded()).isEmpty();
        api.nodes().change(node.id(), spec -> spec.withAvailability(Availability.DRAIN));
        Await.until(
                "both have moved",
                this::runningOn,
                nodes -> nodes.size() == 2 && !nodes.contains(node.id()));
    }

    @Test
    void everyNameOfComposeWorks() throws IOException {
        String longName = "worker".repeat(12);
        up(
                """
                networks: {tier.One: {}, tier.one: {}, LONG_: {}}
                volumes: {Rows.LONG: {}}
                configs: {LONG: {content: a}, Conf: {content: b}, conf: {content: c}, conf_: {content: d}}
                services:
                  api.v1: {image: hello, networks: [tier.One, tier.one, LONG_]}
                  api-v1: {image: hello, configs: [LONG, Conf, conf, conf_]}
                  API-v1: {image: hello, depends_on: [api.v1]}
                  _edge.: {image: hello, network_mode: host}
                  LONG: {image: hello, volumes: ['Rows.LONG:/rows', /scratch]}
                """
                        .replace("LONG", longName));
        assertThat(api.networks().list())
                .extracting(NetworkSummary::name)
                .contains("shop_tier.one");
        run.belt(0, "compose", "down", "API-v1");
        run.belt(0, "compose", "ps", "--services");
        assertThat(run.out.lines())
                .containsExactlyInAnyOrder("api.v1", "api-v1", "_edge.", longName);
    }

    @Test
    void upRestartsASidecarWithTheOwnerOfItsNetwork() throws IOException {
        String file =
                """
                services:
                  vpn: {image: hello, environment: [REGION=north]}
                  client: {image: hello, network_mode: 'service:vpn', depends_on: [vpn]}
                """;
        up(file);
        List<String> before = api.tasks().list(Map.of()).stream().map(TaskSummary::id).toList();
        up(file.replace("north", "south"));
        assertThat(api.tasks().list(Map.of()))
                .filteredOn(TaskSummary::running)
                .extracting(TaskSummary::id)
                .hasSize(2)
                .doesNotContainAnyElementsOf(before);
    }

    @Test
    void changingAStaticAddressReplacesTheNetwork() throws IOException {
        String file =
                """
                networks: {default: {ipam: {config: [{subnet: 172.29.7.0/24}]}}}
                services:
                  resolver: {image: hello, networks: {default: {ipv4_address: 172.29.7.53}}}
                  app: {image: hello, dns: [172.29.7.53]}
                """;
        up(file);
        up(file);
        up(file.replace(".53", ".54"));
        assertThat(api.networks().list())
                .filteredOn(network -> network.name().startsWith("shop_"))
                .singleElement()
                .satisfies(network ->
                        assertThat(network.spec().ranges().getFirst().reserved().values())
                                .containsExactly("172.29.7.54"));
    }

    @Test
    void aDeployedNameIsNotTakenOver() throws IOException {
        up("services: {api.v1: {image: hello}, b_c: {image: hello}}");
        Path file = root.resolve("compose.yaml");
        Files.writeString(file, "services: {api.v1: {image: hello}, api-v1: {image: hello}}");
        run.belt(2, "compose", "up", "-d");
        assertThat(run.err).contains("api.v1 is deployed as shop_api-v1");

        Files.writeString(file, "services: {c: {image: hello}}");
        run.belt(2, "compose", "up", "-d", "-p", "shop_b");
        assertThat(run.err).contains("shop_b_c already belongs to project shop");
        assertThat(api.services().list())
                .hasSize(2)
                .allMatch(each -> each.previousSpec().isEmpty());
    }
}
