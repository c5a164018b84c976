package belt.operations.membership.member;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.access.ssh.KeyDelivery;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.invocation.Reporter;
import belt.pki.OperatorCa;
import belt.provider.Machine;
import belt.provision.NodeRemover;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.BundleCarrier;
import belt.provision.step.Plan;
import belt.provision.step.StepRunner;
import belt.provision.system.NodePaths;
import java.time.InstantSource;

/// Removes beltd and the cluster's keys from one server.
public final class NodeUninstaller {
    private final Apis apis;
    private final ClusterKeys keys;
    private final KeyDelivery keyDelivery;
    private final InstantSource clock;
    private final Reporter out;
    private final StopRequest stop;
    private final Progress progress;

    public NodeUninstaller(
            Apis apis,
            ClusterKeys keys,
            KeyDelivery keyDelivery,
            InstantSource clock,
            Reporter out,
            StopRequest stop,
            Progress progress) {
        this.apis = apis;
        this.keys = keys;
        this.keyDelivery = keyDelivery;
        this.clock = clock;
        this.out = out;
        this.stop = stop;
        this.progress = progress;
    }

    Machine clean(Machine machine, SshClient ssh) throws InterruptedException {
        SshTarget target = ClusterSsh.target(machine);
        try (SshSession session = ssh.connect(target)) {
            HostFacts facts = new FactsReader(clock).read(session, NodeRemover.request());
            if (isOthers(facts)) {
                out.warn(machine.name() + " is a node of another belt cluster: left unchanged");
                return machine;
            }
            // without beltd an engine may answer at its port, and leave a swarm of its own
            if (facts.beltd().running()) {
                progress.state(machine.name(), "stopping its tasks");
                leave(machine);
            }
            progress.state(machine.name(), "uninstalling beltd");
            Plan plan = NodeRemover.plan(machine.name(), facts, false);
            plan.notes().forEach(note -> out.say(machine.name() + ": " + note));
            new StepRunner(BundleCarrier.upload()).run(session, plan, _ -> {}, stop);
            keyDelivery.clear(session);
        }
        return machine;
    }

    private boolean isOthers(HostFacts facts) {
        OperatorCa ours = keys.operatorCa();
        return facts.content(NodePaths.TLS_CA)
                .filter(pem -> !keys.isTrustedBy(pem, ours))
                .isPresent();
    }

    /// Its tasks end with its membership. A beltd that does not answer is stopped like the others.
    private void leave(Machine machine) {
        try {
            apis.of(machine).membership().leave(true);
        } catch (BeltException e) {
            out.detail(machine.name() + " did not leave: " + e.getMessage());
        }
    }
}
