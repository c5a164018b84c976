package belt.provider.local;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.shell.ShellScript;
import belt.linux.CgroupLayout;
import belt.linux.CgroupLimits;
import belt.linux.Command;
import belt.linux.ControlGroup;
import belt.linux.NetNamespace;
import belt.net.Cidr;
import belt.provider.ProviderType;
import belt.provider.local.relay.HostProxy;
import belt.provider.local.relay.Relay;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Message;

/// The route out of the segment: a router in its own network namespace, slirp4netns, which turns the router's packets into
/// ordinary connections of the host, and the {@link Relay}. The host forwards no packets, so its firewall and sysctls
/// are not involved. Used under the host folder's lock.
///
/// @param fabric the segment
/// @param folder the working directory of the daemons
/// @param cgroups the layout of the host's control groups
record Uplink(Fabric fabric, Path folder, CgroupLayout cgroups) {
    private static final String PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final String PORT = "out0";
    private static final List<String> DAEMONS = List.of("slirp", "relay");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// Whether the required programs are below any of these root directories.
    static boolean isInstalled(Path... roots) {
        return Stream.of("slirp4netns", "nft")
                .allMatch(program -> Stream.of(roots).anyMatch(root -> has(root, program)));
    }

    private static boolean has(Path root, String program) {
        return Stream.of(PATH.split(":"))
                .anyMatch(each -> Files.isExecutable(Path.of(root.toString(), each, program)));
    }

    /// Records a machine's proxy, and starts the uplink unless it is running.
    ///
    /// @param base the root directory of the machine's base, for programs that the host lacks
    void connect(String address, Optional<HostProxy> proxy, Path base) throws InterruptedException {
        try {
            Files.createDirectories(folder.resolve(Relay.PROXIES));
            Files.writeString(
                    folder.resolve("uplink.sh"),
                    ShellScript.load(Uplink.class, "uplink.sh").text());
            if (proxy.isPresent()) {
                proxy.get().write(proxyFile(address));
            } else {
                Files.deleteIfExists(proxyFile(address));
            }
            boolean running =
                    DAEMONS.stream().allMatch(daemon -> isReady(daemon) && isAlive(daemon));
            if (!running || !script("proxies", base).run().succeeded()) {
                stop();
                start(base);
            }
        } catch (IOException e) {
            throw failure(e.toString());
        }
    }

    /// Combines downloaded packages into a root directory that {@link #connect} can use instead of a base.
    Path unpack(PrivatePackages packages) throws InterruptedException {
        Path root = folder.resolve("programs");
        if (!Files.isDirectory(root)) {
            Path unfinished = folder.resolve("programs.new");
            Tree.remove(unfinished);
            try {
                Files.createDirectories(unfinished.resolve("usr/lib"));
                Files.createSymbolicLink(unfinished.resolve("lib"), Path.of("usr/lib"));
                packages.copyTo(unfinished, Set.of());
                Files.move(unfinished, root);
            } catch (IOException e) {
                throw failure(e.toString());
            }
        }
        return root;
    }

    /// Deletes the proxy settings of a removed machine.
    void forget(String address) throws InterruptedException {
        Tree.remove(proxyFile(address));
    }

    void remove() throws InterruptedException {
        stop();
        Tree.remove(folder);
    }

    ControlGroup group(String daemon) {
        return MachineProcesses.group(cgroups, fabric.id() + "-" + daemon);
    }

    private void start(Path base) throws IOException, InterruptedException {
        Path log = Files.writeString(folder.resolve("log"), "");
        for (String daemon : DAEMONS) {
            Files.deleteIfExists(readyFile(daemon));
        }
        run(script("router", base));
        run(script("proxies", base));
        run(daemon("slirp", base));
        run(
                daemon("relay", base)
                        .withEnvironment("BELT_JAVA", System.getProperty("java.home") + "/bin/java")
                        .withEnvironment("BELT_CLASS_PATH", copyClasses())
                        .withEnvironment("BELT_MAIN", Relay.class.getName()));
        for (String daemon : DAEMONS) {
            Deadline.in(TIMEOUT)
                    .await(Duration.ofMillis(10), () -> isReady(daemon) || !isAlive(daemon));
            if (!isReady(daemon) || !isAlive(daemon)) {
                throw failure(
                        daemon
                                + " did not start: "
                                + Files.readString(log, StandardCharsets.ISO_8859_1));
            }
        }
    }

    private void stop() throws InterruptedException {
        for (String daemon : DAEMONS) {
            group(daemon).kill(TIMEOUT);
            group(daemon).remove(TIMEOUT);
        }
        if (fabric.namespace().exists()) {
            Command.of("ip", "link", "del", PORT).in(fabric.namespace()).run();
        }
        if (Files.exists(NetNamespace.named(router()).file())) {
            Command.of("ip", "netns", "del", router()).run();
        }
    }

    /// The relay runs from a copy, because belt may be rebuilt, upgraded or moved while machines run.
    ///
    /// @return the class path, relative to the working directory
    private String copyClasses() throws IOException, InterruptedException {
        Tree.remove(folder.resolve("lib"));
        Files.createDirectory(folder.resolve("lib"));
        List<Path> sources =
                Stream.of(
                                Relay.class,
                                ProviderType.class,
                                Command.class,
                                Cidr.class,
                                BeltException.class,
                                Message.class,
                                LoggerFactory.class)
                        .map(Uplink::classPathEntry)
                        .distinct()
                        .toList();
        var path = new StringJoiner(":");
        for (Path source : sources) {
            String copy = "lib/" + sources.indexOf(source);
            run(Command.of("cp", "-RL", source.toString(), copy).in(folder));
            path.add(copy);
        }
        return path.toString();
    }

    /// The jar or directory that contains a class. Its `CodeSource` has no location if the class comes from an AOT cache that was
    /// created in another directory, as in an installed package.
    private static Path classPathEntry(Class<?> type) {
        String resource = "/" + type.getName().replace('.', '/') + ".class";
        String url = Objects.requireNonNull(type.getResource(resource), resource).toString();
        String entry = url.substring(0, url.length() - resource.length());
        return Path.of(URI.create(entry.replaceFirst("^jar:(.*)!$", "$1")));
    }

    private Command daemon(String name, Path base) {
        group(name).create(CgroupLimits.NONE);
        return script(name, base)
                .withEnvironment(
                        "BELT_GROUPS",
                        group(name).folders().stream()
                                .map(Path::toString)
                                .collect(Collectors.joining("\n")));
    }

    private Command script(String step, Path base) {
        return Command.of("sh", "./uplink.sh", step)
                .in(folder)
                .withEnvironment("BELT_PATH", PATH)
                .withEnvironment("BELT_BASE", base.toString())
                .withEnvironment("BELT_ROUTER", router())
                .withEnvironment("BELT_FABRIC", fabric.namespace().file().toString())
                .withEnvironment("BELT_BRIDGE", Fabric.BRIDGE)
                .withEnvironment("BELT_PORT", PORT)
                .withEnvironment("BELT_MAC", Fabric.mac(fabric.router()))
                .withEnvironment("BELT_ADDRESS", fabric.router())
                .withEnvironment("BELT_HOST", fabric.gateway())
                .withEnvironment("BELT_RANGE", fabric.range().toString())
                .withEnvironment("BELT_TRANSIT", fabric.transit())
                .withEnvironment("BELT_WEB_PORT", Integer.toString(Relay.WEB_PORT));
    }

    private static void run(Command command) throws InterruptedException {
        Command.Result result = command.run();
        if (!result.succeeded()) {
            throw failure(result.err());
        }
    }

    private static BeltException failure(String reason) {
        return new BeltException.OperationFailed(
                        LocalProblem.OUTBOUND, "cannot set up outbound access for local machines")
                .withDetail(String.join("; ", reason.strip().lines().limit(5).toList()));
    }

    private String router() {
        return "uplink-" + fabric.id();
    }

    private Path proxyFile(String address) {
        return folder.resolve(Relay.PROXIES).resolve(address);
    }

    private Path readyFile(String daemon) {
        return folder.resolve(daemon + ".ready");
    }

    private boolean isReady(String daemon) {
        return readyFile(daemon).toFile().length() > 0;
    }

    private boolean isAlive(String daemon) {
        return !group(daemon).processes().isEmpty();
    }
}
