package belt.farm;

import belt.core.Secret;
import belt.core.ShellWords;
import belt.simulator.NodeTls;
import belt.simulator.PreparedNodes;
import belt.simulator.SimulationFailed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.apache.sshd.server.session.ServerSession;
import org.jspecify.annotations.Nullable;

/// Thousands of machines for `dev/bench/farm`: one SSH server with an address of 127.0.0.0/8 for each. A machine runs no
/// program. It answers belt's scripts as a new Debian would, and remembers what they changed. One of a hundred fails, but
/// at least ten, in ten ways, until the line `heal` comes. Once belt has started beltd there, the machine can join; the
/// one with the first address is never wrong and runs a real beltd. Arguments: folder, port of SSH, port of the nodes'
/// API, number of machines beside the first.
final class SshFarm {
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

    private static final Pattern MARK = Pattern.compile("echo (belt-pid:\\w+:)\\$\\$");
    private static final AtomicLong PIDS = new AtomicLong(1000);

    private final int port;
    private final Map<String, Machine> machines = new ConcurrentHashMap<>();
    private final Map<String, AtomicLong> counts = new ConcurrentHashMap<>();
    private volatile boolean healed;

    private final PreparedNodes nodes;

    private SshFarm(int port, PreparedNodes nodes) {
        this.port = port;
        this.nodes = nodes;
    }

    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        System.setProperty(
                "org.apache.sshd.security.provider.BC.enabled", "false"); // the JDK is enough
        Path folder = Path.of(args[0]);
        Path beltd = Path.of(System.getProperty("belt.beltd", "missing"));
        var nodes = new PreparedNodes(folder, beltd, Integer.parseInt(args[2]));
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(nodes::endManagers));
        new SshFarm(Integer.parseInt(args[1]), nodes).run(Integer.parseInt(args[3]));
        System.exit(0); // the library's threads continue
    }

    static String address(int number) {
        return "127.1." + number / 250 + "." + (number % 250 + 1);
    }

    private void run(int count) throws Exception {
        var open = new ArrayList<String>();
        var refusing = new ArrayList<String>();
        var silent = new ArrayList<ServerSocket>();
        int every = Math.clamp(count / 10, 1, 100);
        machines.put(address(0), new Machine(address(0), null));
        open.add(address(0));
        for (int i = 1; i <= count; i++) {
            @Nullable Fault fault = i % every == every / 2 ? Fault.values()[i / every % 10] : null;
            String address = address(i);
            machines.put(address, new Machine(address, fault));
            if (fault == Fault.REFUSES_CONNECTIONS) {
                refusing.add(address);
            } else if (fault == Fault.SAYS_NOTHING) {
                silent.add(new ServerSocket(port, 50, InetAddress.ofLiteral(address)));
            } else {
                open.add(address);
            }
        }
        SshServer server = server(open);
        System.out.println("ready");
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.equals("heal") && !healed) {
                healed = true;
                for (ServerSocket each : silent) {
                    refusing.add(each.getInetAddress().getHostAddress());
                    each.close();
                }
                if (!refusing.isEmpty()) {
                    server(refusing);
                }
            }
            System.out.println(new TreeMap<>(counts));
        }
        server.stop(true);
    }

    private SshServer server(List<String> addresses) throws Exception {
        SshServer server = SshServer.setUpDefaultServer();
        server.setHost(String.join(",", addresses));
        server.setPort(port);
        var keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(256);
        server.setKeyPairProvider(KeyPairProvider.wrap(keys.generateKeyPair()));
        CoreModuleProperties.MAX_CONCURRENT_SESSIONS.set(server, 100_000);
        server.setPublickeyAuthenticator(
                (_, _, session) -> !fails(machine(session), Fault.REFUSES_THE_KEY));
        server.setCommandFactory(
                (channel, line) -> new Answer(machine(channel.getServerSession()), line));
        server.start();
        return server;
    }

    private Machine machine(ServerSession session) {
        var local = (InetSocketAddress) session.getIoSession().getLocalAddress();
        return Objects.requireNonNull(machines.get(local.getAddress().getHostAddress()));
    }

    private boolean fails(Machine machine, Fault fault) {
        return machine.fault == fault && !healed;
    }

    private void count(String what) {
        counts.computeIfAbsent(what, _ -> new AtomicLong()).incrementAndGet();
    }

    /// What belt's scripts have made of a machine.
    private final class Machine {
        private final @Nullable Fault fault;
        private final String address;
        private final Map<String, String> files =
                new ConcurrentHashMap<>(); // path → mode, digest, content
        private final Map<String, String> kernel = new ConcurrentHashMap<>();
        private volatile String name = "localhost";
        private volatile String bundle = "";
        private volatile String current = "";
        private volatile boolean engine;
        private volatile boolean engineRuns;
        private volatile boolean beltdRuns;

        Machine(String address, @Nullable Fault fault) {
            this.fault = fault;
            this.address = address;
            files.put("/bin/tar", "755 x");
            files.put("/etc/sysctl.d", "755");
        }

        private static Optional<String> word(String pattern, String script) {
            Matcher matcher = Pattern.compile(pattern).matcher(script);
            return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
        }

        String facts(String script) {
            var text = new StringBuilder();
            boolean unknown = fails(this, Fault.IS_UNKNOWN);
            text.append(unknown ? "os\tID=haiku\n" : "os\tID=debian\nos\tVERSION_ID=\"12\"\n");
            say(
                    text,
                    "arch",
                    fails(this, Fault.HAS_ANOTHER_PROCESSOR)
                            ? "riscv64"
                            : System.getProperty("os.arch").replace("amd64", "x86_64"));
            say(text, "kernel", "6.1.0");
            say(text, "systemd", "no");
            say(text, "openrc", "no");
            say(text, "cgroups", "2");
            say(text, "hostname", name);
            say(text, "hosts-know-name", "yes");
            say(text, "package-manager", unknown ? "" : "apt-get");
            say(text, "memory-kb", "1000000");
            say(text, "cpus", "2");
            say(text, "disk-kb", "10000000");
            say(text, "engine-path", engine ? "/usr/sbin/dockerd" : "");
            if (engine) {
                say(text, "engine-version", "20.10.24");
            }
            say(text, "engine-running", engineRuns ? "yes" : "no");
            say(text, "engine-supervised", engineRuns ? "yes" : "no");
            say(text, "beltd-running", beltdRuns ? "yes" : "no");
            if (!bundle.isEmpty()) {
                say(text, "bundle", bundle);
            }
            say(text, "current", current);
            String applied = files.getOrDefault("/etc/belt/.applied", "");
            say(text, "applied", applied.isEmpty() ? "" : decode(applied).strip());
            say(text, "login-in-group", beltdRuns ? "yes" : "no");
            String contents = word("CONTENTS='([^']*)'", script).orElse("");
            for (String path :
                    (word("FILES='([^']*)'", script).orElse("") + " " + contents).split(" ")) {
                String file = files.get(path);
                if (file != null) {
                    say(
                            text,
                            "file",
                            path
                                    + " "
                                    + file.split(" ")[0]
                                    + " "
                                    + (file + "  ").split(" ", -1)[1]);
                    if (List.of(contents.split(" ")).contains(path)) {
                        say(text, "content", path + " " + (file + "   ").split(" ", -1)[2]);
                    }
                }
            }
            for (String key : word("SYSCTLS='([^']*)'", script).orElse("").split(" ")) {
                say(text, "sysctl", key + " " + kernel.getOrDefault(key, "1"));
            }
            say(text, "time", String.valueOf(System.currentTimeMillis() / 1000));
            return text.toString();
        }

        private static String decode(String file) {
            return new String(
                    Base64.getDecoder().decode(file.split(" ")[2]), StandardCharsets.UTF_8);
        }

        private static void say(StringBuilder text, String key, String value) {
            text.append(key).append('\t').append(value).append('\n');
        }

        /// An upload.
        void receive(String script, byte[] content) throws Exception {
            String mode = word("mode=0*(\\d+)", script).orElseThrow();
            String path = word("to='?([^'\\n]+)", script).orElseThrow();
            boolean small = content.length < 100_000;
            String digest =
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
            files.put(
                    path,
                    mode
                            + " "
                            + digest
                            + " "
                            + (small ? Base64.getEncoder().encodeToString(content) : ""));
            count(small ? "files" : "bundles sent by belt");
        }

        private void startBeltd() throws IOException, InterruptedException, SimulationFailed {
            var tls =
                    new NodeTls(
                            text("/etc/belt/tls/ca.pem"),
                            text("/etc/belt/tls/server.pem"),
                            Secret.of(text("/etc/belt/tls/server-key.pem")));

            if (address.equals(address(0))) {
                nodes.startManager(name, address, tls);
            } else {
                nodes.startWorker(name, address, tls);
            }
        }

        private String text(String path) {
            return decode(files.getOrDefault(path, "600 - "));
        }

        /// @return the exit code
        int run(String script, InputStream in, StringBuilder out, StringBuilder err)
                throws Exception {
            if (script.contains("say arch")) {
                out.append(facts(script));
            } else if (script.contains("objection()")) {
                files.put("/etc/docker/daemon.json", files.remove("/etc/belt/daemon.json.next"));
            } else if (script.contains("/dev/zero")) {
                if (fails(this, Fault.HAS_A_FULL_DISK)) {
                    out.append("/opt: No space left on device\n");
                } else if (fails(this, Fault.HAS_A_READ_ONLY_ETC)) {
                    out.append("/etc: Read-only file system\n");
                }
            } else if (script.startsWith("to=")) {
                if (fails(this, Fault.HAS_A_READ_ONLY_ETC) && script.contains("/etc/")) {
                    err.append("sh: cannot create: Read-only file system\n");
                    return 1;
                }
                receive(script, in.readAllBytes());
            } else if (script.contains("hostname \"$name\"")) {
                name = word("name='?([\\w-]+)", script).orElseThrow();
            } else if (script.contains("apt-get")) {
                if (fails(this, Fault.LACKS_PACKAGES)) {
                    err.append("E: Unable to locate package docker.io\n");
                    return 100;
                }
                engine |= script.contains("docker.io");
                files.put("/usr/sbin/nft", "755 x");
                files.put("/usr/sbin/dnsmasq", "755 x");
            } else if (script.contains("/etc/belt/supervise start")) {
                engineRuns |= script.contains("dockerd");
                if (script.contains("beltd") && !beltdRuns) {
                    startBeltd();
                    beltdRuns = true;
                }
            } else if (script.contains("/dev/tcp")) {
                count("bundles passed on");
            } else if (script.contains("tar -xzf")) {
                if (fails(this, Fault.HAS_A_FULL_DISK)) {
                    err.append("tar: write error\n");
                    return 2;
                }
                bundle =
                        word("version='?([^'\\n]+)", script).orElseThrow()
                                + " "
                                + word("sha256=(\\w{64})", script).orElseThrow();
            } else if (script.contains("ln -sfn")) {
                current = word("ln -sfn '?([^ ']+)", script).orElseThrow();
            } else if (script.startsWith("mkdir -p /") && script.contains("chown 0:0")) {
                files.put(
                        word("mkdir -p (\\S+)", script).orElseThrow(),
                        word("chmod 0*(\\d+)", script).orElseThrow());
            } else if (script.contains("/etc/belt/sysctl.before")) {
                Matcher line = Pattern.compile("(?m)^one (\\S+) '?([^'\\n]+)").matcher(script);
                while (line.find()) {
                    kernel.put(line.group(1), line.group(2));
                }
            }
            return 0;
        }
    }

    /// The answer to one command line.
    private final class Answer implements Command {
        private final Machine machine;
        private final String line;
        private InputStream in = InputStream.nullInputStream();
        private OutputStream out = OutputStream.nullOutputStream();
        private OutputStream err = OutputStream.nullOutputStream();
        private ExitCallback exit = (_, _, _) -> {};
        private @Nullable Thread thread;

        Answer(Machine machine, String line) {
            this.machine = machine;
            this.line = line;
        }

        @Override
        public void start(ChannelSession channel, Environment environment) {
            thread = Thread.ofVirtual().start(() -> answer(channel));
        }

        private void answer(ChannelSession channel) {
            try {
                count("commands");
                if (line.contains("sudo") && fails(machine, Fault.HAS_NO_SUDO)) {
                    err.write("sudo: a password is required\n".getBytes(StandardCharsets.UTF_8));
                    err.flush();
                    exit.onExit(1);
                    return;
                }
                // the last word, with the escapes of printf %b
                String script =
                        ShellWords.split(line, IllegalArgumentException::new)
                                .getLast()
                                .replace("\\0", "\\")
                                .translateEscapes();
                Matcher mark = MARK.matcher(script);
                if (mark.find()) {
                    out.write(
                            (mark.group(1) + PIDS.incrementAndGet() + "\n")
                                    .getBytes(StandardCharsets.UTF_8));
                    out.flush();
                    script = script.substring(script.indexOf('\n', mark.end()) + 1);
                }
                if (script.contains("say arch") && fails(machine, Fault.BREAKS_OFF)) {
                    channel.getServerSession().close(true);
                    return;
                }
                if (script.contains("PassOn")) {
                    out.write("open\nlistens\n".getBytes(StandardCharsets.UTF_8));
                    out.flush();
                    in.transferTo(OutputStream.nullOutputStream()); // belt closes it in the end
                    return;
                }
                var text = new StringBuilder();
                var errors = new StringBuilder();
                int code = machine.run(script, in, text, errors);
                out.write(text.toString().getBytes(StandardCharsets.UTF_8));
                out.flush();
                err.write(errors.toString().getBytes(StandardCharsets.UTF_8));
                err.flush();
                exit.onExit(code);
            } catch (Exception e) {
                System.err.println(
                        machine.address
                                + ": "
                                + e
                                + " at "
                                + line.substring(0, Math.min(3000, line.length())));
                exit.onExit(70);
            }
        }

        @Override
        public void destroy(ChannelSession channel) {
            if (thread != null) {
                thread.interrupt();
            }
        }

        @Override
        public void setInputStream(InputStream stream) {
            in = stream;
        }

        @Override
        public void setOutputStream(OutputStream stream) {
            out = stream;
        }

        @Override
        public void setErrorStream(OutputStream stream) {
            err = stream;
        }

        @Override
        public void setExitCallback(ExitCallback callback) {
            exit = callback;
        }
    }
}
