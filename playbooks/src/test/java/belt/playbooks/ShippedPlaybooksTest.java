package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StopRequest;
import belt.playbooks.parse.Playbook;
import belt.playbooks.run.PlayRunner;
import belt.playbooks.run.Recap;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What the playbooks in `examples` decide. That they can be read is tested in `PlaybookParserTest`.
class ShippedPlaybooksTest {
    private final FakeNode node =
            new FakeNode("web1", "root").answers("^printf 'f", 0, "f\nk0", "");

    private Recap play(String name, boolean check, Map<String, String> vars)
            throws InterruptedException {
        return PlayRunner.run(
                        Playbook.read(Path.of("../examples/playbooks", name)),
                        List.of(node),
                        new PlayRunner.Options(check, vars, 1, StopRequest.NEVER),
                        _ -> {})
                .getFirst();
    }

    private List<String> kernelWrites() {
        return node.ran.stream()
                .filter(script -> script.matches("# echo .* >/proc/sys/.*"))
                .toList();
    }

    @Test
    void tuneLowersNoLimitAndSkipsWhatCannotBeSet() throws Exception {
        node.answers(
                "for key in",
                0,
                """
                net.core.somaxconn: '128'
                fs.file-max: '18446744073709551615'
                net.ipv4.ip_local_port_range: '32768 65535'
                soft: '1024'
                hard: '1073741816'
                """,
                "");
        assertThat(play("tune.yaml", false, Map.of()).failure()).isEmpty();
        assertThat(kernelWrites())
                .containsExactly(
                        "# echo 4096 >/proc/sys/net/core/somaxconn",
                        "# echo '32768 65535' >/proc/sys/net/ipv4/ip_local_port_range");
        assertThat(node.files.values())
                .extracting(FakeNode.Entry::text)
                .contains("* soft nofile 1048576\n* hard nofile 1073741816\n");
    }

    @Test
    void hardenKeepsStricterValues() throws Exception {
        node.answers(
                "for key in", 0, "kernel.kptr_restrict: '2'\nkernel.dmesg_restrict: '0'\n", "");
        assertThat(play("harden.yaml", false, Map.of()).failure()).isEmpty();
        assertThat(kernelWrites()).containsExactly("# echo 1 >/proc/sys/kernel/dmesg_restrict");
    }

    @Test
    void prepareChecksWithANewAccountAndFindsAMistypedZone() throws Exception {
        assertThat(
                        play(
                                        "prepare.yaml",
                                        true,
                                        Map.of(
                                                "operator",
                                                "ops",
                                                "operator_key",
                                                "ssh-ed25519 AAAA"))
                                .failure())
                .isEmpty();
        assertThat(
                        play("prepare.yaml", true, Map.of("timezone", "Europe/Berln"))
                                .failure()
                                .orElseThrow())
                .hasMessageContaining("the time zone is known");
    }
}
