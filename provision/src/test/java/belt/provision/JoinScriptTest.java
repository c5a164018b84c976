package belt.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.provider.Site;
import belt.provision.problem.ProvisionProblem;
import belt.provision.step.NodeBundle;
import belt.provision.system.PackageManager;
import belt.templates.NodeFile;
import belt.templates.NodeFileRenderer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinScriptTest {
    private static final String ROOT =
            "-----BEGIN CERTIFICATE-----\n" + "A".repeat(600) + "\n-----END CERTIFICATE-----\n";

    /// EC2 accepts 16 KiB of user data; names and ticket are filled in later.
    private static final int MAX_LENGTH = 14 << 10;

    private static String script(boolean engine, String operator) {
        return new JoinScript(
                        "demo",
                        List.of(
                                new JoinScript.Place(
                                        "",
                                        new Site("", List.of(), true),
                                        Stream.of("10.0.0.1:2377", "10.0.0.2:2377", "10.0.0.3:2377")
                                                .map(JoinScript.Manager::near)
                                                .toList())),
                        false,
                        ROOT,
                        List.of(
                                new NodeBundle(Path.of("x"), "a".repeat(64), "0.1.0", "x86_64"),
                                new NodeBundle(Path.of("y"), "b".repeat(64), "0.1.0", "aarch64")),
                        engine,
                        List.of("zone=a"),
                        new SysctlProfile(3000, 100),
                        operator,
                        EngineOptions.NONE)
                .text(new NodeFileRenderer());
    }

    @Test
    void holdsWhatTheMachineNeedsAndNoSecret() {
        String text = script(true, "");
        assertThat(text)
                .startsWith("#!/bin/sh\n")
                .contains("managers='10.0.0.1:2377 10.0.0.2:2377 10.0.0.3:2377'")
                .contains("x86_64) digest=" + "a".repeat(64))
                .contains("aarch64) digest=" + "b".repeat(64))
                .contains(ROOT)
                .contains("names='@BELT_NAMES@'")
                .contains("@BELT_TICKET@")
                .contains("advertise-addr: \"@BELT_ADDRESS@\"")
                .contains("labels: [\"zone=a\"]")
                .contains("one net.core.somaxconn 32768 1\n")
                .doesNotContain("ip_forward")
                .contains("add docker.io", "add docker-ce", "linux/centos/$releasever/")
                .doesNotContain("PRIVATE KEY")
                .doesNotContain("{{ ")
                .doesNotContain("END_OF_OPERATOR");
        assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(MAX_LENGTH);
    }

    @Test
    void knowsThePackageManagersOfAllSystems() {
        assertThat(script(true, ""))
                .contains(
                        Arrays.stream(PackageManager.values())
                                .map(PackageManager::program)
                                .toList());
    }

    @Test
    void leavesTheEngineOutWhereNoneIsWanted() {
        assertThat(script(false, ""))
                .doesNotContain("dockerd")
                .doesNotContain("docker.io")
                .contains("engine-socket: \"\"");
    }

    @Test
    void aMachineWithoutAPackageSourceDoesNotWaitForDnsmasq() {
        assertThat(script(true, "")).containsSubsequence("join: beltd runs", "have dnsmasq || add");
    }

    @Test
    void carriesTheOperatorsScript() {
        assertThat(script(false, "#!/bin/sh\necho $HOME >x\n"))
                .contains("<<'END_OF_OPERATOR'\n#!/bin/sh\necho $HOME >x\nEND_OF_OPERATOR\n");
        assertThatThrownBy(() -> script(false, "#!/bin/sh\nEND_OF_OPERATOR\nrm -rf x\n"))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageContaining("END_OF_OPERATOR")
                .hasFieldOrPropertyWithValue("code", ProvisionProblem.USER_DATA);
    }

    @Test
    void fillsTheGapsOfACall() {
        assertThat(JoinScript.filled(script(false, ""), List.of("w1", "w2"), "ams3", "T"))
                .contains("names='w1 w2'")
                .contains("<<'EOF'\nT\nEOF")
                .doesNotContain("@BELT_NAMES@")
                .doesNotContain("@BELT_TICKET@");
    }

    private static String inSites() {
        var near = JoinScript.Manager.near("172.31.0.1:2377");
        var far = new JoinScript.Manager("203.0.113.1:2377", "172.31.0.1:2377");
        return new JoinScript(
                        "demo",
                        List.of(
                                new JoinScript.Place(
                                        "eu-west-1",
                                        new Site("aws/eu-west-1", List.of("172.31.0.0/16"), true),
                                        List.of(near)),
                                new JoinScript.Place(
                                        "ams3",
                                        new Site("digitalocean/ams3", List.of(), true),
                                        List.of(far))),
                        true,
                        ROOT,
                        List.of(
                                new NodeBundle(Path.of("x"), "a".repeat(64), "0.1.0", "x86_64"),
                                new NodeBundle(Path.of("y"), "b".repeat(64), "0.1.0", "aarch64")),
                        true,
                        List.of(),
                        new SysctlProfile(3000, 100),
                        "",
                        EngineOptions.NONE)
                .text(new NodeFileRenderer());
    }

    /// Runs the parts of the script that find the addresses, on a machine with these. The first has the default route, and
    /// 172.31.0.77 appears when the script waits.
    private static String found(Path folder, String region, String addresses, String instanceData)
            throws IOException, InterruptedException {
        String text = JoinScript.filled(inSites(), List.of("w1"), region, "T");
        Path data = Files.writeString(folder.resolve("instance-data.json"), instanceData);
        String ip =
                """
                addresses='%s'
                ip() {
                    [ $2 != route ] || { echo "$4 dev eth src ${addresses%%%% *} uid 0"; return; }
                    for a in $addresses; do
                        case "$*$a" in *' to '*/16172.31.*) ;; *' to '*) continue ;; esac
                        echo "2: eth inet $a/20 scope global eth"
                    done
                }
                say() { echo "$*"; }
                pause() { addresses="$addresses 172.31.0.77"; }
                """
                        .formatted(addresses);
        String script =
                "set -eu\n"
                        + ip
                        + between(text, "case '", "version=")
                        + between(text, "told()", "name=''")
                        + between(text, "address=''", "say \"join: $name")
                        + "echo $site $address $public $managers";
        return run(script.replace("/run/cloud-init/instance-data.json", data.toString()));
    }

    private static String run(String script) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output.strip();
    }

    private static String between(String text, String from, String to) {
        int start = text.indexOf(from);
        return text.substring(start, text.indexOf(to, start));
    }

    @Test
    void anInstanceFindsItsPublicAddressInWhatCloudInitHasRead(@TempDir Path folder)
            throws IOException, InterruptedException {
        String data =
                "{\n \"public-ipv4s\": \"198.51.100.1\",\n \"public-ipv4\": \"203.0.113.9\",\n}";
        assertThat(found(folder, "eu-west-1", "172.31.0.9 10.9.9.9", data))
                .isEqualTo("aws/eu-west-1 172.31.0.9 203.0.113.9 172.31.0.1:2377");
        assertThat(found(folder, "eu-west-1", "172.31.0.9", "{}"))
                .isEqualTo("aws/eu-west-1 172.31.0.9 172.31.0.1:2377");
    }

    @Test
    void aServerFindsItsSiteByItsNetworkIfOneRegionHasSeveral()
            throws IOException, InterruptedException {
        var places =
                Stream.of(0, 1, 2)
                        .map(n ->
                                new JoinScript.Place(
                                        n == 0 ? "fsn1" : "",
                                        new Site(
                                                "hetzner/" + n,
                                                List.of("172.16." + n + ".0/24"),
                                                true),
                                        List.of(JoinScript.Manager.near("172.16.0.2:2377"))))
                        .toList();
        String text =
                new JoinScript(
                                "demo",
                                places,
                                true,
                                ROOT,
                                List.of(
                                        new NodeBundle(
                                                Path.of("x"), "a".repeat(64), "0.1.0", "x86_64")),
                                true,
                                List.of(),
                                new SysctlProfile(300, 100),
                                "",
                                EngineOptions.NONE)
                        .text(new NodeFileRenderer());

        assertThat(
                        run(
                                "set -eu; address=A; ip() { [ $6 != 172.16.1.0/24 ] || echo inet; }\n"
                                        + between(
                                                JoinScript.filled(text, List.of("w1"), "fsn1", "T"),
                                                "names=",
                                                "version=")
                                        + between(text, "direct=", "fetch()")
                                        + "echo \"$ranges $direct\""))
                .isEqualTo("172.16.1.0/24 ?for=A,hetzner/1");
    }

    @Test
    void aDropletFindsBothAddressesOnItsInterfaces(@TempDir Path folder)
            throws IOException, InterruptedException {
        assertThat(found(folder, "ams3", "198.51.100.9 10.18.0.5 10.110.0.9 172.17.0.1", "{}"))
                .isEqualTo("digitalocean/ams3 10.110.0.9 198.51.100.9 203.0.113.1:2377");
    }

    @Test
    void withSeveralSitesItInstallsWireGuardAndStillFitsEc2() {
        assertThat(inSites())
                .contains(
                        "add wireguard-tools",
                        "add wireguard-go",
                        "certified='203.0.113.1:2377=172.31.0.1:2377'")
                .doesNotContain("169.254")
                .hasSizeLessThan(MAX_LENGTH);
        assertThat(inSites()).contains("\n{\nhave wg");
        assertThat(script(true, ""))
                .as("in one site, only a public address needs it")
                .contains("private='", "echo \"$address\" | grep -qE \"$private\" || {\nhave wg")
                .doesNotContain("public-addr");
    }

    @Test
    void unpacksTheSupervisorThatProvisioningWouldWrite() throws IOException, InterruptedException {
        String unpack =
                between(script(false, ""), "base64 -d", "chmod 755")
                        .replace(">/etc/belt/supervise", "");
        Process shell = new ProcessBuilder("sh", "-c", unpack).start();
        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(
                        new NodeFileRenderer()
                                .render(
                                        new NodeFile.SuperviseScript(
                                                List.of(NodePlanner.BELTD_SERVICE))));
        assertThat(shell.waitFor()).isZero();
    }

    @Test
    void waitsForALatePrivateInterface(@TempDir Path folder) throws Exception {
        assertThat(found(folder, "eu-west-1", "198.51.100.9 100.64.0.3 172.17.0.1", "{}").lines())
                .containsExactly(
                        "join: waiting for an address in 172.31.0.0/16",
                        "aws/eu-west-1 172.31.0.77 198.51.100.9 172.31.0.1:2377");
    }

    @Test
    void acceptsASecondaryRangeOfTheVpc(@TempDir Path folder) throws Exception {
        assertThat(found(folder, "eu-west-1", "100.64.0.9", "{}"))
                .isEqualTo("aws/eu-west-1 100.64.0.9 172.31.0.1:2377");
    }

    @ParameterizedTest
    @CsvSource({
        "w1,w1",
        "w10,w10",
        "w1.demo,w1",
        "w10.demo.example,w10",
        "w1.a.demo,w1.a",
        "w11,''"
    })
    void findsItsNameInAQualifiedHostName(String hostName, String name) throws Exception {
        assertThat(
                        run(
                                "names='w1.a w1 w10'; hostname() { echo "
                                        + hostName
                                        + "; }\n"
                                        + between(inSites(), "name=''", "if [ -z")
                                        + "echo $name"))
                .isEqualTo(name);
    }
}
