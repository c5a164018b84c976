package belt.cli.command.compat.dockermachine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.operations.access.AccessWiring;
import belt.operations.access.transfer.CopyPath;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.PlannedChange.Action;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.KnownHosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `belt machine mount`: a folder of a machine on this host, by sshfs.
final class Mount implements Command {
    private final Opt<Boolean> unmount = Opt.flag("-u, --unmount").help("unmount the directory");

    @Override
    public Spec spec() {
        return Verb.spec("mount", "Mount a directory from a machine with SSHFS")
                .arguments("MACHINE:PATH [MOUNTPOINT]")
                .options(unmount)
                .example("belt machine mount node1:/srv/data data", "mount the directory at ./data")
                .example("belt machine mount -u node1:/srv/data data", "unmount the directory")
                .note(
                        "MOUNTPOINT defaults to the same path as on the machine. This command requires sshfs and"
                                + " fusermount on this host.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var fleet = new Fleet(call);
        CopyPath copyPath =
                CopyPath.parse(name -> List.of(fleet.require(name)), call.argument(0)).getFirst();
        Machine machine = copyPath.machine();
        if (machine == null) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS,
                    "'" + call.argument(0) + "' is not in MACHINE:PATH format");
        }
        Path point =
                call.io().path(call.arguments().size() > 1 ? call.argument(1) : copyPath.path());
        return Execution.of(
                        call,
                        PlannedChange.of(
                                call.has(unmount) ? Action.REMOVE : Action.CREATE,
                                "mount",
                                point.toString(),
                                Phrase.value(call.argument(0))))
                .exit(() -> {
                    if (call.has(unmount)) {
                        return exit(
                                HostProgram.require(
                                                call,
                                                "fusermount",
                                                "it is required to unmount directories")
                                        .run(List.of("-u", point.toString())));
                    }
                    Ssh.requireRunning(call, machine, "mount");
                    HostProgram sshfs =
                            HostProgram.require(
                                    call, "sshfs", "it is required to mount directories");
                    if (!Files.isDirectory(point)) {
                        throw new BeltException.InvalidInput(
                                CliProblem.BAD_ARGUMENTS,
                                "mount point " + point + " is not a directory");
                    }
                    new AccessWiring(call.invocation(), fleet.clusterContext().cluster())
                            .ssh()
                            .meet(machine);
                    return exit(
                            sshfs.run(
                                    words(
                                            fleet.clusterContext().cluster(),
                                            machine,
                                            copyPath,
                                            point)));
                });
    }

    /// The host's key must be pinned, since nobody could answer a question of sshfs.
    private static List<String> words(
            ClusterState cluster, Machine machine, CopyPath copyPath, Path point) {
        SshTarget target = CopyPath.target(machine, copyPath.user());
        String user = copyPath.user().isEmpty() ? machine.ssh().user() : copyPath.user();
        // The inventory is mirrored, and an injected option of sshfs can run a program.
        String login = user + "@" + target.host();
        String key = cluster.sshKeyOf(machine).toAbsolutePath().toString();
        if (!login.matches("\\w[\\w.@:-]*") || key.contains(",")) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS,
                    "cannot pass the login '"
                            + login
                            + "' with the key '"
                            + key
                            + "' to sshfs safely");
        }
        var words = new ArrayList<String>();
        words.add(user + "@" + target.host() + ":" + copyPath.path());
        words.add(point.toString());
        for (String option :
                List.of(
                        "port=" + machine.ssh().port(),
                        "StrictHostKeyChecking=yes",
                        KnownHosts.option(cluster.knownHosts()),
                        "IdentityFile=" + key)) {
            words.add("-o");
            words.add(option);
        }
        return words;
    }

    private static int exit(int code) {
        return code == 0 ? Exit.DONE : Exit.FAILED;
    }
}
