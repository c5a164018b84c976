package belt.operations.membership.rotation;

import belt.client.AccessStatus;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.shell.AuthorizedKeysEdit;
import belt.model.state.AccessPolicy;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.MissedMachines;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provision.ssh.OwnHostKey;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.KeyFiles;
import belt.provision.ssh.key.SshIdentity;
import belt.provision.ssh.key.SshKeyPair;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replaces the cluster's SSH key and the keys of imported machines. Workers add the new key and remove the old ones when the leader tells them
/// to, and logins to a sample prove each step. On other machines, and on all if a proof fails, a first login adds the new key, and a second
/// one, with only the new key, removes the old ones. The old keys stay in the cluster directory as long as a machine may need them.
public final class SshKeyRotation {

    private final ClusterState cluster;
    private final KeyRollout rollout;
    private final ClusterSsh ssh;
    private final ClusterProviders providers;
    private final Reporter out;
    private final StagedKeys staged;

    public SshKeyRotation(
            ClusterState cluster,
            KeyRollout rollout,
            ClusterSsh ssh,
            ClusterProviders providers,
            Reporter out) {
        this.cluster = cluster;
        this.rollout = rollout;
        this.ssh = ssh;
        this.providers = providers;
        this.out = out;
        this.staged = StagedKeys.ssh(cluster);
    }

    /// @throws BeltException.PartlyFailed with the machines that were missed; the next call visits only those
    public void rotate() throws InterruptedException {
        if (staged.isActivated()) {
            staged.activate();
        }
        boolean first = staged.findMissed().isEmpty();
        var run =
                new Run(
                        rollout.stage(staged, this::generate),
                        rollout.remaining(staged),
                        rollout.nodes(),
                        rollout.policy());
        if (first) {
            rollout.skipDeadWorkers(run.nodes);
        }
        run.addThroughLeader();
        Map<String, BeltException> failures =
                rollout.overSsh(run.select(run::isDirect), run::addKey);
        if (first && !failures.isEmpty() && failures.size() == run.machines.size()) {
            throw failures.values().iterator().next();
        }
        failures.forEach(run.missed::add);
        if (first) {
            staged.activate();
            rollout.awaitMirror(staged);
            rollout.restartAutoscaler();
        }
        run.removeOldKeys();
        if (first) {
            removeFromProviders();
        }
        staged.recordMissed(run.missed.names());
        run.missed.requireNone("the old SSH key may still work on");
    }

    /// One pass over the machines.
    private final class Run {
        private final StagedKeys.Pair next;
        private final List<Machine> machines;
        private final Set<String> managers;
        private final MachineNodes nodes;
        private final SshClient client;
        private final List<String> oldKeys;

        /// The workers that change their keys themselves.
        private final Set<String> relayed = new HashSet<>();

        private final List<StagedKeys.Pair> old = staged.retained();
        private final Set<String> missedBefore = staged.everMissed();
        private final MissedMachines missed = new MissedMachines();
        private final Map<String, SshPublicKey> newHostKeys = new ConcurrentHashMap<>();
        private final Map<SshTarget, SshPublicKey> presentedHostKeys = new ConcurrentHashMap<>();

        Run(StagedKeys.Pair next, List<Machine> machines, MachineNodes nodes, AccessPolicy policy) {
            this.next = next;
            this.machines = machines;
            this.nodes = nodes;
            this.managers =
                    nodes.all().stream()
                            .filter(NodeSummary::manager)
                            .map(nodes::nameOf)
                            .collect(Collectors.toSet());
            this.client = ssh.client(machines);
            this.oldKeys =
                    policy.ssh()
                            .rotation()
                            .replacedBy(
                                    newKey(),
                                    old.stream()
                                            .flatMap(pair ->
                                                    SshPublicKey.parse(pair.publicText()).stream())
                                            .map(SshPublicKey::base64)
                                            .toList());
        }

        boolean isDirect(String name) {
            return !relayed.contains(name);
        }

        /// Finds the workers that need no login: they confirm the new key, and a sample of them accepts it.
        void addThroughLeader() throws InterruptedException {
            if (machines.stream().noneMatch(this::mayFollowLeader)) {
                return;
            }
            // Waits for the other nodes too, so that their edits do not meet those over SSH.
            Map<String, AccessStatus> answers =
                    rollout.awaitApplied(
                            nodesOf(machines),
                            rollout.publish(
                                    policy -> policy.addingSshKey(oldKeys, newKey(), mark())));
            List<Machine> confirmed =
                    machines.stream()
                            .filter(machine ->
                                    hasNewKey(answers.get(machine.name()))
                                            && mayFollowLeader(machine))
                            .toList();
            if (proves(confirmed, (_, _) -> {})) {
                confirmed.forEach(machine -> relayed.add(machine.name()));
            }
        }

        /// Nothing is known about the SSH server and the jump hosts of a machine that belt did not create. A sample cannot clear a machine
        /// that has already failed, or replace a pinned host key.
        private boolean mayFollowLeader(Machine machine) {
            return !managers.contains(machine.name())
                    && !Nodes.isExternal(machine)
                    && !machine.labels().containsKey(MachineLabels.IMPORTED)
                    && findImportedKey(machine.name()).isEmpty()
                    && !machine.addresses().isEmpty()
                    && nodes.findOfMachine(machine.name()).filter(NodeSummary::ready).isPresent()
                    && !missedBefore.contains(machine.name())
                    && !client.knownHosts().hasFirstBootKey(ClusterSsh.target(machine))
                    && !hasTwoPins(ClusterSsh.target(machine));
        }

        /// An interrupted run leaves the old host key pinned beside the new one.
        private boolean hasTwoPins(SshTarget target) {
            List<SshPublicKey> pinned = client.knownHosts().keysOf(target);
            return pinned.stream().map(SshPublicKey::type).distinct().count() < pinned.size();
        }

        private Map<String, NodeSummary> nodesOf(List<Machine> some) {
            var found = new HashMap<String, NodeSummary>();
            some.forEach(machine ->
                    nodes.findOfMachine(machine.name())
                            .filter(NodeSummary::ready)
                            .ifPresent(node -> found.put(machine.name(), node)));
            return found;
        }

        private boolean hasNewKey(@Nullable AccessStatus status) {
            return status != null && status.sshKey().equals(newKey());
        }

        /// Whether a sample of these workers accepts a login with only the new key, and passes a further check.
        private boolean proves(List<Machine> workers, KeyRollout.Work check)
                throws InterruptedException {
            Map<String, BeltException> failures =
                    rollout.overSsh(withNewKey(), WorkerSample.of(workers), check);
            failures.values().stream()
                    .findFirst()
                    .ifPresent(problem ->
                            out.warn(
                                    "logging in to every worker, because a sample failed: "
                                            + problem.getMessage()));
            return failures.isEmpty();
        }

        private SshClient withNewKey() {
            return ssh.probe(
                    machines,
                    _ -> List.of(new SshIdentity.InMemory("the new key", next.privateText())));
        }

        /// A manager's host key is on copies of its disk, and a first-boot key is derived from the old SSH key.
        void addKey(Machine machine, SshSession session) throws InterruptedException {
            edit(AuthorizedKeysEdit.ADD, machine, session);
            String hostKey =
                    session.run(RemoteCommand.of(List.of("cat", OwnHostKey.FILE)).root()).stdout();
            if (managers.contains(machine.name()) || OwnHostKey.isDue(Optional.of(hostKey))) {
                newHostKeys.put(machine.name(), OwnHostKey.install(session, client));
            } else {
                // An interrupted run leaves the old key pinned beside the new one.
                List<SshPublicKey> pinned = client.knownHosts().keysOf(session.target());
                SshPublicKey.parse(hostKey)
                        .filter(own ->
                                pinned.contains(own)
                                        && pinned.stream()
                                                        .filter(each ->
                                                                each.type().equals(own.type()))
                                                        .count()
                                                > 1)
                        .ifPresent(own -> newHostKeys.put(machine.name(), own));
            }
        }

        void removeOldKeys() throws InterruptedException {
            SshClient withOld = ssh.probe(machines, name -> oldIdentities(old, name));
            // Nodes replace the key without testing a login, which is unsafe if a server rejects
            // it.
            if (removeOverSsh(select(name -> isDirect(name) && !missed.contains(name)), withOld)) {
                removeThroughLeader(withOld);
            }
            var _ = removeOverSsh(select(relayed::contains), withOld);
        }

        /// Leaves in {@link #relayed} the workers that still need a login.
        private void removeThroughLeader(SshClient withOld) throws InterruptedException {
            long revision = rollout.publish(policy -> policy.replacingSshKeys(oldKeys, newKey()));
            if (relayed.isEmpty()) {
                return;
            }
            Map<String, AccessStatus> answers =
                    rollout.awaitApplied(nodesOf(select(relayed::contains)), revision);
            answers.values().removeIf(status -> !hasNewKey(status) || status.oldSshKeys());
            if (proves(
                    select(answers::containsKey),
                    (machine, _) -> requireRefused(withOld, machine))) {
                relayed.removeAll(answers.keySet());
            }
        }

        /// @return false if a machine depends on the old key
        private boolean removeOverSsh(List<Machine> some, SshClient withOld)
                throws InterruptedException {
            if (some.isEmpty()) {
                return true;
            }
            SshClient withNew = withNewKey();
            var refusing = new TreeSet<String>();
            rollout.overSsh(
                            withNew,
                            some,
                            (machine, session) -> finish(machine, session, withNew, withOld))
                    .forEach((name, problem) -> {
                        if (problem.code() == SshProblem.AUTH_REFUSED) {
                            refusing.add(name);
                        } else {
                            missed.add(name, problem);
                        }
                    });
            Map<String, BeltException> dependOnOld =
                    rollout.overSsh(
                            select(refusing::contains),
                            (machine, session) -> {
                                requireJumpHosts(withNew, machine, next);
                                if (accepts(withOld, machine)) {
                                    throw RotationChecks.blocked(
                                            machine.name()
                                                    + " accepts the old SSH key from a place that belt does not edit; add this key there: "
                                                    + next.publicText().strip());
                                }
                                finish(machine, session, client, withOld);
                            });
            dependOnOld.forEach(missed::add);
            client.knownHosts().succeed(presentedHostKeys);
            refusing.removeAll(dependOnOld.keySet());
            if (!refusing.isEmpty()) {
                out.warn(
                        "your own SSH key, which belt does not rotate, is used for "
                                + Risks.named(List.copyOf(refusing)));
            }
            return dependOnOld.isEmpty();
        }

        private void finish(Machine machine, SshSession session, SshClient login, SshClient withOld)
                throws InterruptedException {
            edit(AuthorizedKeysEdit.REMOVE, machine, session);
            SshPublicKey hostKey = newHostKeys.get(machine.name());
            if (hostKey != null) {
                if (!OwnHostKey.await(session, login, hostKey, Duration.ZERO)) {
                    throw RotationChecks.blocked(
                            machine.name()
                                    + " still presents its old host key; check the SSH server's HostKey setting and restart it");
                }
                presentedHostKeys.put(session.target(), hostKey);
            }
            requireRefused(withOld, machine);
            findImportedKey(machine.name())
                    .ifPresent(
                            file -> cluster.delete(cluster.folder().relativize(file).toString()));
            if (managers.contains(machine.name())) {
                OwnHostKey.replaceOtherTypes(session);
            }
        }

        private void edit(AuthorizedKeysEdit edit, Machine machine, SshSession session)
                throws InterruptedException {
            var keys = new ArrayList<>(oldKeys);
            findImportedKey(machine.name())
                    .flatMap(KeyFiles::publicPart)
                    .ifPresent(key -> keys.add(key.base64()));
            session.require(
                    "edit authorized_keys",
                    RemoteCommand.of(edit.script(keys, newKey(), mark())).root());
        }

        private String mark() {
            return "belt-rotated:" + cluster.name() + ":";
        }

        private String newKey() {
            SshPublicKey key = SshPublicKey.parse(next.publicText()).orElseThrow();
            return key.type() + " " + key.base64();
        }

        List<Machine> select(Predicate<String> names) {
            return machines.stream().filter(machine -> names.test(machine.name())).toList();
        }
    }

    private StagedKeys.Pair generate() {
        SshKeyPair pair = SshKeyPair.generate("belt-" + cluster.name());
        return new StagedKeys.Pair(pair.publicLine() + "\n", pair.privateKey());
    }

    private Optional<Path> findImportedKey(String machine) {
        return Optional.of(cluster.imported(machine).resolve("id_rsa")).filter(Files::exists);
    }

    private List<SshIdentity> oldIdentities(List<StagedKeys.Pair> old, String machine) {
        return Stream.concat(
                        old.stream()
                                .map(pair ->
                                        new SshIdentity.InMemory(
                                                "the old key", pair.privateText())),
                        findImportedKey(machine).map(SshIdentity::keyFile).stream())
                .toList();
    }

    /// A jump host can depend on the old key even if the machine behind it does not.
    private static void requireJumpHosts(SshClient withNew, Machine machine, StagedKeys.Pair next)
            throws InterruptedException {
        try {
            withNew.checkJumpHosts(ClusterSsh.target(machine));
        } catch (BeltException e) {
            if (e.code() != SshProblem.AUTH_REFUSED) {
                throw e;
            }
            throw RotationChecks.blocked(
                    e.getMessage() + "; add this key there: " + next.publicText().strip());
        }
    }

    private static void requireRefused(SshClient withOld, Machine machine)
            throws InterruptedException {
        if (accepts(withOld, machine)) {
            throw RotationChecks.blocked(
                    machine.name()
                            + " still accepts the old SSH key; remove it from the SSH server's AuthorizedKeysFile or AuthorizedKeysCommand");
        }
    }

    private static boolean accepts(SshClient client, Machine machine) throws InterruptedException {
        try {
            client.connect(ClusterSsh.target(machine)).close();
            return true;
        } catch (BeltException e) {
            if (e.code() != SshProblem.AUTH_REFUSED) {
                throw e;
            }
            return false;
        }
    }

    /// A leftover key opens no machine, so a provider's failure does not delay the remaining keys.
    private void removeFromProviders() throws InterruptedException {
        for (String name : providers.used()) {
            try (MachineProvider provider = providers.open(name)) {
                for (StagedKeys.Pair old : staged.previous()) {
                    provider.removeSshKey(old.publicText());
                }
            } catch (BeltException e) {
                out.warn(
                        "the unused old SSH key was not deleted at "
                                + name
                                + ": "
                                + e.getMessage());
            }
        }
    }
}
