package belt.operations.membership.rotation;

import belt.core.BeltException;
import belt.core.shell.ShellScript;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.ClusterProviders;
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
import belt.provision.ssh.key.KeyFiles;
import belt.provision.ssh.key.SshIdentity;
import belt.provision.ssh.key.SshKeyPair;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Replaces the cluster's SSH key and the keys of imported machines. No old key is removed until a login with the new key has
/// succeeded on every machine that accepts an old one.
public final class SshKeyRotation {
    private static final ShellScript EDIT =
            ShellScript.load(SshKeyRotation.class, "edit-authorized-keys.sh");
    private static final ShellScript ALL_ACCOUNTS =
            ShellScript.load(SshKeyRotation.class, "for-each-account.sh");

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

    public void rotate() throws InterruptedException {
        if (staged.isActivated()) {
            staged.activate();
        }
        StagedKeys.Pair next = rollout.stage(staged, this::generate);
        List<Machine> machines = cluster.inventory().machines();
        SshClient withNew =
                ssh.probe(
                        machines,
                        _ -> List.of(new SshIdentity.InMemory("the new key", next.privateText())));
        SshClient withOld = ssh.probe(machines, this::oldIdentities);
        Set<String> ownKey = ConcurrentHashMap.newKeySet();
        rollout.onAll(
                machines,
                "did not receive the new SSH key",
                (machine, session) -> edit(session, "add", machine, next));
        // A separate round, because one machine can be the jump host of another.
        rollout.onAll(
                machines,
                "do not accept the new SSH key",
                (machine, _) -> {
                    if (!accepts(withNew, machine)) {
                        requireJumpHosts(withNew, machine, next);
                        if (accepts(withOld, machine)) {
                            throw RotationChecks.blocked(
                                    machine.name()
                                            + " accepts the old SSH key from a place that belt does not edit; add this key there: "
                                            + next.publicText().strip());
                        }
                        ownKey.add(machine.name());
                    }
                });
        staged.activate();
        rollout.awaitMirror(staged);
        rollout.restartAutoscaler();
        removeOldKeys(machines, next, ownKey);
        removeFromProviders();
    }

    /// @param ownKey the machines that accept neither the old nor the new key
    private void removeOldKeys(List<Machine> machines, StagedKeys.Pair next, Set<String> ownKey)
            throws InterruptedException {
        SshClient withOld = ssh.probe(machines, this::oldIdentities);
        SshClient client = ssh.client(machines);
        rollout.onAll(
                machines,
                "still accept the old SSH key",
                (machine, session) -> {
                    replaceDerivedHostKey(machine, session, client);
                    edit(session, "remove", machine, next);
                    if (!ownKey.contains(machine.name()) && accepts(withOld, machine)) {
                        throw RotationChecks.blocked(
                                        machine.name() + " still accepts the old SSH key")
                                .withDetail(
                                        "remove it from the SSH server's AuthorizedKeysFile or AuthorizedKeysCommand");
                    }
                    findImportedKey(machine.name())
                            .ifPresent(file ->
                                    cluster.delete(cluster.folder().relativize(file).toString()));
                });
        if (!ownKey.isEmpty()) {
            out.warn(
                    "your own SSH key, which belt does not rotate, is used for "
                            + Risks.named(ownKey.stream().sorted().toList()));
        }
    }

    private StagedKeys.Pair generate() {
        SshKeyPair pair = SshKeyPair.generate("belt-" + cluster.name());
        return new StagedKeys.Pair(pair.publicLine() + "\n", pair.privateKey());
    }

    private Optional<Path> findImportedKey(String machine) {
        return Optional.of(cluster.imported(machine).resolve("id_rsa")).filter(Files::exists);
    }

    private List<SshIdentity> oldIdentities(String machine) {
        return Stream.concat(
                        staged.previous().stream()
                                .map(pair ->
                                        new SshIdentity.InMemory(
                                                "the old key", pair.privateText())),
                        findImportedKey(machine).map(SshIdentity::keyFile).stream())
                .toList();
    }

    private void edit(SshSession session, String mode, Machine machine, StagedKeys.Pair next)
            throws InterruptedException {
        String old =
                Stream.concat(
                                staged.previous().stream()
                                        .flatMap(pair ->
                                                SshPublicKey.parse(pair.publicText()).stream()),
                                findImportedKey(machine.name())
                                        .flatMap(KeyFiles::publicPart)
                                        .stream())
                        .map(SshPublicKey::base64)
                        .collect(Collectors.joining(" "));
        SshPublicKey key = SshPublicKey.parse(next.publicText()).orElseThrow();
        ShellScript edit =
                EDIT.with("mode", mode)
                        .with("old", old)
                        .with("new", key.type() + " " + key.base64())
                        .with("mark", "belt-rotated:" + cluster.name() + ":");
        session.require(
                "edit authorized_keys",
                RemoteCommand.of(ALL_ACCOUNTS.with("edit", edit.text()).text()).root());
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

    /// The host key of a machine's first boot is derived from the old SSH key.
    private void replaceDerivedHostKey(Machine machine, SshSession session, SshClient client)
            throws InterruptedException {
        if (OwnHostKey.isDue(
                Optional.of(
                        session.run(RemoteCommand.of(List.of("cat", OwnHostKey.FILE)).root())
                                .stdout()))) {
            OwnHostKey.make(session, client)
                    .ifPresent(why -> out.warn(machine.name() + ": " + why));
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
