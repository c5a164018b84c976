package belt.http.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import belt.http.DockerApi;
import belt.http.relay.Engine;
import belt.http.relay.LeaderForwarder;
import belt.http.server.ApiServer;
import belt.http.server.Listener;
import belt.http.swarm.node.OwnInfo;
import belt.http.testkit.FakeLogs;
import belt.http.testkit.RawClient;
import belt.http.testkit.StoredCluster;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Queries for which Swarm's managers and the daemon in front of them behave unexpectedly.
class ListQueriesTest {
    private static final String WEB =
            """
            {"Name":"web","Labels":{"tier":"front"},"TaskTemplate":{"ContainerSpec":{"Image":"x"}}}\
            """;

    @TempDir private Path folder;
    private final StoredCluster cluster = new StoredCluster();
    private ApiServer server;

    @BeforeEach
    void begin() {
        cluster.addService(WEB);
        var none =
                new LeaderForwarder(
                        () -> {
                            throw new AssertionError("nothing is forwarded");
                        },
                        Duration.ZERO);
        server =
                ApiServer.start(
                        List.of(new Listener.Unix(folder.resolve("s"), "belt")),
                        "Docker/0.1.0",
                        Duration.ofSeconds(5),
                        DockerApi.of(
                                Engine.none(),
                                cluster,
                                new FakeLogs(),
                                none,
                                new OwnInfo("node1", "0.1.0", "x86_64", 1, 1, List.of()),
                                InstantSource.system()));
    }

    @AfterEach
    void end() {
        server.close();
    }

    private String get(String target) throws Exception {
        try (RawClient client = RawClient.connect(folder.resolve("s"))) {
            return client.send("GET " + target + " HTTP/1.1\r\nHost: docker\r\n\r\n").half().rest();
        }
    }

    private String listed(String path, String filters) throws Exception {
        String all = get(path + "?filters=" + URLEncoder.encode(filters, StandardCharsets.UTF_8));
        assertThat(all).contains("200 OK");
        return all.substring(all.indexOf("\r\n\r\n") + 4).strip();
    }

    @Test
    void anEmptyWordIsPassedOver() throws Exception {
        assertThat(listed("/nodes", "{\"role\":[\"\"]}")).contains("node1", "node2", "node3");
        assertThat(listed("/nodes", "{\"role\":[\"\",\"worker\"]}")).doesNotContain("node1");
    }

    @Test
    void caseCounts() throws Exception {
        assertThat(listed("/services", "{\"name\":[\"we\"]}")).contains("\"web\"");
        assertThat(listed("/services", "{\"name\":[\"WE\"]}")).isEqualTo("[]");
    }

    @Test
    void aLabelWithoutAValueMeansAny() throws Exception {
        assertThat(listed("/services", "{\"label\":[\"tier=\"]}")).contains("\"web\"");
        assertThat(listed("/services", "{\"label\":[\"tier=front\"]}")).contains("\"web\"");
        assertThat(listed("/services", "{\"label\":[\"tier=back\"]}")).isEqualTo("[]");
    }

    @Test
    void aLogNeedsAStream() throws Exception {
        assertThat(get("/services/web/logs?follow=0"))
                .contains("400 ")
                .contains("must specify at least one of 'stdout' or 'stderr'");
    }
}
