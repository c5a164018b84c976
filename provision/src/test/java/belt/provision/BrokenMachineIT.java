package belt.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.provider.Machine;
import belt.provision.facts.FactsReader;
import belt.provision.problem.ProvisionProblem;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.Upload;
import belt.provision.step.BundleCarrier;
import belt.provision.step.NodeBundle;
import belt.provision.step.Plan;
import belt.provision.step.StepEvent;
import belt.provision.step.StepRunner;
import belt.templates.NodeFileRenderer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A machine whose disk is full or read-only, and a `belt` that ends in the middle: the message names the cause, and the
/// next run does the rest.
@Tag("full")
class BrokenMachineIT {
    @TempDir Path folder;
    private final NodeProvisioner provisioner =
            new NodeProvisioner(
                    new FactsReader(InstantSource.system()),
                    new NodeFileRenderer(),
                    new StepRunner(BundleCarrier.upload()));

    private static NodeSpec spec(Machine machine, NodeBundle bundle) {
        return new NodeSpec(
                machine.name(),
                machine.addresses().getFirst(),
                List.of(),
                new NodeSpec.Software(
                        new NodeSpec.EngineSpec.None(),
                        NodeSpec.BundleSource.of(bundle),
                        NodeSpec.Supervision.AUTO,
                        List.of()),
                new SysctlProfile(1, 10),
                NodeSpec.TlsSource.none());
    }

    @Test
    void namesTheCauseAndGoesOnOnceItIsGone() throws Exception {
        NodeBundle bundle = FakeBundle.write(folder, "1.0");
        try (var hosts = LocalMachines.make(folder.resolve("state"), "tini", "b1")) {
            Machine machine = hosts.machines().getFirst();
            NodeSpec spec = spec(machine, bundle);
            try (SshSession session = hosts.client().connect(LocalMachines.target(machine))) {
                sh(session, "mount --bind /etc /etc && mount -o remount,bind,ro /etc");
                assertThatThrownBy(() -> provision(session, spec))
                        .isInstanceOfSatisfying(
                                BeltException.OperationFailed.class,
                                e -> {
                                    assertThat(e.code()).isEqualTo(ProvisionProblem.CANNOT_WRITE);
                                    assertThat(e.remedy()).hasValue("belt ssh b1 dmesg");
                                    assertThat(e.detail().orElseThrow())
                                            .startsWith("the file system at /etc (")
                                            .contains(") is read-only\n");
                                })
                        .hasMessageStartingWith("b1: cannot ")
                        .hasMessageEndingWith(": /etc: Read-only file system");
                sh(session, "umount /etc");

                sh(session, "mount -t tmpfs -o size=64k belt-test /opt");
                sh(session, "cat /dev/zero >/opt/full 2>/dev/null || :");
                assertThatThrownBy(() -> session.upload(Upload.of(new byte[1 << 17], "/opt/big")))
                        .hasMessage("b1: cannot write /opt/big: No space left on device");
                assertThat(sh(session, "ls -A /opt")).isEqualTo("full\n");
                assertThatThrownBy(() -> provision(session, spec))
                        .hasMessage(
                                "b1: cannot install the node bundle 1.0: /opt: No space left on device");
                sh(session, "umount /opt");

                endsInEachStep(session, spec);
                assertThat(plan(session, spec).lines()).containsExactly("b1: nothing to do");
            }
        }
    }

    /// The first run is cut off in its first step, the second in its second, and so on: what the last step of each did is
    /// unknown.
    private void endsInEachStep(SshSession session, NodeSpec spec) throws Exception {
        int cut = 1;
        Plan plan = plan(session, spec);
        while (plan.steps().size() >= cut) {
            Plan now = plan;
            int last = cut;
            var run = Thread.ofVirtual().start(() -> runUntil(session, now, last));
            assertThat(run.join(Duration.ofMinutes(2))).isTrue();
            cut++;
            plan = plan(session, spec);
        }
        assertThat(cut).isGreaterThan(3);
        provision(session, spec);
    }

    private void runUntil(SshSession session, Plan plan, int last) {
        try {
            provisioner.run(
                    session,
                    plan,
                    event -> {
                        if (event.state() == StepEvent.State.STARTED && event.number() == last) {
                            Thread.currentThread().interrupt();
                        }
                    },
                    StopRequest.NEVER);
        } catch (InterruptedException | BeltException e) {
            Thread.currentThread().interrupt(); // as wanted: the next run has to cope
        }
    }

    private Plan plan(SshSession session, NodeSpec spec) throws InterruptedException {
        return provisioner.plan(provisioner.facts(session, spec), spec, "root");
    }

    private void provision(SshSession session, NodeSpec spec) throws InterruptedException {
        provisioner.run(session, plan(session, spec), _ -> {}, StopRequest.NEVER);
    }

    private static String sh(SshSession session, String script) throws InterruptedException {
        return session.require(script, RemoteCommand.of(script)).stdout();
    }
}
