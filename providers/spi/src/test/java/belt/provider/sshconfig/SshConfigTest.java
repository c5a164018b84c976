package belt.provider.sshconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.provider.sshconfig.SshConfig.Operator;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshConfigTest {
    @TempDir private Path home;
    private Path ssh;

    @BeforeEach
    void makeFolder() throws Exception {
        ssh = Files.createDirectory(home.resolve(".ssh"));
    }

    private SshConfig config(String... lines) throws Exception {
        Path file = ssh.resolve("config");
        Files.writeString(file, String.join("\n", lines));
        return read();
    }

    private SshConfig read() {
        var operator =
                new Operator(
                        home,
                        "ada",
                        Map.of("SSH_AUTH_SOCK", "/run/agent", "KEYS", home.resolve("keys") + ""));
        return SshConfig.read(operator, home.resolve("etc"));
    }

    private static SshHost host(SshConfig config, String alias) {
        return config.host(alias, null, 0);
    }

    @Test
    void theFirstValueHoldsAndWhatWasToldWins() throws Exception {
        SshConfig config =
                config(
                        "Host web1",
                        "  Port 2201",
                        "  HostName = 192.0.2.1",
                        "Host web*",
                        "\tport=2202",
                        "\tUser \"the admin\"   # not the guest",
                        "  ForwardX11 sometimes",
                        "Host *",
                        "  Port 2203",
                        "  User guest");
        assertThat(host(config, "web1"))
                .returns("192.0.2.1", SshHost::name)
                .returns(2201, SshHost::port)
                .returns("the admin", SshHost::user);
        assertThat(host(config, "web2")).returns(2202, SshHost::port);
        assertThat(host(config, "db")).returns(2203, SshHost::port).returns("guest", SshHost::user);
        assertThat(config.host("web1", "root", 22))
                .returns(22, SshHost::port)
                .returns("root", SshHost::user);
    }

    @Test
    void aNegatedPatternTakesAHostOutAgain() throws Exception {
        SshConfig config = config("Host * !bastion !10.0.0.?", "  ProxyJump bastion");
        assertThat(host(config, "web1").jumps()).hasSize(1);
        assertThat(host(config, "10.0.0.12").jumps()).hasSize(1);
        assertThat(host(config, "bastion").jumps()).isEmpty();
        assertThat(host(config, "10.0.0.1").jumps()).isEmpty();
    }

    @Test
    void keyFilesAddUpAndTokensAreFilledIn() throws Exception {
        SshConfig config =
                config(
                        "Host web",
                        "  HostName %h.example.com",
                        "  User deploy",
                        "  IdentityFile ~/.ssh/%n",
                        "  IdentityFile %d/%u-%r@%h:%p%%",
                        "  IdentityFile ${KEYS}/x",
                        "  IdentityFile /k/%C",
                        "  IdentitiesOnly yes",
                        "  IdentityAgent ~/agent",
                        "Host other",
                        "  IdentityAgent none");
        SshHost web = host(config, "web");
        assertThat(web.name()).isEqualTo("web.example.com");
        assertThat(web.keys().files())
                .containsExactly(
                        ssh.resolve("web"),
                        home.resolve("ada-deploy@web.example.com:22%"),
                        home.resolve("keys/x"));
        assertThat(web.keys().only()).isTrue();
        assertThat(web.keys().agent()).isEqualTo(home.resolve("agent"));
        assertThat(config.leftOut()).singleElement().asString().contains("config:7").contains("%C");
        assertThat(host(config, "other").keys().agent()).isNull();
        assertThat(host(config, "third").keys().agent()).isEqualTo(Path.of("/run/agent"));
        assertThat(host(config, "third").keys().files())
                .containsExactly(
                        ssh.resolve("id_rsa"),
                        ssh.resolve("id_ecdsa"),
                        ssh.resolve("id_ecdsa_sk"),
                        ssh.resolve("id_ed25519"),
                        ssh.resolve("id_ed25519_sk"));
    }

    @Test
    void filesAreIncludedWhereTheLineStands() throws Exception {
        Files.createDirectories(ssh.resolve("conf.d"));
        Files.writeString(ssh.resolve("conf.d/20"), "User second\nHost db\nPort 20\n");
        Files.writeString(ssh.resolve("conf.d/10"), "User first\n");
        Files.writeString(ssh.resolve("conf.d/.hidden"), "Port 99\n");
        Files.createDirectory(home.resolve("etc"));
        Files.writeString(home.resolve("etc/ssh_config"), "Include more\nUser last\n");
        Files.writeString(home.resolve("etc/more"), "Port 77\n");
        SshConfig config =
                config(
                        "Host web db",
                        "Include conf.d/* none-such conf.d/*[a",
                        "HostName x",
                        "Host *",
                        "Port 5");
        assertThat(host(config, "web"))
                .returns("first", SshHost::user)
                .returns("x", SshHost::name)
                .returns(5, SshHost::port);
        assertThat(host(config, "db")).returns(20, SshHost::port).returns("x", SshHost::name);
        assertThat(host(config, "other")).returns("last", SshHost::user).returns(5, SshHost::port);
        Files.delete(ssh.resolve("config"));
        assertThat(host(read(), "web")).returns(77, SshHost::port);
    }

    @Test
    void aMatchIsLeftOutAndNamedWhereItMightMatter() throws Exception {
        SshConfig config =
                config(
                        "Host web",
                        "  User ada",
                        "Match exec \"true\"",
                        "  User bob",
                        "Match host db user root",
                        "  Port 3",
                        "Match all",
                        "  ForwardAgent yes",
                        "  Port 4");
        assertThat(host(config, "web")).returns("ada", SshHost::user).returns(4, SshHost::port);
        assertThat(config.leftOut()).isEmpty();
        config.host("db", "root", 22);
        assertThat(config.leftOut()).isEmpty();
        assertThat(host(config, "db").user()).isNull();
        assertThat(config.leftOut())
                .containsExactly(
                        ssh.resolve("config") + ":3: Match is not supported and is ignored",
                        ssh.resolve("config") + ":5: Match is not supported and is ignored");
    }

    @Test
    void theWayLeadsThroughEachJumpHostsOwnEntry() throws Exception {
        SshConfig config =
                config(
                        "Host web",
                        "  ProxyJump outer,ops@inner:2200",
                        "Host outer",
                        "  HostName 192.0.2.1",
                        "  ProxyJump ssh://first",
                        "Host inner",
                        "  User nobody",
                        "  ProxyJump elsewhere",
                        "Host old",
                        "  ProxyCommand ssh -W %h:%p gate",
                        "  ProxyJump web",
                        "Host round",
                        "  ProxyJump round");
        List<SshHost> way = config.way(host(config, "web"));
        assertThat(way).extracting(SshHost::name).containsExactly("first", "192.0.2.1", "inner");
        assertThat(way.getLast()).returns("ops", SshHost::user).returns(2200, SshHost::port);
        assertThat(config.way(host(config, "old"))).isEmpty();
        assertThat(config.leftOut()).singleElement().asString().contains("config:10: ProxyCommand");
        assertThatThrownBy(() -> config.way(host(config, "round")))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageContaining("through itself");
    }

    @Test
    void isReadAsPeopleSaveIt() throws Exception {
        Path file = ssh.resolve("config");
        String text = "Host web\r\n  User jürgen\r\n";
        Files.write(file, ("\ufeff" + text).getBytes(StandardCharsets.UTF_8));
        assertThat(host(read(), "web").user()).isEqualTo("jürgen");
        Files.write(file, ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE));
        assertThat(host(read(), "web").user()).isEqualTo("jürgen");
        Files.write(
                file, "# für Jürgen\nHost web\n User j\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(host(read(), "web").user()).isEqualTo("j");
        Files.write(file, text.getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(this::read).hasMessageContaining("config:2: not UTF-8");
    }

    @Test
    void whatMakesNoSenseIsRefusedByItsLine() throws Exception {
        assertThatThrownBy(() -> config("", "User \"a"))
                .hasMessage(ssh.resolve("config") + ":2 has an unclosed quote");
        assertThatThrownBy(() -> host(config("Port 0"), "a"))
                .hasMessageEndingWith("'0' is not a valid port");
        assertThatThrownBy(() -> host(config("ProxyJump a,,b"), "a"))
                .hasMessageContaining("'a,,b' is not a list");
        assertThatThrownBy(() -> host(config("User"), "a")).hasMessageContaining("has no value");
        assertThatThrownBy(() -> config("Include config")).hasMessageContaining("includes itself");
        config("Host *");
        Files.setPosixFilePermissions(
                ssh.resolve("config"), PosixFilePermissions.fromString("rw-rw-r--"));
        assertThatThrownBy(this::read).hasMessageContaining("is writable by others");
    }
}
