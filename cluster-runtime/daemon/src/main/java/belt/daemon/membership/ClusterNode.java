package belt.daemon.membership;

import belt.agent.image.ImageExchange;
import belt.agent.image.NodeImages;
import belt.core.BeltException;
import belt.daemon.config.OwnAddresses;
import belt.daemon.trust.ApiTls;
import belt.daemon.trust.RaftPeerCheck;
import belt.model.ManagerLock;
import belt.model.NodeId;
import belt.model.Role;
import belt.pki.Member;
import belt.pki.storage.IdentityFolder;
import belt.pki.tls.ChainCheck;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.MemberCheck;
import belt.transport.EventLoops;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node in its cluster: its identity, its running roles ({@link NodeRoles}), and the parts that change them. The parts share the
/// lock of {@link Membership}; the queries here need no lock.
public final class ClusterNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

    private final OwnAddresses addresses;
    private final NodeRuntime runtime;
    private final Consumer<BeltException> fatal;
    private final CurrentIdentity identity;
    private final RevokedOperators revokedOperators;
    private final ApiTls apiTls;
    private final NodeRoles nodeRoles;
    private final Membership membership;
    private final ManagerKeyring keyring;
    private final ClusterExit exit;
    private final ClusterEntry entry;
    private final MembershipResume stored;
    private final IdentityChanges changes;

    /// @param identity set while the node is a member
    /// @param fatal ends the process: the node's state is unusable
    /// @param loops closed by the caller, after the node
    public ClusterNode(
            OwnAddresses addresses,
            CurrentIdentity identity,
            NodeRuntime runtime,
            Consumer<BeltException> fatal,
            EventLoops loops,
            InstantSource clock) {
        this.identity = identity;
        this.addresses = addresses;
        this.runtime = runtime;
        this.fatal = fatal;
        this.membership = new Membership(identity);
        var folder = new IdentityFolder(addresses.config().stateDir().resolve("certificates"));
        this.revokedOperators =
                new RevokedOperators(addresses.config().stateDir(), addresses.config().tlsDir());
        this.apiTls = new ApiTls(addresses.config().tlsDir());
        this.nodeRoles =
                new NodeRoles(
                        addresses::config,
                        identity,
                        () -> Optional.ofNullable(folder.managerKeys().logKey()),
                        new Log(),
                        (client, known) ->
                                WorkerRole.start(
                                        addresses.config(), this, runtime, client, known, clock),
                        loops,
                        clock);
        this.keyring = new ManagerKeyring(membership, identity, folder, nodeRoles);
        this.exit = new ClusterExit(membership, identity, folder, nodeRoles, addresses, runtime);
        this.entry =
                new ClusterEntry(
                        membership,
                        identity,
                        folder,
                        nodeRoles,
                        addresses,
                        runtime,
                        keyring,
                        exit,
                        clock);
        this.stored =
                new MembershipResume(membership, identity, folder, nodeRoles, addresses, clock);
        this.changes = new IdentityChanges(membership, identity, folder, nodeRoles, addresses);
    }

    /// Receives the events of the log.
    private final class Log implements ManagerRole.Owner {
        @Override
        public Optional<ImageExchange> images() {
            return ClusterNode.this.images().flatMap(NodeImages::findExchange);
        }

        @Override
        public ChainCheck<Member> raftPeers(MemberCheck certificates) {
            return new RaftPeerCheck(
                    certificates, ClusterNode.this::hasSession, ClusterNode.this::isManager);
        }

        @Override
        public void raftRemoved() {
            changes.raftRemoved();
        }

        @Override
        public void lockWanted(ManagerLock lock) {
            keyring.lockWanted(lock);
        }

        @Override
        public void raftFailed(BeltException why) {
            fatal.accept(why);
        }
    }

    public LocalState state() {
        return membership.state();
    }

    public ManagerKeyring keyring() {
        return keyring;
    }

    public ClusterExit exit() {
        return exit;
    }

    public ClusterEntry entry() {
        return entry;
    }

    public MembershipResume stored() {
        return stored;
    }

    OwnAddresses addresses() {
        return addresses;
    }

    IdentityChanges changes() {
        return changes;
    }

    /// The cluster's own images; empty on a node without an engine.
    public Optional<NodeImages> images() {
        return runtime.images();
    }

    public CurrentIdentity identity() {
        return identity;
    }

    public ApiTls apiTls() {
        return apiTls;
    }

    private boolean hasSession() {
        return worker().filter(role -> role.agent().connected()).isPresent();
    }

    /// Whether a node is a manager or is being promoted, as far as this node knows.
    public boolean isManager(NodeId id) {
        return worker().stream()
                        .flatMap(role -> role.agent().managers().stream())
                        .anyMatch(each -> each.nodeId().equals(id))
                || manager()
                        .flatMap(role -> role.store().read(view -> view.node(id)))
                        .filter(node ->
                                node.manager() != null || node.spec().role() == Role.MANAGER)
                        .isPresent();
    }

    EventLoops loops() {
        return nodeRoles.loops();
    }

    public Optional<ManagerRole> manager() {
        return nodeRoles.manager();
    }

    /// See {@link ManagerRole#leaderWait}.
    public Duration leaderWait(Duration usual) {
        return manager().map(role -> role.leaderWait(usual)).orElse(usual);
    }

    public Optional<WorkerRole> worker() {
        return nodeRoles.worker();
    }

    public void stopServingBundle() {
        nodeRoles.stopServingBundle();
    }

    /// Whether an operator's certificate was revoked, by the last list that the leader sent.
    ///
    /// @param serial its serial number, in hexadecimal digits
    public boolean isRevoked(String serial) {
        return revokedOperators.contains(serial);
    }

    /// Adds revocations that an admin has sent directly.
    public void revoke(List<String> serials) {
        revokedOperators.add(serials);
    }

    /// Receives the list.
    void revoked(List<String> serials) {
        try {
            revokedOperators.replace(serials);
        } catch (BeltException e) {
            LOG.error(
                    "cannot save the revoked operators, so they are rejected only until the next restart: {}",
                    e.getMessage());
        }
    }

    /// Stops in an orderly way; the next start resumes the membership.
    @Override
    public void close() {
        try (var _ = membership.lockUninterruptibly()) {
            nodeRoles.stop();
        }
    }
}
