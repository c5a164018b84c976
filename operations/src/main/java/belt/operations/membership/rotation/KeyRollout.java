package belt.operations.membership.rotation;

import belt.core.CoreProblem;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.model.ServiceSpec;
import belt.model.group.GroupLabels;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.access.ssh.SshFanout;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.RetiredKeys;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.SshSession;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Distributes a key of the owner's folder to machines, the mirror and the autoscaler. The caller holds the cluster's lock.
public final class KeyRollout {
    /// The work on one machine.
    @FunctionalInterface
    interface Work {
        void on(Machine machine, SshSession session) throws InterruptedException;
    }

    private final ClusterState cluster;
    private final ClusterSsh ssh;
    private final Apis apis;
    private final Polling polling;
    private final Limits limits;
    private final StopRequest stop;

    public KeyRollout(
            ClusterState cluster,
            ClusterSsh ssh,
            Apis apis,
            Polling polling,
            Limits limits,
            StopRequest stop) {
        this.cluster = cluster;
        this.ssh = ssh;
        this.apis = apis;
        this.polling = polling;
        this.limits = limits;
        this.stop = stop;
    }

    StagedKeys.Pair stage(StagedKeys staged, Supplier<StagedKeys.Pair> generator)
            throws InterruptedException {
        return staged.stage(generator, MirroredFolder.fetch(apis.manager().client())::findFile);
    }

    /// Returns only if the work has succeeded on every machine.
    ///
    /// @param failure completes "2 of 5 nodes"
    void onAll(List<Machine> machines, String failure, Work work) throws InterruptedException {
        List<Outcome<Machine>> outcomes =
                new SshFanout(limits, stop, ssh.client(machines), 1)
                        .run(
                                machines,
                                (machine, session) -> {
                                    work.on(machine, session);
                                    return machine;
                                },
                                _ -> false,
                                _ -> {})
                        .outcomes();
        stop.check();
        OutcomeSummary.require(outcomes, failure);
    }

    /// Waits until the lease has sent the new key, so that the cluster has it before the old one stops working.
    void awaitMirror(StagedKeys staged) throws InterruptedException {
        polling.require(
                "the cluster has stored the new key",
                CoreProblem.DEADLINE,
                () -> {
                    MirroredFolder mirror = MirroredFolder.fetch(apis.manager().client());
                    return Stream.of(staged.publicFile(), staged.privateFile(), RetiredKeys.FILE)
                            .allMatch(file -> mirror.findFile(file).equals(cluster.read(file)));
                });
    }

    /// Its next task fetches the keys from the mirror.
    void restartAutoscaler() throws InterruptedException {
        apis.changeThroughElections(
                "the autoscaler is restarted",
                manager ->
                        manager.services()
                                .find(GroupLabels.SERVICE)
                                .ifPresent(service ->
                                        manager.services()
                                                .change(service.id(), ServiceSpec::forceUpdated)));
    }
}
