package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provider.Machine;
import belt.provider.sshconfig.SshConfig;
import belt.provision.ssh.Logins;
import belt.provision.ssh.Patience;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SudoPasswords;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.hostkey.KnownHosts;
import belt.provision.ssh.key.KeyPassphrases;
import belt.provision.ssh.key.SshIdentity;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// How to log in to a cluster's machines.
public final class ClusterSsh {
    private static final Duration CONNECT = Duration.ofSeconds(10);

    private final Invocation invocation;
    private final ClusterState cluster;

    public ClusterSsh(ClusterContext context) {
        this(context, context.cluster());
    }

    public ClusterSsh(Invocation invocation, ClusterState cluster) {
        this.invocation = invocation;
        this.cluster = cluster;
    }

    /// A client for these machines: the cluster's key, the keys that machines name, the operator's agent. Not in a
    /// session that only plans.
    public SshClient client(Collection<Machine> machines) {
        invocation.access().require("log in to machines");
        return client(
                machines,
                firstContact(machines),
                new AskedPassphrases(invocation.prompt()),
                new OperatorSudoPasswords(invocation));
    }

    /// The same, for operations that only read there.
    public SshClient reader(Collection<Machine> machines) {
        return invocation.access().writes() ? client(machines) : clientForKnown(machines);
    }

    /// As {@link #reader}, but never asks the operator: machines without a pinned host key are not contacted.
    public SshClient clientForKnown(Collection<Machine> machines) {
        return client(
                machines,
                FirstContact.never(),
                KeyPassphrases.none(),
                new OperatorSudoPasswords(invocation).withoutAsking());
    }

    private SshClient client(
            Collection<Machine> machines,
            FirstContact firstContact,
            KeyPassphrases passphrases,
            SudoPasswords sudoPasswords) {
        var identities = new ArrayList<SshIdentity>();
        if (Files.exists(cluster.sshKey())) {
            identities.add(new SshIdentity.KeyFile(cluster.sshKey(), null));
        }
        if (cluster.isPersonal() && !new AdminKeys(cluster).ownOpens(machines)) {
            LentKeys.of(invocation, cluster)
                    .find(LentKeys.SSH_KEY)
                    .ifPresent(key ->
                            identities.add(new SshIdentity.InMemory("the cluster's key", key)));
        }
        machines.stream()
                .filter(machine -> !OwnServers.isOne(machine))
                .map(cluster::sshKeyOf)
                .distinct()
                .filter(file -> !file.equals(cluster.sshKey()))
                .forEach(file -> identities.add(new SshIdentity.KeyFile(file, null)));
        invocation
                .environment()
                .variable("SSH_AUTH_SOCK")
                .map(Path::of)
                .filter(Files::exists)
                .ifPresent(socket -> identities.add(new SshIdentity.Agent(socket)));
        var patience =
                new Patience(
                        invocation.limits().timeout(),
                        invocation.out()::say,
                        invocation.interrupts());
        return new SshClient(
                new SshClient.Settings(identities, knownHosts(), firstContact, CONNECT, patience),
                new RunningLogins(
                        logins(machines, identities),
                        machines.stream().filter(StoppedMachines::isRecorded).toList(),
                        new StoppedMachines(invocation, cluster)),
                passphrases,
                sudoPasswords);
    }

    /// The operator's ssh_config is read only where one of the machines is a server that belt did not make.
    private Logins logins(Collection<Machine> machines, List<SshIdentity> identities) {
        if (machines.stream().noneMatch(OwnServers::isOne)) {
            return Logins.alike(identities);
        }
        SshConfig config = SshConfig.read(SshConfig.Operator.of(invocation.environment().env()));
        return new OwnServers(cluster, machines, identities, config, invocation.out());
    }

    private KnownHosts knownHosts() {
        return new KnownHosts(cluster.knownHosts());
    }

    /// Pins the keys that the provider knows; they replace whatever was at these addresses before.
    public void pin(Collection<Machine> machines) {
        invocation.access().require("pin host keys");
        var given = new LinkedHashMap<SshTarget, List<SshPublicKey>>();
        for (Machine machine : machines) {
            List<SshPublicKey> keys =
                    machine.hostKeys().stream()
                            .map(SshPublicKey::parse)
                            .flatMap(Optional::stream)
                            .toList();
            if (!keys.isEmpty() && !machine.addresses().isEmpty()) {
                given.put(target(machine), keys);
            }
        }
        knownHosts().replace(given);
    }

    /// Moves the pinned keys to the present addresses of machines: a cloud assigns another one with the next start.
    ///
    /// @param before as recorded
    /// @param now the same machines, and maybe others
    public void follow(Collection<Machine> before, Collection<Machine> now) {
        invocation.access().require("pin host keys");
        Map<String, Machine> byId =
                before.stream()
                        .filter(machine -> !machine.addresses().isEmpty())
                        .collect(Collectors.toMap(Machine::id, each -> each, (a, _) -> a));
        var moves = new LinkedHashMap<SshTarget, SshTarget>();
        for (Machine machine : now) {
            Machine was = byId.get(machine.id());
            if (was != null
                    && !machine.addresses().isEmpty()
                    && !machine.addresses().getFirst().equals(was.addresses().getFirst())) {
                moves.put(target(was), target(machine));
            }
        }
        if (!moves.isEmpty()) {
            knownHosts().move(moves);
        }
    }

    /// Makes sure that a machine's host key is pinned, for a program that logs in by itself.
    public void meet(Machine machine) throws InterruptedException {
        if (knownHosts().keysOf(target(machine)).isEmpty()) {
            client(List.of(machine)).connect(target(machine)).close();
        }
    }

    /// Forgets the keys and certificates of machines that are gone.
    public void forget(Collection<Machine> machines) {
        invocation.access().require("forget host keys");
        machines.forEach(machine -> cluster.forgetServerCertificate(machine.name()));
        knownHosts()
                .forget(
                        machines.stream()
                                .filter(machine -> !machine.addresses().isEmpty())
                                .map(ClusterSsh::target)
                                .toList());
    }

    /// @throws BeltException.Unreachable if the machine has no address
    public static SshTarget target(Machine machine) {
        if (machine.addresses().isEmpty()) {
            throw new BeltException.Unreachable(
                            OperateProblem.NOT_READY,
                            "machine " + machine.name() + " has no address")
                    .withRemedy("belt ls");
        }
        return SshTarget.of(
                machine.name(),
                machine.addresses().getFirst(),
                machine.ssh().port(),
                machine.ssh().user());
    }

    /// Pins and reports the first key that a machine shows, as OpenSSH's `StrictHostKeyChecking=accept-new` does,
    /// unless `--strict-host-keys` requires the operator to check it.
    private FirstContact firstContact(Collection<Machine> machines) {
        if (invocation.strictHostKeys()) {
            return new StrictFirstContact(
                    invocation,
                    knownHosts(),
                    machines.stream()
                            .filter(machine -> !machine.addresses().isEmpty())
                            .map(ClusterSsh::target)
                            .toList());
        }
        Set<String> told = ConcurrentHashMap.newKeySet();
        Set<String> own =
                machines.stream()
                        .filter(machine -> machine.provider().equals(Workspace.DEFAULT_DRIVER))
                        .map(Machine::name)
                        .collect(Collectors.toSet());
        return (target, key) -> {
            String what =
                    "first contact with "
                            + target.describe()
                            + ": pinned its host key "
                            + key.type()
                            + " "
                            + key.fingerprint();
            if (own.contains(
                    target.node())) { // belt made it on this host: there is nothing to compare
                invocation.out().detail(what);
            } else if (told.add(what)) { // concurrent connections may report the same key
                invocation.out().warn(what);
            }
            return true;
        };
    }
}
