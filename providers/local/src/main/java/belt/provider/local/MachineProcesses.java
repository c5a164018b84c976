package belt.provider.local;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.shell.ShellScript;
import belt.linux.CgroupLayout;
import belt.linux.Command;
import belt.linux.ControlGroup;
import belt.linux.NetNamespace;
import belt.linux.ProcessId;
import belt.linux.ProcessNamespaces;
import belt.linux.ProcessStat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A machine in the kernel: the processes of one control group. No pid is ever stored; the group's name derives from
/// the machine's id, and its first process is the one with pid 1 in its own pid namespace.
///
/// @param record the machine's record
/// @param disk its disks
/// @param cgroups the layout of the host's control groups
record MachineProcesses(MachineRecord record, MachineDisk disk, CgroupLayout cgroups) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration KILLED = Duration.ofSeconds(20);
    private static final Duration ORDERLY = Duration.ofSeconds(20);
    private static final Duration MAX_GRACE_PERIOD = Duration.ofMinutes(5);

    /// How long the systemd unit of beltd waits for containers at shutdown.
    private static final Duration UNIT_STOP = Duration.ofSeconds(45);

    private static final int SIGTERM = 15;

    /// systemd powers off on SIGRTMIN+4.
    private static final int POWER_OFF = 38;

    /// The parent of all local machines' groups.
    static final String PARENT = "belt-local/";

    static ControlGroup group(CgroupLayout cgroups, String id) {
        return cgroups.group(PARENT + id);
    }

    private ControlGroup group() {
        return group(cgroups, record.id());
    }

    /// The machine's first process; empty if it is not running.
    Optional<ProcessId> init() {
        return group().processes().stream()
                .filter(pid -> ProcessNamespaces.of(pid).isInit())
                .findFirst()
                .flatMap(ProcessId::find);
    }

    /// Whether its first process has got past belt's scripts, so that it has its mounts and its network.
    boolean hasBooted() {
        return init().flatMap(first -> ProcessStat.find(first.pid()))
                .filter(stat -> List.of("tini", "systemd").contains(stat.name()))
                .isPresent();
    }

    /// Starts it, after removing the remains of an earlier start.
    void start(Fabric fabric, Bases bases, Outbound outbound) throws InterruptedException {
        removeFromKernel(record.id(), cgroups, Optional.of(fabric));
        String gateway = outbound.prepare(record, disk, fabric);
        run(
                launch(bases.root(record.base()))
                        .withEnvironment("BELT_GIVEN_NETWORK", "")
                        .withEnvironment("BELT_FABRIC", fabric.namespace().file().toString())
                        .withEnvironment("BELT_BRIDGE", Fabric.BRIDGE)
                        .withEnvironment("BELT_PORT", Fabric.port(record.id()))
                        .withEnvironment("BELT_MAC", Fabric.mac(record.address()))
                        .withEnvironment("BELT_ADDRESS", record.address())
                        .withEnvironment("BELT_PREFIX", Integer.toString(fabric.range().prefix()))
                        .withEnvironment("BELT_GATEWAY", gateway));
    }

    /// Starts it in a network namespace that has its links already.
    void start(NetNamespace network, Path base) throws InterruptedException {
        removeFromKernel(record.id(), cgroups, Optional.empty());
        run(launch(base).withEnvironment("BELT_GIVEN_NETWORK", network.file().toString()));
    }

    private void run(Command launch) throws InterruptedException {
        group().create(record.limits());
        placeScripts();
        if (!launch.run().succeeded()) {
            throw new BeltException.OperationFailed(
                            LocalProblem.MACHINE_DIED, record.name() + ": it cannot be started")
                    .withDetail(disk.log() + " ends with: " + lastLine());
        }
    }

    private Command launch(Path base) {
        String groups =
                group().folders().stream().map(Path::toString).collect(Collectors.joining("\n"));
        // Exits once the first process was forked. It has its own session without a terminal, so
        // that Ctrl-C at the operator's terminal and the end of belt do not affect it.
        return Command.of("setsid", "sh", "./launch.sh")
                .in(disk.folder())
                .withEnvironment("BELT_GROUPS", groups)
                .withEnvironment("BELT_CGROUP_MOUNTS", cgroupMounts(cgroups))
                .withEnvironment("BELT_NAME", record.name())
                .withEnvironment("BELT_BASE", base.toString())
                .withEnvironment("BELT_INIT", record.init().name());
    }

    /// Applies the limits of its record to a running machine.
    void limit() {
        if (group().exists()) {
            group().create(record.limits());
        }
    }

    /// Shuts it down cleanly: its processes get SIGTERM and time to exit; the first one goes last.
    void stop(Optional<Fabric> fabric) throws InterruptedException {
        Optional<ProcessId> init = init();
        if (init.isPresent()) {
            if (record.init() == MachineRecord.Init.TINI && hasBooted()) {
                stopContainers(init.get());
            }
            Deadline deadline = Deadline.in(ORDERLY);
            if (record.init() == MachineRecord.Init.SYSTEMD) {
                init.get().signal(POWER_OFF);
                Deadline.in(ORDERLY.plus(UNIT_STOP))
                        .await(POLL_INTERVAL, () -> !init.get().alive());
            } else {
                List<ProcessId> others = ownProcesses(init.get());
                others.forEach(process -> process.signal(SIGTERM));
                deadline.await(POLL_INTERVAL, () -> others.stream().noneMatch(ProcessId::alive));
                init.get().signal(SIGTERM);
                deadline.await(POLL_INTERVAL, () -> !init.get().alive());
            }
        }
        removeFromKernel(record.id(), cgroups, fabric);
    }

    /// The shutdown continues if the engine does not respond or the containers do not stop in time.
    private static void stopContainers(ProcessId init) throws InterruptedException {
        Command.of(
                        "nsenter",
                        "--all",
                        "--target=" + init.pid(),
                        "/usr/bin/env",
                        "-i",
                        "PATH=/usr/local/bin:/usr/sbin:/usr/bin",
                        "timeout",
                        Long.toString(MAX_GRACE_PERIOD.toSeconds()),
                        "sh",
                        "-c",
                        ShellScript.load(MachineProcesses.class, "stop-containers.sh").text())
                .within(MAX_GRACE_PERIOD.plus(ORDERLY))
                .run();
    }

    /// Kills it without a shutdown.
    void kill(Optional<Fabric> fabric) throws InterruptedException {
        removeFromKernel(record.id(), cgroups, fabric);
    }

    /// Kills a machine, and removes its kernel objects. Does nothing if there are none.
    static void removeFromKernel(String id, CgroupLayout cgroups, Optional<Fabric> fabric)
            throws InterruptedException {
        ControlGroup group = group(cgroups, id);
        group.kill(KILLED);
        if (fabric.isPresent()) {
            fabric.get().unplug(id);
        }
        group.remove(KILLED);
    }

    /// Waits until its sshd answers.
    void awaitSsh(SshWait wait) throws InterruptedException {
        boolean answered = wait.await(record, this::hasDied);
        if (!answered && hasDied()) {
            throw new BeltException.OperationFailed(
                            LocalProblem.MACHINE_DIED,
                            record.name() + ": its init process exited during startup")
                    .withDetail(disk.log() + " ends with: " + lastLine());
        }
        if (!answered) {
            throw new BeltException.Unreachable(
                            LocalProblem.NO_SSH,
                            record.name()
                                    + ": sshd is not responding on "
                                    + record.address()
                                    + " after "
                                    + wait.timeout().toSeconds()
                                    + " s")
                    .withDetail(disk.log() + " ends with: " + lastLine());
        }
    }

    /// Check twice: systemd moves itself into a child group, and a single scan of all groups may miss it.
    private boolean hasDied() {
        return Stream.generate(group()::processes).limit(2).allMatch(each -> each.isEmpty());
    }

    /// The processes in the machine's own pid namespace, not in a container's.
    /// Without sshd's listener, at whose end tini exits too, which kills everything at once.
    private List<ProcessId> ownProcesses(ProcessId init) {
        return group().processes().stream()
                .filter(pid -> pid != init.pid() && ProcessNamespaces.of(pid).depth() == 1)
                .filter(pid -> !isListener(pid, init))
                .flatMap(pid -> ProcessId.find(pid).stream())
                .toList();
    }

    private static boolean isListener(long pid, ProcessId init) {
        return ProcessStat.find(pid)
                .filter(stat -> stat.parent() == init.pid() && stat.name().equals("sshd"))
                .isPresent();
    }

    private void placeScripts() {
        for (String script : new String[] {"launch.sh", "network.sh", "machine.sh"}) {
            try {
                Path file = disk.folder().resolve(script);
                Files.deleteIfExists(file); // a running shell may still be reading it
                Files.writeString(file, ShellScript.load(MachineProcesses.class, script).text());
            } catch (IOException e) {
                throw new BeltException.OperationFailed(
                        LocalProblem.FILE_SYSTEM,
                        record.name() + ": " + script + " cannot be written",
                        e);
            }
        }
    }

    /// The mounts by machine.sh at `/sys/fs/cgroup`: `v2`, or one line `folder options` per version 1 hierarchy.
    private static String cgroupMounts(CgroupLayout layout) {
        if (layout.unifiedOnly()) {
            return "v2";
        }
        return layout.hierarchies().stream()
                .filter(hierarchy -> !hierarchy.unified())
                .map(hierarchy -> hierarchy.root().getFileName() + " " + hierarchy.options())
                .collect(Collectors.joining("\n"));
    }

    private String lastLine() {
        try {
            String text = Files.readString(disk.log(), StandardCharsets.ISO_8859_1).strip();
            return text.substring(text.lastIndexOf('\n') + 1);
        } catch (IOException e) {
            return "nothing";
        }
    }
}
