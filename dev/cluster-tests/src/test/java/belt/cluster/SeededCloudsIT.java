package belt.cluster;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.Condition;
import belt.cluster.cloud.NetworkBed;
import belt.provider.testkit.GeneratedCluster;
import belt.provider.testkit.SimulatedOperator;
import belt.provider.testkit.VendorAccount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Clusters of two real machines at misbehaving clouds, made by an operator who only follows belt's advice.
/// `-Dbooted.seeds=4,5` and `-Dbooted.providers=aws` select other runs.
@Tag("full")
class SeededCloudsIT {
    private final Terminal sh = new Terminal();

    static Stream<Arguments> runs() {
        return Stream.of(System.getProperty("booted.seeds", "1,2,3").split(","))
                .flatMap(seed ->
                        Stream.of(
                                        System.getProperty(
                                                        "booted.providers",
                                                        "hetzner,digitalocean,aws")
                                                .split(","))
                                .map(provider -> Arguments.of(provider, seed)));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void followingTheAdviceGivesAWorkingCluster(String provider, long seed, @TempDir Path folder)
            throws Exception {
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        CloudBed bed =
                CloudBed.start(
                        Operator.CLONE,
                        folder.resolve("disks"),
                        seed % 3 == 1 ? Condition.NO_ENGINE : Condition.LATE_NETWORK);
        try {
            sh.open(new Operator(Operator.CLONE, folder).with(bed.environment()));
            VendorAccount account =
                    switch (provider) {
                        case "hetzner" -> bed.hetzner();
                        case "digitalocean" -> bed.ocean();
                        default -> bed.ec2();
                    };
            account.misbehave(seed);
            var file = GeneratedCluster.of(provider, seed, 2, Map.of());
            if (file.names().size() == 1) {
                file.grow();
            }
            var operator = new SimulatedOperator(this::belt, folder, file, account, () -> {});

            operator.converge();
            account.changeCatalog(seed);
            operator.requireUnchanged();
            requireOverlay(file.names());
            operator.down();
            System.out.println(
                    provider
                            + " "
                            + seed
                            + ": "
                            + file.names()
                            + ", followed the advice for "
                            + operator.problems());
        } catch (AssertionError e) {
            System.err.println(
                    bed.askAll(
                            "hostname; ip -br addr; journalctl --no-pager -o cat -n 40 -u beltd"));
            throw e;
        } finally {
            bed.close();
        }
    }

    /// The manager's published port must lead to a task on every node.
    private void requireOverlay(List<String> nodes) throws IOException, InterruptedException {
        sh.operator()
                .file(
                        "web.yaml",
                        "services: {web: {image: hello, ports: ['8080:80'], deploy: {mode: global}}}");
        sh.ok("echo 'compose: web.yaml' >>belt.yaml; belt up -y");
        sh.await(
                "curl -sS -m 5 -H 'Connection: close' \"http://$(belt ip m1):8080/?[1-8]\" | grep -oP 'on node \\K\\w+' | sort -u | xargs",
                String.join(" ", nodes.stream().sorted().toList()));
    }

    private SimulatedOperator.Result belt(List<String> words) {
        Operator.Result result = sh.run("belt " + String.join(" ", words) + " 2>&1");
        return new SimulatedOperator.Result(result.code(), result.out());
    }
}
