package belt.provision;

import belt.core.BeltException;
import belt.core.json.Json;
import belt.net.ProxyVariables;
import belt.provision.facts.HostFacts;
import belt.provision.problem.ProvisionProblem;
import belt.provision.step.Step;
import belt.provision.step.Step.Action;
import belt.provision.system.Distribution;
import belt.provision.system.NodePaths;
import belt.provision.system.PackageManager;
import belt.provision.system.SystemRelease;
import belt.templates.NodeFile;
import belt.templates.NodeFileRenderer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The engine's part of a node's plan.
final class EnginePlanner {
    private static final String DAEMON = "dockerd";
    private static final String CLIENT = "docker-cli";

    /// For a machine whose configuration does not set the engine's sockets.
    static final NodeFile.SuperviseScript.Service SERVICE =
            service(DAEMON + " -H unix://" + NodePaths.DOCKER_SOCKET);

    private final HostFacts facts;
    private final NodeSpec spec;
    private final Optional<SystemRelease> system;
    private final boolean systemd;
    private final NodeDaemon daemon;
    private Optional<String> nextConfig = Optional.empty();
    private boolean needsRestart;
    private boolean hasProxy;
    private boolean saysHosts;

    /// @param system whose packages the machine uses; empty if belt does not know it
    EnginePlanner(HostFacts facts, NodeSpec spec, Optional<SystemRelease> system, boolean systemd) {
        this.facts = facts;
        this.spec = spec;
        this.system = system;
        this.systemd = systemd;
        this.daemon = NodeDaemon.engine(systemd);
    }

    /// Whether the node has an engine afterwards.
    boolean wanted() {
        return switch (spec.software().engine()) {
            case NodeSpec.EngineSpec.None() -> false;
            case NodeSpec.EngineSpec.FromDistribution _ -> true;
            case NodeSpec.EngineSpec.FromPackages _ -> true;
        };
    }

    /// Writes a file if it differs.
    @FunctionalInterface
    interface FileWriter {
        void write(String path, String content, int mode);
    }

    /// Creates a folder if it is missing.
    @FunctionalInterface
    interface FolderMaker {
        void make(String path, int mode);
    }

    /// Installs what is missing. No package starts the engine: its first start is with belt's configuration.
    void prepare(
            FileWriter files,
            FolderMaker folders,
            List<Step> steps,
            List<String> notes,
            List<String> warnings,
            NodeFileRenderer renderer) {
        if (!wanted()) {
            return;
        }
        EngineSettings settings = EngineSettings.of(facts, spec);
        notes.addAll(settings.notes());
        saysHosts = settings.hasHosts();
        options(files, folders, steps, renderer);
        needsRestart |= spec.software().engine().options().declared() && settings.changed();
        if (declaresOthers() && has(HostFacts.EngineTrait.OTHER_CONFIG)) {
            throw new BeltException.Conflict(
                            ProvisionProblem.ENGINE_OPTION,
                            spec.name()
                                    + ": its engine has a --config-file, which belt does not edit")
                    .withDetail(
                            "the machine was not changed; move the engine options from the cluster file to that file");
        }
        if (has(HostFacts.EngineTrait.OTHER_CONFIG)) {
            warnings.add(
                    "its engine has a --config-file, which belt does not edit: set live-restore and your options there");
        } else if (settings.changed()
                || needsRestart
                || facts.files().containsKey(NodePaths.ENGINE_CONFIG_NEXT)) {
            if (!facts.files().containsKey(NodePaths.ENGINE_DIR)) {
                folders.make(NodePaths.ENGINE_DIR, 0755);
            }
            nextConfig =
                    Optional.of(renderer.render(new NodeFile.EngineConfig(settings.entries())));
        }
        if (needsRestart && !systemd && !ours()) {
            needsRestart = false;
            warnings.add(
                    "belt does not manage this engine: restart it yourself"
                            + (hasProxy ? ", with the variables of " + ProxyVariables.FILE : ""));
        }
        if (!facts.engine().installed()) {
            install(files, steps, renderer);
        } else if (has(HostFacts.EngineTrait.NO_CLIENT)
                && system.filter(release -> release.engine().contains(CLIENT)).isPresent()) {
            steps.add(
                    new Step.InstallPackages(
                            facts.system().packageManager(), List.of(CLIENT), false));
        }
        findMissingBuildx()
                .ifPresent(name ->
                        steps.add(new Step.InstallBuildx(facts.system().packageManager(), name)));
        if (!systemd
                && !facts.engine().running()
                && facts.system().controlGroups() == HostFacts.ControlGroups.NONE) {
            steps.add(
                    new Step.Exec(
                            "mount the control groups", MOUNT_GROUPS, Duration.ofSeconds(20)));
        }
    }

    /// The package must have the same source as the engine, which it could otherwise replace. Engines before 23 do not use it.
    private Optional<String> findMissingBuildx() {
        if (!has(HostFacts.EngineTrait.NO_BUILDX)
                || facts.engine().version().matches("(1\\d?|20)\\..*")) {
            return Optional.empty();
        }
        return has(HostFacts.EngineTrait.DOCKER_CE)
                ? Optional.of(Distribution.DOCKER_CE_BUILDX)
                : system.flatMap(SystemRelease::buildx);
    }

    /// Whether a cluster file declares other options than it last applied.
    private boolean declaresOthers() {
        EngineOptions options = spec.software().engine().options();
        return options.declared()
                && !options.text().equals(EngineSettings.lastDeclared(facts).text());
    }

    private boolean has(HostFacts.EngineTrait trait) {
        return facts.engine().traits().contains(trait);
    }

    /// The operator's options go to the machine first, where a later run finds them. The proxy is given as variables,
    /// since engines before version 23 have no setting for it.
    private void options(
            FileWriter files, FolderMaker folders, List<Step> steps, NodeFileRenderer renderer) {
        EngineOptions options = spec.software().engine().options();
        boolean given = !options.declared() && !options.equals(EngineOptions.NONE);
        if (given) {
            files.write(NodePaths.ENGINE_OPTIONS, Json.compact(options.settings()), 0600);
        }
        needsRestart =
                given || declaresOthers() || facts.files().containsKey(NodePaths.ENGINE_OPTIONS);
        hasProxy = facts.files().containsKey(ProxyVariables.FILE);
        boolean withdrawn =
                options.declared()
                        && !options.proxy().isSet()
                        && EngineSettings.lastDeclared(facts).proxy().isSet();
        if (withdrawn) {
            steps.add(new Step.Remove(List.of(ProxyVariables.FILE)));
            hasProxy = false;
        }
        ProxyVariables proxy =
                options.proxy().isSet() || hasProxy || facts.engine().installed() && !withdrawn
                        ? options.proxy()
                        : ProxyVariables.parse(
                                facts.content(ProxyVariables.SYSTEM_FILE).orElse(""));
        if (proxy.isSet()) {
            steps.add(new Step.WriteSecret(ProxyVariables.FILE, proxy.text(), 0600));
            hasProxy = true;
        }
        if (hasProxy && systemd) {
            folders.make(NodePaths.ENGINE_UNIT_DIR, 0755);
            files.write(
                    NodePaths.ENGINE_UNIT_PROXY,
                    renderer.render(new NodeFile.EngineProxy(ProxyVariables.FILE)),
                    0644);
        }
    }

    private static final String MOUNT_GROUPS =
            "mkdir -p /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup";

    private void install(FileWriter files, List<Step> steps, NodeFileRenderer renderer) {
        String manager = facts.system().packageManager();
        if (spec.software().engine() instanceof NodeSpec.EngineSpec.FromPackages(var names)) {
            steps.add(new Step.InstallPackages(manager, names, true));
            return;
        }
        SystemRelease release = system.orElseThrow(this::unknownSystem);
        List<PackageManager> managers = release.distribution().managers();
        if (managers.stream().noneMatch(each -> each.program().equals(manager))) {
            throw otherManager(release, managers.getFirst().program());
        }
        // the operator may have a mirror of it
        if (!facts.files().containsKey(NodePaths.DOCKER_SOURCE)) {
            release.dockerFolder()
                    .map(folder -> renderer.render(new NodeFile.DockerSource(folder)))
                    .ifPresent(text -> files.write(NodePaths.DOCKER_SOURCE, text, 0644));
        }
        steps.add(new Step.InstallPackages(manager, release.engine(), true));
        release.buildx().ifPresent(name -> steps.add(new Step.InstallBuildx(manager, name)));
    }

    private BeltException unknownSystem() {
        var unknown =
                new BeltException.OperationFailed(
                                ProvisionProblem.UNSUPPORTED_SYSTEM,
                                spec.name()
                                        + ": belt cannot install Docker Engine on this operating system")
                        .withDetail(
                                "detected: "
                                        + facts.system().describe()
                                        + "; the machine was not changed");
        return PackageManager.find(facts.system().packageManager())
                .flatMap(Distribution::using)
                .map(similar ->
                        unknown.withRemedy("belt repair --os " + similar.id() + " " + spec.name()))
                .orElse(unknown);
    }

    private BeltException otherManager(SystemRelease release, String program) {
        return new BeltException.OperationFailed(
                        ProvisionProblem.UNSUPPORTED_SYSTEM,
                        spec.name()
                                + ": the packages of "
                                + release.distribution().id()
                                + " need "
                                + program
                                + ", which this machine lacks")
                .withDetail(
                        "detected: " + facts.system().describe() + "; the machine was not changed");
    }

    /// The engine as a daemon of belt's supervisor; empty if something else supervises it. By name, not by path: the
    /// path is unknown before the installation, and the file must be the same afterwards.
    Optional<NodeFile.SuperviseScript.Service> service() {
        if (!ours()) {
            return Optional.empty();
        }
        String command = saysHosts ? DAEMON : SERVICE.command();
        return Optional.of(
                service(
                        hasProxy
                                ? "sh -ac '[ ! -e %1$s ] || . %1$s; exec %2$s'"
                                        .formatted(ProxyVariables.FILE, command)
                                : command));
    }

    private static NodeFile.SuperviseScript.Service service(String command) {
        return new NodeFile.SuperviseScript.Service(DAEMON, command, List.of(0), 30);
    }

    private boolean ours() {
        boolean foreign = facts.engine().running() && !facts.engine().supervised();
        return wanted() && !systemd && !foreign;
    }

    /// Starts the engine if it does not run. A running one reloads its configuration, which is enough for belt's settings.
    void start(List<Step> steps) {
        if (!wanted()) {
            return;
        }
        nextConfig.ifPresent(text -> {
            steps.add(new Step.WriteFile(NodePaths.ENGINE_CONFIG_NEXT, text, 0600));
            steps.add(useConfig());
        });
        if (declaresOthers()) { // only now, so that an interrupted change is repeated
            steps.add(
                    new Step.WriteFile(
                            NodePaths.ENGINE_DECLARED,
                            spec.software().engine().options().text() + "\n",
                            0600));
        }
        boolean runs = facts.engine().running();
        boolean enabled = !systemd || facts.engine().unitEnabled();
        if (!runs || !enabled) {
            steps.add(daemon.run(Action.START));
            steps.add(daemon.awaitAnswer());
        }
    }

    private Step useConfig() {
        String runner = ours() ? "supervisor" : "other";
        boolean restart = needsRestart || !facts.engine().installed();
        return ScriptStep.of(
                (restart && facts.engine().running()
                                ? "restart the engine with"
                                : "let the engine check and use")
                        + " a new "
                        + NodePaths.ENGINE_CONFIG,
                "use-engine-config.sh",
                systemd ? "systemd" : runner,
                restart ? "restart" : "reload");
    }
}
