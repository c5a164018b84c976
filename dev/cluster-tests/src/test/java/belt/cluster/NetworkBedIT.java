package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Condition;
import belt.cluster.cloud.ContainerImage;
import belt.cluster.cloud.NetworkBed;
import belt.cluster.cloud.Registry;
import com.google.gson.JsonParser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The test bed's Internet has the obstacles on which other tests rely.
@Tag("slow")
class NetworkBedIT {
    private static final String ADDRESS = "https://downloads.test/address";

    @TempDir private static Path folder;

    @SuppressWarnings("NullAway.Init") // each test starts its own
    @AutoClose
    private NetworkBed bed;

    @BeforeAll
    static void requirePrograms() {
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        Needs.assumeProgram("tinyproxy");
    }

    @Test
    void onlyTheLaptopsOwnAddressesGetReplies() throws Exception {
        bed = NetworkBed.start(folder);
        assertThat(curl("-4", ADDRESS)).isEqualTo("198.51.100.2\n");
        assertThat(curl("http://ipv6.downloads.test/address")).isEqualTo("2001:db8:1:0:0:0:0:20\n");
        assertThat(curl("http://other.test")).contains("Could not resolve");

        laptop().run(List.of("ip", "addr", "add", "10.77.0.1/16", "dev", "wlan0")).succeeds();
        assertThat(curl("-4", "-m1", "--interface", "10.77.0.1", ADDRESS)).startsWith("curl: (28)");
    }

    @Test
    void theProxyCannotBeAvoided() throws Exception {
        bed = NetworkBed.start(folder, Condition.PROXY);
        assertThat(curl(ADDRESS)).isIn("198.51.100.1\n", "2001:db8:0:0:0:0:0:1\n");
        assertThat(curl("--noproxy", "*", ADDRESS)).startsWith("curl: (7)");
    }

    @Test
    void theRegistryCountsDelaysAndRefusesPulls() throws Exception {
        bed = NetworkBed.start(folder);
        Registry registry = bed.privateRegistry();
        registry.push("app:1", ContainerImage.busybox("one"));
        String issuer = "https://registry.test/token?scope=repository:app:pull";
        assertThat(get(token(curl(issuer)), "manifests/1")).contains("UNAUTHORIZED");

        String login = Registry.USER + ":" + registry.password();
        String token = token(curl("-u", login, issuer));
        registry.limitPulls(1);
        String index = get(token, "manifests/1");
        assertThat(index).contains("amd64", "arm64");
        String manifest = get(token, "manifests/" + firstDigest(index, "manifests"));
        assertThat(get(token, "manifests/1")).contains("TOOMANYREQUESTS");
        assertThat(registry.pulls()).isOne();

        String layer = "blobs/" + firstDigest(manifest, "layers");
        registry.delayLayers(Duration.ofSeconds(1));
        assertThat(Double.parseDouble(get(token, layer, "-o/dev/null", "-w%{time_total}")))
                .isGreaterThan(1);
        assertThat(registry.layerDownloads()).isOne();

        registry.expireLogin();
        assertThat(get(token, layer)).contains("UNAUTHORIZED");
        assertThat(curl("-u", login, issuer)).contains("expired");
        registry.setAvailable(false);
        assertThat(curl(issuer)).contains("UNAVAILABLE");
    }

    private static String token(String json) {
        return JsonParser.parseString(json).getAsJsonObject().get("token").getAsString();
    }

    private static String firstDigest(String json, String list) {
        var entries = JsonParser.parseString(json).getAsJsonObject().getAsJsonArray(list);
        return entries.get(0).getAsJsonObject().get("digest").getAsString();
    }

    private String get(String token, String path, String... options) throws Exception {
        Stream<String> request =
                Stream.of(
                        "-HAuthorization: Bearer " + token,
                        "-HAccept: application/vnd.oci.image.index.v1+json",
                        "-HAccept: application/vnd.oci.image.manifest.v1+json",
                        "https://registry.test/v2/app/" + path);
        return curl(Stream.concat(request, Stream.of(options)).toArray(String[]::new));
    }

    private String curl(String... arguments) throws Exception {
        Operator.Result result =
                laptop().run(
                                Stream.concat(
                                                Stream.of("curl", "-sS", "-m60"),
                                                Stream.of(arguments))
                                        .toList());
        return result.out() + result.err();
    }

    private Operator laptop() {
        return new Operator(Operator.CLONE, folder).with(bed.environment());
    }
}
