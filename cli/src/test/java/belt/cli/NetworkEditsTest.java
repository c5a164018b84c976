package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.model.NetworkAttachmentConfig;
import belt.model.route.ProxyLabels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Edits of a project's networks, in a real cluster whose tasks are not.
class NetworkEditsTest {
    @TempDir private Path folder;
    private ServedWorld world;
    private ClusterClient api;

    @BeforeEach
    void begin() {
        world = ServedWorld.in(folder, 1);
        world.run().env.put("BELT_TIMEOUT", "30s");
        api = world.served().nodes().api();
    }

    @AfterEach
    void end() {
        world.close();
    }

    private static String file(String network) {
        return """
        name: wiki
        x-quick: &quick {image: hello, deploy: {update_config: {monitor: 1ms}}}
        services:
          app:
            <<: *quick
            networks: [data]
            depends_on: [db]
            x-belt: {routes: [{host: wiki.test, https: false}]}
          db: {<<: *quick, networks: {data: {aliases: [sql]}}}
          mail: {<<: *quick}
        networks:
          data: {%s}
        """
                .formatted(network);
    }

    private String belt(int exit, String line) {
        world.run().belt(exit, line.split(" "));
        return world.run().out + world.run().err;
    }

    private String up(int exit, String network, String options) throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), file(network));
        return belt(exit, "compose up -d -y --pull never" + options);
    }

    private NetworkSummary data() {
        return api.networks().list().stream()
                .filter(each -> each.name().equals("wiki_data"))
                .findFirst()
                .orElseThrow();
    }

    private List<String> networks() {
        return api.networks().list().stream()
                .map(NetworkSummary::name)
                .filter(name -> name.startsWith("wiki"))
                .toList();
    }

    private List<FakeTask> running(String service) {
        return world.served().nodes().tasks().running().stream()
                .filter(FakeTask.ofService(service))
                .toList();
    }

    private void assertRunningOnData() {
        assertThat(networks()).containsExactlyInAnyOrder("wiki_data", "wiki_default");
        for (String service : List.of("wiki_app", "wiki_db")) {
            assertThat(
                            Await.until(
                                            service + " runs",
                                            () -> running(service),
                                            tasks -> tasks.size() == 1)
                                    .getFirst()
                                    .spec()
                                    .task()
                                    .networks())
                    .extracting(NetworkAttachmentConfig::target)
                    .containsExactly(data().id());
        }
    }

    @Test
    void anEditedNetworkIsReplacedAndARollbackRestoresIt() throws IOException {
        up(0, "", "");
        List<String> ids =
                List.of(
                        api.services().require("wiki_app").id(),
                        api.services().require("wiki_db").id());
        List<FakeTask> mail = running("wiki_mail");

        assertThat(up(0, "internal: true", ""))
                .contains("stops wiki_app, wiki_db", "+ Internal: true");

        assertThat(data().spec().internal()).isTrue();
        assertRunningOnData();
        assertThat(running("wiki_mail")).isEqualTo(mail);
        assertThat(api.services().list()).extracting(ServiceSummary::id).containsAll(ids);
        assertThat(running("wiki_db").getFirst().spec().task().networks().getFirst().aliases())
                .contains("sql");
        assertThat(up(0, "internal: true", "")).doesNotContain("replace");

        assertThat(up(10, "internal: false", "")).contains("no longer be internal");
        assertThat(belt(10, "compose rollback -y")).contains("no longer be internal");
        belt(0, "compose rollback -y --accept-risk expose");
        assertThat(data().spec().internal()).isFalse();
        assertRunningOnData();
    }

    @Test
    void aNetworkReturnsToASubnetOfThePool() throws IOException {
        up(0, "", "");
        String pooled = data().spec().ranges().getFirst().subnet();
        up(0, "ipam: {config: [{subnet: 172.28.5.0/24}]}", "");

        up(0, "ipam: {config: [{subnet: %s}]}".formatted(pooled), "");

        assertThat(data().spec().ranges().getFirst().subnet()).isEqualTo(pooled);
        assertRunningOnData();
    }

    @Test
    void servicesThatAreNotSelectedRunAgainOnTheNewNetwork() throws IOException {
        up(0, "ipam: {config: [{subnet: 172.29.4.0/24}]}", "");
        String first = data().id();

        up(0, "", " mail");
        assertThat(data().id()).isEqualTo(first);

        up(0, "", " db");
        assertThat(data().spec().ranges().getFirst().subnet()).isNotEqualTo("172.29.4.0/24");
        assertRunningOnData();
    }

    @Test
    void aNetworkThatTheClusterRefusesLeavesTheServicesRunning() throws IOException {
        up(0, "labels: {tier: data}", "");

        assertThat(up(2, "ipam: {config: [{subnet: 127.8.0.0/24}]}", ""))
                .contains("have been started again");

        assertThat(data().labels()).containsEntry("tier", "data");
        assertRunningOnData();
    }

    @Test
    void aNetworkThatOthersUseIsNotReplaced() throws IOException {
        up(0, "", "");
        belt(0, "service create -d --name probe --network wiki_data hello");
        List<FakeTask> db = running("wiki_db");

        assertThat(up(10, "attachable: true", ""))
                .contains("stack.network-differs", "--network-rm wiki_data probe");

        assertThat(running("wiki_db")).isEqualTo(db);
        belt(0, "service update -d --network-rm wiki_data probe");
        up(0, "attachable: true", "");
        assertThat(data().spec().attachable()).isTrue();
    }

    @Test
    void anotherProjectSharesANetworkOnlyIfItHasTheSettingsThatItAsksFor() throws IOException {
        up(0, "attachable: true", "");
        String other =
                "services: {bot: {image: hello}}\nnetworks: {default: {name: wiki_data, internal: %s}}\n";

        Files.writeString(folder.resolve("bot.yaml"), other.formatted(true));
        assertThat(belt(10, "compose -p bot -f bot.yaml up -d --pull never"))
                .contains("lacks Internal: true");
        Files.writeString(folder.resolve("bot.yaml"), other.formatted(false));
        belt(0, "compose -p bot -f bot.yaml up -d --pull never");
    }

    @Test
    void downRemovesANetworkThatTheProxyIsOn() throws IOException {
        up(0, "", "");
        Await.until("the proxy exists", () -> api.services().find(ProxyLabels.SERVICE).isPresent());

        belt(0, "compose down -y");

        assertThat(networks()).isEmpty();
    }
}
