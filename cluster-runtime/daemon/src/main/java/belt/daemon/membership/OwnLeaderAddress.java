package belt.daemon.membership;

import belt.agent.Agent;
import belt.pki.CertificateRole;
import java.util.List;
import java.util.function.Consumer;

/// Tells a leader's agent that the leader has a new address, which no other manager can do.
///
/// @param later runs an attempt after a pause, unless the worker role has ended
record OwnLeaderAddress(
        ClusterNode owner, Agent agent, MachineOrigin origin, Consumer<Runnable> later) {

    /// The delay lets a clone of the only manager reach the original first.
    void plan() {
        if (owner.identity()
                .find()
                .filter(own -> own.role() == CertificateRole.MANAGER)
                .isPresent()) {
            later.accept(this::suggest);
        }
    }

    private void suggest() {
        if (agent.connected()) {
            return;
        }
        owner.manager()
                .filter(role -> role.leader().isPresent() && origin.isOriginal())
                .map(role -> NodeAddresses.of(owner.addresses().config()).manager(role.self()))
                .filter(own ->
                        agent.managers().stream()
                                .noneMatch(each -> each.cluster().equals(own.cluster())))
                .ifPresent(own -> agent.suggest(List.of(own)));
        plan();
    }
}
