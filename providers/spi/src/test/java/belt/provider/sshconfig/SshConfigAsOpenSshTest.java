package belt.provider.sshconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.provider.sshconfig.SshConfig.Operator;
import belt.provider.sshconfig.SshHost.Jump;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lines that are easily read otherwise than ssh reads them.
class SshConfigAsOpenSshTest {
    @TempDir private Path home;

    private void write(String name, String text) throws Exception {
        Path file = home.resolve(".ssh").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private SshConfig read(String text) throws Exception {
        write("config", text);
        var operator = new Operator(home, "ada", Map.of("TILDE", "~", "A.B", "%h"));
        return SshConfig.read(operator, home.resolve("etc"));
    }

    /// The host `web`, for which there must be no notice.
    private SshHost web(String text) throws Exception {
        SshConfig config = read(text);
        SshHost web = config.host("web", null, 0);
        assertThat(config.leftOut()).as(text).isEmpty();
        return web;
    }

    private void announces(String text, String notice) throws Exception {
        SshConfig config = read(text);
        config.host("web", null, 0);
        assertThat(String.join("\n", config.leftOut())).as(text).contains("config:" + notice);
    }

    @Test
    void aKeywordMayBeQuotedOrFollowAnEqualsSign() throws Exception {
        for (String line :
                List.of("\"Port\" 5", "Po\"rt\" 5", " =Port 5", "Port\r5", "\"Port 6\nPort 5")) {
            assertThat(web(line).port()).as(line).isEqualTo(5);
        }
    }

    @Test
    void onlyALineFeedEndsALineAndOnlyAsciiBlanksAreStripped() throws Exception {
        assertThat(web("# old\rPort 5").port()).isEqualTo(22);
        assertThat(web("User a\u2003\f").user()).isEqualTo("a\u2003");
    }

    @Test
    void aPortMayHaveASignAndZeros() throws Exception {
        assertThat(web("Port +0000023").port()).isEqualTo(23);
    }

    @Test
    void anAddressGetsItsUsualForm() throws Exception {
        Map<String, String> forms =
                Map.of(
                        "010.0.0.9", "8.0.0.9",
                        "0xa.9", "10.0.0.9",
                        "10.0.0.256", "10.0.0.256",
                        "FD00:0::0:A", "fd00::a",
                        "1:0:0:2:0:0:0:3", "1:0:0:2::3",
                        "0::1", "::1",
                        "::ffff:a00:9", "::ffff:10.0.0.9",
                        "Über.COM", "Über.com");
        for (Map.Entry<String, String> form : forms.entrySet()) {
            assertThat(web("HostName " + form.getKey()).name()).isEqualTo(form.getValue());
        }
    }

    @Test
    void aMatchOnNamesIsFollowed() throws Exception {
        for (String criteria :
                List.of(
                        "host INNER",
                        "Host=db,\"in*\"",
                        "originalhost web !host web",
                        "localuser ada",
                        "ALL",
                        "host inner all")) {
            assertThat(web("HostName inner\nMatch " + criteria + "\nPort 5").port())
                    .as(criteria)
                    .isEqualTo(5);
        }
        for (String criteria :
                List.of("host web", "!all", "localuser ADA", "canonical", "host *,!inner")) {
            assertThat(web("HostName inner\nMatch " + criteria + "\nPort 5").port())
                    .as(criteria)
                    .isEqualTo(22);
        }
    }

    @Test
    void aNegatedCriterionHidesNoMatchThatMightApply() throws Exception {
        announces("Match !host db user ada\nPort 5", "1: Match is not supported");
        announces("Match host WEB user ada\nPort 5", "1: Match is not supported");
    }

    @Test
    void aFinalMatchAnywhereHasAllReadAgainForTheRealName() throws Exception {
        String text = "Host web\nHostName inner\nHost inner\nPort 5\n";
        assertThat(web(text).port()).isEqualTo(22);
        assertThat(web(text + "Match final all").port()).isEqualTo(5);
        assertThat(web("Match final\nHostName late\nUser bob"))
                .returns("web", SshHost::name)
                .returns("bob", SshHost::user);
    }

    @Test
    void pathsAreExpandedOnceAndTheTildeFirst() throws Exception {
        String text =
                """
                IdentityFile ~//a
                IdentityFile ~ada/b
                IdentityFile2 /${A.B}
                IdentityFile ${TILDE}/c
                IdentityAgent ~
                """;
        assertThat(web(text).keys().files())
                .containsExactly(
                        home.resolve("a"),
                        home.resolve("b"),
                        Path.of("/%h"),
                        Path.of("~/c").toAbsolutePath());
        assertThat(web(text).keys().agent()).isEqualTo(home);
    }

    @Test
    void aPathThatCannotBeExpandedIsNamed() throws Exception {
        announces(
                "IdentityFile ${UNSET}/a",
                "1: the value '${UNSET}/a' is ignored, because ${UNSET} is not set");
        announces("IdentityFile ~bob/a", "1: the value '~bob/a' is ignored");
        announces("Include ~bob/more", "1: Include '~bob/more' is ignored");
        announces("Include %d/more", "1: Include '%d/more' is read without tokens");
    }

    @Test
    void includeKnowsThePatternsOfGlob() throws Exception {
        for (String name : List.of("d/1", "d/a", "d/^", "d-e/1")) {
            write(name, "IdentityFile /" + name);
        }
        Map<String, String> found =
                Map.of(
                        "d*/1", "[/d-e/1, /d/1]",
                        "d/[[:digit:]]", "[/d/1]",
                        "d/[^a]", "[/d/^, /d/a]",
                        "d/[]a]", "[/d/a]",
                        "d/[!0-9^]", "[/d/a]",
                        "d/\\a d/1/", "[/d/a]",
                        "~//.ssh/d/1 ~ada/.ssh/d/a", "[/d/1, /d/a]");
        for (Map.Entry<String, String> each : found.entrySet()) {
            assertThat(web("Include " + each.getKey()).keys().files().toString())
                    .as(each.getKey())
                    .isEqualTo(each.getValue());
        }
    }

    @Test
    void jumpHostsAreCutAsSshCutsThem() throws Exception {
        assertThat(web("ProxyJump a:,b:+23,ssh://o%70s;x=y@c.#old").jumps())
                .containsExactly(
                        new Jump("a", 0, null), new Jump("b", 23, null), new Jump("c", 0, "ops"));
        for (String wrong : List.of("a:0", "a/22", "ssh://a/path")) {
            assertThatThrownBy(() -> web("ProxyJump " + wrong))
                    .hasMessageContaining("is not a list");
        }
    }

    @Test
    void aProxyThatSshReadsOtherwiseIsNamed() throws Exception {
        announces("ProxyJump none\nProxyCommand nc", "2: ProxyCommand is ignored");
        announces("ProxyCommand none # direct", "1: ProxyCommand is ignored");
        announces(
                "ProxyJump none # direct",
                "1: proxyjump 'none # direct' may be treated as a host name");
        announces("ProxyJump \"ops@gate\"", "1: proxyjump \"ops@gate\" must not be quoted");
        announces("ProxyJump %u@gate", "1: the value '%u@gate' is ignored");
    }

    @Test
    void aLineThatSshRefusesIsNamedWhicheverHostItIsFor() throws Exception {
        Map<String, String> notices =
                Map.of(
                        "Prot 5", "prot is not a known keyword",
                        "Compression", "compression has no value",
                        "Host \"\"", "host has no value",
                        "User a b", "user takes one value, not 'a b'",
                        "Port 0", "port '0' is not a valid port",
                        "IdentitiesOnly 1", "identitiesonly '1' is neither",
                        "IdentityAgent ${UNSET}/a",
                                "identityagent '${UNSET}/a' refers to a variable that is not set",
                        "IdentityAgent $a-b",
                                "identityagent '$a-b' refers to a variable that is not set",
                        "ProxyJump a,,b", "proxyjump 'a,,b' is not a list",
                        "Match all host db", "match 'all host db' is not a list");
        for (Map.Entry<String, String> each : notices.entrySet()) {
            announces("Host db\n" + each.getKey(), "2: " + each.getValue());
        }
        announces("\ufeffPort 5", "1: ssh does not read a byte order mark");
        assertThat(web("IgnoreUnknown x,Pro*\nProt 5").port()).isEqualTo(22);
    }

    @Test
    void whatWouldChangeTheConnectionIsNamed() throws Exception {
        announces("CanonicalizeHostname yes", "1: canonicalizehostname is not supported");
        announces("PKCS11Provider /a", "1: pkcs11provider is not supported");
        assertThat(web("CanonicalizeHostname no\nHost db\nBindInterface eth0").name())
                .isEqualTo("web");
    }
}
