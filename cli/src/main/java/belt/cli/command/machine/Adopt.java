package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.core.BeltException;
import belt.operations.access.AccessWiring;
import belt.operations.access.mirror.ManagerLogin;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.access.ssh.AdminKeys;
import belt.operations.data.DataWiring;
import belt.operations.data.backup.BackupFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.Selection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `belt adopt`: rebuilds a cluster's folder from its mirror, or an inventory from what the provider has.
final class Adopt implements Command {
    private static final String TAG = "tag:";
    private static final String BACKUP = "backup:";

    private final Opt<String> driver =
            Opt.text("-d, --driver", "PROVIDER")
                    .help("provider to search if the cluster is not configured locally");
    private final Opt<Map<String, String>> define =
            Opt.pairs("--define", "KEY=VALUE")
                    .help("set a provider option if the cluster is not configured locally");

    private final Opt<String> sshKey =
            Opt.text("--ssh-key", "FILE")
                    .help("private SSH key for the machines; FILE.pub must also exist");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.MACHINES,
                        "adopt",
                        "Recover a cluster directory from a manager, a backup or the provider")
                .target(Spec.Target.NAMED_CLUSTER)
                .arguments("SOURCE")
                .options(driver, define, sshKey)
                .example(
                        "belt adopt root@203.0.113.7", "recover the whole directory from a manager")
                .example("belt adopt backup:prod.backup", "recover it from a cluster backup")
                .example(
                        "belt adopt tag:prod --driver digitalocean",
                        "recover only the machine list, by tag")
                .example("belt adopt tag:prod --plan", "preview the recovery")
                .note(
                        "This command writes only local files and does not modify the machines. Specify a manager"
                                + " as USER@HOST[:PORT] or ssh://HOST; belt connects using your SSH configuration. Keys"
                                + " cannot be recovered from a provider. With tag:NAME, supply the SSH key with --ssh-key or"
                                + " an SSH agent, then run belt machine regenerate-certs to issue new certificates.");
    }

    /// The argument's last part if it is valid as a name, else a placeholder.
    private static String name(String argument) {
        String last = argument.substring(argument.lastIndexOf(':') + 1);
        return last.matches("[A-Za-z0-9][A-Za-z0-9_.-]*") ? last : "NAME";
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Optional<ManagerLogin> manager = ManagerLogin.find(call.argument(0));
        if (manager.isPresent()) {
            return rebuild(
                    call,
                    manager.get()
                            .fetch(
                                    folder -> new AccessWiring(call.invocation(), folder).routes(),
                                    call.invocation().environment(),
                                    call.invocation().limits().timeout(),
                                    call.find(sshKey)
                                            .map(call.io().environment()::path)
                                            .orElse(null)));
        }
        if (call.argument(0).startsWith(BACKUP)) {
            Path file = call.io().environment().path(call.argument(0).substring(BACKUP.length()));
            return rebuild(
                    call,
                    new DataWiring(call.invocation()).passphrase().folderIn(BackupFile.read(file)));
        }
        if (!call.argument(0).startsWith(TAG) || call.argument(0).length() == TAG.length()) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            "invalid source '"
                                    + call.argument(0)
                                    + "': expected tag:NAME, USER@HOST or backup:FILE")
                    .withRemedy("belt adopt " + TAG + name(call.argument(0)));
        }
        String name = call.argument(0).substring(TAG.length());
        return adoptByTag(call.onCluster(name), name);
    }

    private int adoptByTag(Call call, String name) throws InterruptedException {
        Workspace workspace = call.workspace();
        boolean fresh = !workspace.clusters().contains(name);
        if (fresh && call.find(driver).isEmpty()) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            "cluster " + name + " is not configured locally: specify its provider")
                    .withRemedy("belt adopt tag:" + name + " --driver PROVIDER");
        }
        String provider = call.find(driver).map(Providers::recorded).orElse("");
        if (fresh) {
            Providers.require(provider, call.io().environment());
        }
        ClusterContext clusterContext =
                fresh
                        ? ClusterContext.begin(call.invocation(), name, provider, call.get(define))
                        : ClusterContext.of(call.invocation(), workspace.require(name));
        boolean kept = false;
        try {
            kept = adopt(call, clusterContext, provider, call.find(sshKey));
        } finally {
            if (fresh && !kept && call.access().writes()) {
                clusterContext.cluster().remove();
                workspace.removeIfEmpty();
            }
        }
        return Exit.DONE;
    }

    private static int rebuild(Call call, MirroredFolder copy) throws InterruptedException {
        call.onCluster(copy.name())
                .workspace()
                .planned(copy.name()); // refuses a cluster that is here
        return Execution.of(
                        call,
                        PlannedChange.create(
                                "cluster",
                                copy.name(),
                                Phrase.of(
                                        "cluster.adopt",
                                        "{0|machine}, with its keys",
                                        copy.machines().size())))
                .run(() -> {
                    ClusterState cluster = copy.writeOwn(call.workspace(), call.io().clock());
                    new ClusterKeys(cluster, call.io().clock())
                            .ensureClientCertificate(System.getProperty("user.name", "operator"));
                    new AccessWiring(call.invocation(), cluster)
                            .folderRefresh()
                            .run(); // a backup may be old
                    if (cluster.read(AdminKeys.KEYS).isPresent()) {
                        call.out()
                                .warn(
                                        "this is an owner's cluster directory, whose keys cannot be revoked; admins should get"
                                                + " their own directory from belt operator create");
                    }
                    call.out().list(MachineTable.view(cluster), cluster.inventory().machines());
                    call.out()
                            .next(
                                    call.workspace()
                                                    .active()
                                                    .filter(cluster.name()::equals)
                                                    .isPresent()
                                            ? "belt node ls"
                                            : "belt use " + cluster.name());
                });
    }

    /// @return whether records were written
    private static boolean adopt(
            Call call, ClusterContext clusterContext, String driver, Optional<String> keyFile)
            throws InterruptedException {
        String name = clusterContext.cluster().name();
        String from = driver.isEmpty() ? clusterContext.config().driver() : driver;
        return LockedRun.toPlan(call, clusterContext, "adopt")
                .get(() -> {
                    try (MachineProvider provider = clusterContext.providers().open(from)) {
                        List<Machine> seen = provider.list(Selection.cluster());
                        var known = new LinkedHashMap<String, Machine>();
                        clusterContext
                                .cluster()
                                .inventory()
                                .read()
                                .machines()
                                .forEach(m -> known.put(m.name(), m));
                        var fresh = new LinkedHashMap<String, Machine>();
                        for (Machine machine : seen) {
                            choose(call, fresh, known, machine);
                        }
                        if (seen.isEmpty()) {
                            throw new BeltException.NotFound(
                                    OperateProblem.NOTHING_TAGGED,
                                    "no machine at " + from + " is tagged for cluster " + name);
                        }
                        if (!call.access().writes()) {
                            fresh.values().forEach(machine -> call.out().plan(planned(machine)));
                            return false;
                        }
                        // first, so that a key that is refused leaves the records as they were
                        keyFile.ifPresent(file ->
                                new ClusterKeys(clusterContext.cluster(), call.io().clock())
                                        .takeSshKey(call.io().directory().resolve(file)));
                        clusterContext.cluster().inventory().setDamagedAside();
                        ClusterSites.adopt(clusterContext.cluster(), fresh.values());
                        clusterContext.cluster().inventory().put(fresh.values());
                        call.out()
                                .list(
                                        MachineTable.view(clusterContext.cluster()),
                                        List.copyOf(fresh.values()));
                        new MachineHostKeys(clusterContext.cluster()).pin(fresh.values());
                        sayWhatLacks(call, clusterContext.cluster());
                        return true;
                    }
                });
    }

    /// Providers store no keys: tells an operator who lost them the consequences and the remedy.
    private static void sayWhatLacks(Call call, ClusterState cluster) {
        if (!Files.exists(cluster.sshKey())) {
            call.out()
                    .warn(
                            "the cluster's SSH key is missing, so belt uses your SSH agent; to restore a copy of the"
                                    + " key, run belt adopt tag:"
                                    + cluster.name()
                                    + " --ssh-key FILE");
        } else if (!Files.exists(cluster.folder().resolve("pki/ca-key.pem"))) {
            call.out()
                    .warn(
                            "the cluster's certificates are missing; to issue new ones for its nodes over SSH, run"
                                    + " belt machine regenerate-certs");
        }
        call.out().next("belt use " + cluster.name());
    }

    /// One machine a name: the one on record, else the oldest.
    private static void choose(
            Call call, Map<String, Machine> fresh, Map<String, Machine> known, Machine machine) {
        Machine recorded = known.get(machine.name());
        Machine other = fresh.get(machine.name());
        boolean onRecord = recorded != null && recorded.id().equals(machine.id());
        if (other != null) {
            call.out()
                    .warn(
                            "there are two machines named "
                                    + machine.name()
                                    + ": belt gc shows the other");
        }
        if (other == null || onRecord || machine.createdAt().isBefore(other.createdAt())) {
            fresh.put(machine.name(), machine);
        }
    }

    private static PlannedChange planned(Machine machine) {
        return PlannedChange.create(
                "machine",
                machine.name(),
                Phrase.of(
                        "machine.adopt",
                        "{0} {1}  {2}",
                        machine.provider(),
                        machine.size(),
                        machine.id()));
    }
}
