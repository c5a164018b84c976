package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.Preflight;
import belt.model.ServiceSpec;
import belt.operations.SilentEnvironment;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerValuesTest {
    @TempDir private Path folder;

    private StackSpec stack(String line) throws IOException {
        Files.writeString(
                folder.resolve("c.yaml"), "services:\n  web:\n    image: hello\n    " + line);
        var environment = SilentEnvironment.of(folder, Map.of(), "");
        return ProjectConverter.convert(
                "shop", ComposeReader.read(List.of("c.yaml"), folder, environment), environment);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dns: [resolver.test]",
                "dns: ['10.1']",
                "dns: ['10.0.0.1:53']",
                "dns: [10.0.0.256]",
                "cap_add: [NETADMIN]",
                "cap_drop: [CAP_ALL]",
                "extra_hosts: ['db:database']",
                "sysctls: {vm.max_map_count: 262144}",
                "ulimits: {nofiles: 1}",
                "ulimits: {nofile: {soft: -1, hard: 5}}",
                "stop_signal: '0'",
                "stop_signal: RTMIN+16",
                "working_dir: app",
                "oom_score_adj: 1001",
                "isolation: hyperv",
                "volumes: ['/srv:/']"
            })
    void rejectsANewValueAtItsLineButNotAStoredOne(String line) throws IOException {
        StackSpec stack = stack(line);
        assertThatThrownBy(() -> StackChecks.checkContainers(stack, LiveStack.NOTHING))
                .hasMessageStartingWith("c.yaml:4:")
                .hasMessageContaining(
                        "service web: " + line.substring(0, line.indexOf(':')) + " '");

        ServiceSpec stored = stack.services().values().iterator().next();
        assertThatNoException()
                .isThrownBy(() -> Preflight.checkUpdate(stored, stored.withReplicas(2)));
        assertThatThrownBy(() ->
                        Preflight.checkUpdate(
                                stored,
                                stored.changeContainer(container -> container.dir("other"))))
                .hasMessageContaining("working_dir 'other'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dns: [10.0.0.1, '::1', 'fe80::1%eth9', '']",
                "cap_add: [net_admin, CAP_BPF]",
                "cap_drop: [all]",
                "extra_hosts: ['a:host-gateway', 'b=[::1]', 'c:::ffff:10.0.0.1']",
                "sysctls: {net/core/somaxconn: 1, kernel.shmmax: 1, fs.mqueue.msg_max: 1}",
                "ulimits: {memlock: -1, AS: {soft: 5, hard: -1}}",
                "stop_signal: SIGRTMIN+3",
                "oom_score_adj: -1000",
                "volumes: ['/:/.host:ro,rslave']"
            })
    void acceptsValidValues(String line) throws IOException {
        StackSpec stack = stack(line);
        assertThatNoException()
                .isThrownBy(() -> StackChecks.checkContainers(stack, LiveStack.NOTHING));
    }
}
