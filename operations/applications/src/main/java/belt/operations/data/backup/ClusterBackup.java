package belt.operations.data.backup;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.OperatorSummary;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.Words;
import belt.model.NodeOperations;
import belt.model.NodeSettings;
import belt.model.group.GroupLabels;
import belt.operations.access.api.Apis;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.machines.firewall.ManagerRules;
import belt.operations.workspace.cluster.RetiredKeys;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Writes backups of a running cluster, and lets a machine continue from one.
public final class ClusterBackup {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    /// Keeps a revocation in force whenever its certificate expires.
    private static final Duration UNKNOWN_VALIDITY = Duration.ofDays(100 * 365);

    private final ClusterState cluster;
    private final Apis apis;
    private final BackupPassphrase passphrases;
    private final Supplier<MirroredFolder> folder;
    private final ManagerRules managerRules;
    private final Environment environment;
    private final Reporter out;

    public ClusterBackup(
            ClusterState cluster,
            Apis apis,
            BackupPassphrase passphrases,
            Supplier<MirroredFolder> folder,
            ManagerRules managerRules,
            Environment environment,
            Reporter out) {
        this.cluster = cluster;
        this.apis = apis;
        this.passphrases = passphrases;
        this.folder = folder;
        this.managerRules = managerRules;
        this.environment = environment;
        this.out = out;
    }

    /// The file for a backup made now that was given no name: `demo-20261222-160000.backup`.
    public Path usualFile() {
        Instant now = environment.clock().instant();
        return environment.path(cluster.name() + "-" + TIME.format(now) + ".backup");
    }

    /// Writes the cluster's whole state to a new file.
    public BackupFile.Summary save(Path file) throws InterruptedException {
        BackupFile.requireNew(file);
        Secret passphrase = passphrases.choose();
        ClusterClient client = apis.manager().client();
        Instant now = environment.clock().instant();
        var summary =
                new BackupFile.Summary(
                        cluster.name(),
                        now.truncatedTo(ChronoUnit.SECONDS),
                        client.nodes().list().size(),
                        client.services().list().size());
        BackupFile.write(file, summary, client.cluster().backup(), folder.get().pack(), passphrase);
        return summary;
    }

    /// Opens a backup for a plan, which asks for no passphrase.
    ///
    /// @return whether the passphrase is known, and with it that the backup is whole
    /// @throws BeltException if it is the wrong one, or the backup is damaged
    public boolean checkOpens(BackupFile backup) throws InterruptedException {
        Optional<Secret> passphrase = passphrases.known(backup);
        passphrase.ifPresent(backup::state);
        return passphrase.isPresent();
    }

    /// Lets a machine that is in no cluster continue one as its only manager.
    ///
    /// @param trial whether to suspend its jobs and its autoscaler; a backup from another folder is always restored that way
    /// @return the node's id
    public String restore(BackupFile backup, Machine machine, boolean trial, Risks risks)
            throws InterruptedException {

        ClusterClient client = apis.of(machine);
        Secret passphrase = passphrases.of(backup);
        byte[] state = backup.state(passphrase);
        Optional<MirroredFolder> saved = backup.folder(passphrase).map(MirroredFolder::unpack);
        boolean ownFolder = saved.map(copy -> copy.hasCaOf(cluster)).orElse(true);
        boolean outdated =
                ownFolder && saved.filter(copy -> copy.predatesRotation(cluster)).isPresent();
        if (outdated) {
            risks.acceptByName(
                    "the backup predates a key rotation, so the old node CA, join tokens and list of operators come back",
                    Risk.EXPOSE);
        }
        managerRules.addFirst(machine);
        String id = client.cluster().restore(state, trial || !ownFolder);
        apis.recordNodes(Map.of(machine, id));
        if (ownFolder) {
            repeatRevocations(client, saved);
        }
        takeOverRecords(client, id);
        if (outdated) {
            out.warn(
                    "retired keys are valid again; check the operators, then run: belt cluster rotate-keys");
        }
        client.cluster()
                .findTrial()
                .ifPresentOrElse(
                        found -> out.warn(found.warning()),
                        () -> out.say("jobs and volume backups continue on their schedules"));
        if (client.services().find(GroupLabels.SERVICE).isPresent()) {
            out.warn("the autoscaler cannot run until belt up installs it on " + machine.name());
        }
        if (client.cluster().inspect().spec().autoLockManagers()) {
            out.warn(
                    "autolock is enabled: save the unlock key before "
                            + machine.name()
                            + " restarts, with belt docker swarm unlock-key");
        }
        return id;
    }

    /// The cluster directory lists the certificates that were revoked after the backup. The backup does not know those that were also
    /// created after it, so they get a record without their operator's name.
    private void repeatRevocations(ClusterClient client, Optional<MirroredFolder> saved) {
        Set<String> later = serials(cluster.read(RetiredKeys.REVOKED_OPERATORS));
        later.removeAll(
                serials(saved.flatMap(copy -> copy.findFile(RetiredKeys.REVOKED_OPERATORS))));
        Instant now = environment.clock().instant();
        for (String serial : later) {
            client.operators()
                    .add(
                            new OperatorSummary(
                                    serial,
                                    "revoked-after-backup",
                                    "read",
                                    now,
                                    now.plus(UNKNOWN_VALIDITY),
                                    null,
                                    "",
                                    "",
                                    null));
            client.operators().revoke(serial);
        }
        if (!later.isEmpty()) {
            out.say("revoked " + Words.count(later.size(), "operator certificate") + " again");
        }
    }

    private static Set<String> serials(Optional<String> list) {
        return list.orElse("")
                .lines()
                .filter(line -> !line.isBlank())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// A backup may have a node of the same name as the one that continues it, which gets that one's labels.
    private static void takeOverRecords(ClusterClient changes, String id)
            throws InterruptedException {
        List<NodeSummary> nodes = changes.nodes().list();
        Set<String> own =
                nodes.stream()
                        .filter(node -> node.id().equals(id))
                        .map(NodeSummary::hostname)
                        .collect(Collectors.toSet());
        for (NodeSummary former : nodes) {
            if (own.contains(former.hostname()) && !former.id().equals(id) && !former.ready()) {
                // Omits the state of the former machine.
                NodeSettings place =
                        former.spec()
                                .withoutLabel(GroupLabels.PROGRAM)
                                .changeOperations(NodeOperations::inherited)
                                .settings();
                changes.nodes().change(id, spec -> spec.withSettings(place));
                changes.nodes().remove(former.id(), true);
            }
        }
    }
}
