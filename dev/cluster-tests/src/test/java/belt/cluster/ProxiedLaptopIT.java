package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Condition;
import belt.cluster.cloud.ContainerImage;
import belt.cluster.cloud.NetworkBed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A local cluster on a laptop that reaches the web only through an HTTP proxy.
@Tag("full")
class ProxiedLaptopIT {
    private static final String CLUSTER =
            """
            cluster: proxied
            provider: local
            machines: [{name: node1, role: manager}]
            services: {web: {image: hello, ports: ["8080:80"]}}
            """;
    private static final String BUILT_IN =
            """
            services:
              site:
                build: .
                volumes: ["data:/data"]
                x-belt: {routes: [{host: site.test, https: false}]}
            volumes:
              data: {x-belt: {backup: {repository: /mnt/backups, own_disk: true, password: password}}}
            secrets:
              password: {file: password}
            """;

    /// An address query, except the one with which a node regularly tests its name server.
    private static final String LOOKUP = "query\\[A+] (?!belt-\\p{XDigit}{8}\\.test )";

    @TempDir private Path folder;

    @SuppressWarnings("NullAway.Init") // started by the test
    @AutoClose
    private NetworkBed bed;

    private final Terminal sh = new Terminal();

    @Test
    void pullsBuildsAndTasksUseTheProxyButBuiltInImagesNeedNoRegistry() throws Exception {
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        List.of("slirp4netns", "tinyproxy", "haproxy", "restic").forEach(Needs::assumeProgram);
        bed = NetworkBed.start(folder.resolve("bed"), Condition.PROXY);
        bed.hub().push("library/busybox:1", ContainerImage.busybox("neighbor"));
        bed.offerDownload("file", "downloaded".getBytes(StandardCharsets.UTF_8));
        sh.open(new Operator(Operator.CLONE, folder).with(bed.environment()));
        sh.ok("mkdir site app; echo secret >site/password");
        sh.operator().file("belt.yaml", CLUSTER);
        sh.operator().file("site/compose.yaml", BUILT_IN);
        sh.operator().file("site/Dockerfile", "FROM hello\nRUN true\n");
        sh.operator()
                .file(
                        "app/compose.yaml",
                        "services: {app: {build: .}, api: {image: 'busybox:1'}}\n");
        sh.operator()
                .file(
                        "app/Dockerfile",
                        "FROM busybox:1\nRUN wget -O /file http://downloads.test/file\n");
        var softly = new SoftAssertions();
        try {
            for (String command :
                    List.of(
                            "belt up -y",
                            "belt service create --name other hello",
                            "belt ssh node1 -- mkdir /mnt/backups; belt compose -f site/compose.yaml up -d --wait",
                            "belt volume backup site_data")) {
                int start = sh.ok("cat \"$BED_LOGS/stub.log\"").length();
                sh.ok(command);
                softly.assertThat(sh.ok("cat \"$BED_LOGS/stub.log\"").substring(start))
                        .as(command)
                        .doesNotContainPattern(LOOKUP);
            }
            sh.ok("belt compose -f app/compose.yaml up -d --wait");
            assertThat(
                            sh.ok(
                                    "belt compose -f app/compose.yaml exec -T app sh -c 'cat /file; wget -qO- downloads.test/file; wget -qO- api'"))
                    .contains("downloadeddownloadedneighbor");
            assertThat(sh.ok("cat \"$BED_LOGS/stub.log\""))
                    .contains("query[A] registry-1.docker.io");
            softly.assertAll();
        } finally {
            sh.run("belt down -y --accept-risk data-loss");
        }
    }
}
