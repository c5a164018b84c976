package belt.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.net.ProxyVariables;
import belt.provision.facts.FactsReader;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.step.BundleCarrier;
import belt.provision.step.Plan;
import belt.provision.step.StepRunner;
import belt.templates.NodeFileRenderer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A real engine keeps its configuration and its container through options that are no good.
@Tag("full")
class EngineConfigIT {
    private static final String STATE =
            "cat /etc/docker/daemon.json; docker inspect -f '{{.State.Pid}}' own";

    private final NodeProvisioner provisioner =
            new NodeProvisioner(
                    new FactsReader(InstantSource.system()),
                    new NodeFileRenderer(),
                    new StepRunner(BundleCarrier.upload()));

    @ParameterizedTest
    @ValueSource(strings = {"systemd", "tini"})
    void takesOnlyWhatItRunsWith(String init, @TempDir Path folder) throws Exception {
        try (var hosts = LocalMachines.make(folder, init, "e1");
                SshSession session =
                        hosts.client().connect(LocalMachines.target(hosts.machines().getFirst()))) {
            provision(session, EngineOptions.NONE);
            sh(
                    session,
                    "tar -cC /bin busybox | docker import - box && docker run -d --name own box /busybox sleep 1d");
            String before = sh(session, STATE);

            fails(session, "nonsense", "the engine refuses it", "nonsense");
            fails(
                    session,
                    "storage-driver",
                    "the engine does not start",
                    "graphdriver",
                    "is as it was before");
            assertThat(sh(session, STATE)).isEqualTo(before);

            provision(
                    session,
                    new EngineOptions(
                            Map.of(), ProxyVariables.parse("https_proxy=http://127.0.0.1:3128")));
            assertThat(sh(session, "docker info")).contains("HTTPS Proxy: http://127.0.0.1:3128");
            assertThat(sh(session, STATE)).isEqualTo(before);
            assertThat(provision(session, EngineOptions.NONE).steps()).isEmpty();
        }
    }

    private void fails(SshSession session, String key, String... detail) {
        assertThatThrownBy(() ->
                        provision(
                                session,
                                new EngineOptions(Map.of(key, "bad"), ProxyVariables.NONE)))
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e -> assertThat(e.detail().orElseThrow()).contains(detail));
    }

    private Plan provision(SshSession session, EngineOptions options) throws InterruptedException {
        var software =
                new NodeSpec.Software(
                        new NodeSpec.EngineSpec.FromDistribution(options),
                        NodeSpec.BundleSource.none(),
                        NodeSpec.Supervision.AUTO,
                        List.of());
        var spec =
                new NodeSpec(
                        "e1",
                        session.target().host(),
                        List.of(),
                        software,
                        SysctlProfile.ofCluster(1),
                        NodeSpec.TlsSource.none());
        Plan plan = provisioner.plan(provisioner.facts(session, spec), spec, "root");
        provisioner.run(session, plan, _ -> {}, StopRequest.NEVER);
        return plan;
    }

    private static String sh(SshSession session, String script) throws InterruptedException {
        return session.require(script, RemoteCommand.of(script)).stdout();
    }
}
