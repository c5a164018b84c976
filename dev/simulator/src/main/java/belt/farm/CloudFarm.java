package belt.farm;

import belt.core.ClusterPorts;
import belt.core.Deadline;
import belt.daemon.NativeCrypto;
import belt.farm.HttpConnection.Request;
import belt.farm.HttpConnection.Response;
import belt.linux.Command;
import belt.model.NodeBuild;
import belt.transport.EventLoops;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The simulated machines of `dev/clouds --simulate`. It needs a network namespace of its own, in which it answers at their addresses.
///
/// Standard input has a line for each event: `boot ID NAME ADDRESS PUBLIC_ADDRESS KEYS USER_DATA`, the last two in Base64, or `off ID`.
/// The control port takes `/kill/NAME`, `/hang/NAME`, `/revive/NAME` and `/`, and responds with counters.
final class CloudFarm implements FarmSshd.Machines {
    private static final int CONTROL_PORT = 80;
    private static final int SILENT_PORT = 9;

    /// How long the join script takes to install the engine and the node bundle.
    private static final Duration INSTALLATION =
            Duration.ofSeconds(
                    Long.parseLong(System.getenv().getOrDefault("FARM_INSTALL_SECONDS", "0")));

    private final Path disks;
    private final BundleContents bundles;
    private final MachineShell shell;
    private final EventLoops loops = EventLoops.start(EventLoops.DEFAULT_THREADS);
    private final Map<String, SimulatedMachine> byId = new ConcurrentHashMap<>();
    private final Map<String, SimulatedMachine> byAddress = new ConcurrentHashMap<>();
    private final Map<SimulatedMachine, SimulatedBeltd> daemons = new ConcurrentHashMap<>();
    private final Set<SimulatedMachine> failedStarts = ConcurrentHashMap.newKeySet();
    private final Set<SimulatedMachine> powered = ConcurrentHashMap.newKeySet();
    private final AtomicLong commands = new AtomicLong();
    private final PrintStream ip;

    /// The machines share this process's CPU time. If thousands joined at once, their half of each handshake would time out.
    private final Semaphore joining = new Semaphore(150);

    private CloudFarm(Path disks, BundleContents bundles) throws IOException {
        this.disks = disks;
        this.bundles = bundles;
        this.shell = new MachineShell(new BundleScripts(bundles));
        Process batch =
                new ProcessBuilder("ip", "-force", "-batch", "-")
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        this.ip = new PrintStream(batch.getOutputStream(), true, StandardCharsets.US_ASCII);
    }

    /// @param args a directory for the disks, then the directories of node bundles
    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        NativeCrypto.register();
        enlargeFutexTable();
        var farm =
                new CloudFarm(
                        Path.of(args[0]),
                        new BundleContents(Stream.of(args).skip(1).map(Path::of).toList()));
        farm.bundles.readAll();
        farm.listen();
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("off")) {
                farm.powerOff(Objects.requireNonNull(farm.byId.get(words[1])));
            } else {
                farm.boot(words);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    /// Since Linux 6.17, a process has a table of waiting threads that is sized for its processors. With thousands of threads, searching it
    /// dominates the CPU time. Older kernels reject the call.
    @SuppressWarnings("restricted")
    private static void enlargeFutexTable() {
        Linker linker = Linker.nativeLinker();
        try {
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("prctl"),
                            FunctionDescriptor.ofVoid(
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_LONG,
                                    ValueLayout.JAVA_LONG,
                                    ValueLayout.JAVA_LONG,
                                    ValueLayout.JAVA_LONG),
                            Linker.Option.firstVariadicArg(1))
                    .invokeExact(
                            /* PR_FUTEX_HASH */ 78, /* PR_FUTEX_HASH_SET_SLOTS */
                            1L,
                            16_384L,
                            0L,
                            0L);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private void listen() throws IOException, InterruptedException {
        nft(
                "table ip farm { set hanging { type ipv4_addr; }; chain hang { type nat hook prerouting priority dstnat;"
                        + " ip daddr @hanging meta l4proto tcp redirect to :"
                        + SILENT_PORT
                        + "; }; }");
        FarmSshd.start(List.of("0.0.0.0"), 22, this);
        TcpServer.start(
                new InetSocketAddress(SILENT_PORT),
                client -> client.getInputStream().transferTo(OutputStream.nullOutputStream()));
        TcpServer.start(
                new InetSocketAddress(ClusterPorts.API),
                client -> {
                    SimulatedBeltd daemon =
                            daemons.get(at(client.getLocalAddress().getHostAddress()));
                    if (daemon != null) {
                        daemon.serve(client);
                    }
                });
        TcpServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), CONTROL_PORT),
                client ->
                        HttpConnection.serve(
                                client.getInputStream(), client.getOutputStream(), this::control));
    }

    private void boot(String[] words) throws Exception {
        SimulatedMachine known = byId.get(words[1]);
        if (known != null) {
            powerOn(known, Duration.ZERO, SimulatedMachine::startBeltd);
            return;
        }
        var boot = new FirstBoot(new Script(decode(words[6])));
        var machine =
                new SimulatedMachine(
                        disks.resolve(words[1]),
                        words[3],
                        words[4],
                        boot.hostKey(),
                        this::startBeltd);
        machine.name = words[2];
        boot.runCloudInit(machine, decode(words[5]));
        byId.put(words[1], machine);
        byAddress.put(machine.address, machine);
        byAddress.put(machine.publicAddress, machine);
        powerOn(machine, INSTALLATION, each -> join(each, boot));
    }

    private void join(SimulatedMachine machine, FirstBoot boot) throws Exception {
        joining.acquire();
        try {
            boot.runJoinScript(machine);
            var _ =
                    Deadline.in(Duration.ofSeconds(30))
                            .await(
                                    Duration.ofMillis(250),
                                    () -> !machine.disk.exists("/var/lib/belt/join.yaml"));
        } finally {
            joining.release();
        }
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    private interface Startup {
        void run(SimulatedMachine machine) throws Exception;
    }

    private void powerOn(SimulatedMachine machine, Duration delay, Startup startup) {
        powered.add(machine);
        route("replace", machine);
        Thread.startVirtualThread(() -> {
            try {
                Thread.sleep(delay);
                if (powered.contains(machine)) {
                    startup.run(machine);
                }
            } catch (Exception e) {
                System.err.println(machine.name + " failed to boot: " + e);
            }
        });
    }

    private void powerOff(SimulatedMachine machine) {
        if (powered.remove(machine)) {
            route("delete", machine);
            machine.stopBeltd();
        }
    }

    /// Packets for an address without a local route are dropped.
    private void route(String action, SimulatedMachine machine) {
        for (String address : List.of(machine.address, machine.publicAddress)) {
            ip.println("route " + action + " local " + address + " dev lo");
        }
    }

    private Optional<Runnable> startBeltd(SimulatedMachine machine) throws Exception {
        BundleContents.Contents bundle = bundles.of(machine.linkedVersion);
        if (!bundle.canStart()) {
            failedStarts.add(machine);
            return Optional.empty();
        }
        var daemon =
                new SimulatedBeltd(
                        machine,
                        machine.linkedVersion + "+" + bundle.text("lib/commit").strip(),
                        Optional.of(
                                new SimulatedInstallation(
                                        machine,
                                        NodeBuild.of(
                                                machine.bundles.getOrDefault(
                                                        machine.linkedVersion, ""),
                                                bundle.text("SETUP").strip()))),
                        loops);
        daemons.put(machine, daemon);
        return Optional.of(() -> {
            daemons.remove(machine);
            daemon.stop();
        });
    }

    private Response control(Request request) throws InterruptedException {
        String[] words = request.target().getPath().split("/", -1);
        for (SimulatedMachine machine : byId.values()) {
            if (words.length == 3 && machine.name.equals(words[2])) {
                change(machine, words[1]);
            }
        }
        Map<String, Long> versions =
                daemons.keySet().stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.linkedVersion, Collectors.counting()));
        return Response.ok(
                Map.of(
                        "commands",
                        commands.get(),
                        "failedStarts",
                        failedStarts.size(),
                        "versions",
                        versions));
    }

    private void change(SimulatedMachine machine, String action) throws InterruptedException {
        String element =
                " element ip farm hanging { "
                        + machine.address
                        + ", "
                        + machine.publicAddress
                        + " }\n";
        switch (action) {
            case "kill" -> powerOff(machine);
            case "hang" -> {
                nft("add" + element);
                machine.stopBeltd();
            }
            case "revive" -> {
                nft("add" + element + "delete" + element);
                powerOn(machine, Duration.ZERO, SimulatedMachine::startBeltd);
            }
            default -> throw new IllegalArgumentException("unknown action " + action);
        }
    }

    private static void nft(String script) throws InterruptedException {
        Command.of("nft", "-f", "-").withStdin(script + "\n").output();
    }

    @Override
    public SimulatedMachine at(String address) {
        return Objects.requireNonNull(byAddress.get(address), address);
    }

    @Override
    public boolean accepts(SimulatedMachine machine, String key) {
        return machine.disk.read(SimulatedMachine.AUTHORIZED_KEYS).contains(key);
    }

    @Override
    public int run(Execution execution) throws Exception {
        commands.incrementAndGet();
        return shell.run(execution);
    }
}
