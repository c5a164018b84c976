package belt.farm;

import belt.core.Secret;
import belt.simulator.NodeTls;
import belt.simulator.PreparedNodes;
import belt.transport.EventLoops;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// The machines of `dev/bench/farm`, each with an address of 127.0.0.0/8. One of a hundred fails, but at least ten, in ten ways, until the
/// line `heal` comes. The first one never fails, and runs a real beltd.
///
/// Arguments: directory, SSH port, API port, number of machines besides the first.
final class SshFarm implements FarmSshd.Machines {
    /// What goes wrong, in turn.
    enum Fault {
        REFUSES_CONNECTIONS,
        SAYS_NOTHING,
        REFUSES_THE_KEY,
        HAS_NO_SUDO,
        HAS_A_FULL_DISK,
        HAS_A_READ_ONLY_ETC,
        IS_UNKNOWN,
        HAS_ANOTHER_PROCESSOR,
        LACKS_PACKAGES,
        BREAKS_OFF
    }

    private final Path directory;
    private final int apiPort;
    private final PreparedNodes managers;
    private final EventLoops loops = EventLoops.start(EventLoops.DEFAULT_THREADS);
    private final MachineShell shell =
            new MachineShell(new BundleScripts(new BundleContents(List.of())));
    private final Map<String, SimulatedMachine> machines = new ConcurrentHashMap<>();
    private final Map<String, Fault> faults = new ConcurrentHashMap<>();
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    private SshFarm(Path directory, int apiPort) {
        this.directory = directory;
        this.apiPort = apiPort;
        this.managers =
                new PreparedNodes(
                        directory, Path.of(System.getProperty("belt.beltd", "missing")), apiPort);
    }

    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        var farm = new SshFarm(Path.of(args[0]), Integer.parseInt(args[2]));
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().unstarted(farm.managers::endManagers));
        farm.create(Integer.parseInt(args[3]));
        farm.serve(Integer.parseInt(args[1]));
        System.exit(0); // the library's threads continue
    }

    private void create(int count) throws Exception {
        int every = Math.clamp(count / 10, 1, 100);
        KeyPair hostKey = FarmSshd.generateKey();
        for (int i = 0; i <= count; i++) {
            String address = "127.1." + i / 250 + "." + (i % 250 + 1);
            machines.put(
                    address,
                    new SimulatedMachine(
                            directory.resolve(address),
                            address,
                            address,
                            hostKey,
                            i == 0 ? this::startManager : this::startWorker));
            if (i > 0 && i % every == every / 2) {
                faults.put(address, Fault.values()[i / every % 10]);
            }
        }
    }

    private void serve(int port) throws IOException {
        var open = new ArrayList<String>();
        var closed = new ArrayList<String>();
        var silent = new ArrayList<ServerSocket>();
        for (String address : machines.keySet()) {
            Fault fault = faults.get(address);
            (fault == Fault.REFUSES_CONNECTIONS || fault == Fault.SAYS_NOTHING ? closed : open)
                    .add(address);
            if (fault == Fault.SAYS_NOTHING) {
                silent.add(new ServerSocket(port, 50, InetAddress.ofLiteral(address)));
            }
        }
        FarmSshd.start(open, port, this);
        System.out.println("ready");
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.equals("heal") && !faults.isEmpty()) {
                faults.clear();
                for (ServerSocket each : silent) {
                    each.close();
                }
                if (!closed.isEmpty()) {
                    FarmSshd.start(closed, port, this);
                }
            }
            System.out.println(new TreeMap<>(counts));
        }
    }

    private Optional<Runnable> startManager(SimulatedMachine machine) throws Exception {
        UnaryOperator<String> tls = name -> machine.disk.read("/etc/belt/tls/" + name + ".pem");
        managers.startManager(
                machine.name,
                machine.address,
                new NodeTls(
                        tls.apply("ca"), tls.apply("server"), Secret.of(tls.apply("server-key"))));
        return Optional.of(managers::endManagers);
    }

    private Optional<Runnable> startWorker(SimulatedMachine machine) throws Exception {
        var daemon = new SimulatedBeltd(machine, machine.linkedVersion, Optional.empty(), loops);
        TcpServer.start(new InetSocketAddress(machine.address, apiPort), daemon::serve);
        return Optional.of(daemon::stop);
    }

    @Override
    public SimulatedMachine at(String address) {
        return Objects.requireNonNull(machines.get(address));
    }

    @Override
    public boolean accepts(SimulatedMachine machine, String key) {
        return faults.get(machine.address) != Fault.REFUSES_THE_KEY;
    }

    @Override
    public int run(Execution run) throws Exception {
        Script script = run.script();
        counts.merge("commands", 1, Integer::sum);
        if (script.has("/dev/tcp")) {
            counts.merge("bundles passed on", 1, Integer::sum);
        } else if (script.startsWith("to=") && script.variable("to").startsWith("/opt/")) {
            counts.merge("bundles sent by belt", 1, Integer::sum);
        }
        Fault fault = faults.get(run.machine().address);
        return fault == null ? shell.run(run) : runWith(fault, run);
    }

    private int runWith(Fault fault, Execution run) throws Exception {
        Script script = run.script();
        if (fault == Fault.HAS_NO_SUDO && run.sudo()) {
            return run.fail(1, "sudo: a password is required");
        } else if (script.has("say arch")) {
            run.print(distort(MachineFacts.of(run.machine(), script), fault));
        } else if (fault == Fault.HAS_A_FULL_DISK && script.has("/dev/zero")) {
            run.print("/opt: No space left on device\n");
        } else if (fault == Fault.HAS_A_FULL_DISK && script.has("tar -xzf")) {
            return run.fail(2, "tar: write error");
        } else if (fault == Fault.HAS_A_READ_ONLY_ETC && script.has("/dev/zero")) {
            run.print("/etc: Read-only file system\n");
        } else if (fault == Fault.HAS_A_READ_ONLY_ETC
                && script.startsWith("to=")
                && script.has("/etc/")) {
            return run.fail(1, "sh: cannot create: Read-only file system");
        } else if (fault == Fault.LACKS_PACKAGES && script.has("apt-get")) {
            return run.fail(100, "E: Unable to locate package docker.io");
        } else {
            return shell.run(run);
        }
        return 0;
    }

    private static String distort(String facts, Fault fault) throws IOException {
        return switch (fault) {
            case BREAKS_OFF -> throw new IOException("the connection breaks");
            case IS_UNKNOWN -> facts.replace("debian", "haiku").replace("apt-get", "");
            case HAS_ANOTHER_PROCESSOR -> facts.replace(MachineFacts.ARCHITECTURE, "riscv64");
            default -> facts;
        };
    }
}
