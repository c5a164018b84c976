package belt.provision;

import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.core.Sha256;
import belt.core.shell.ShellScript;
import belt.net.ProxyVariables;
import belt.provider.IpAddress;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.image.NodeImage;
import belt.provision.problem.ProvisionProblem;
import belt.provision.ssh.OwnHostKey;
import belt.provision.step.NodeBundle;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import belt.provision.step.Step.Action;
import belt.provision.system.Glibc;
import belt.provision.system.NodePaths;
import belt.provision.system.PackageManager;
import belt.provision.system.SystemRelease;
import belt.templates.NodeFile;
import belt.templates.NodeFileRenderer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides the steps for a machine from facts and a spec. Pure: no input or output.
final class NodePlanner {
    static final NodeFile.SuperviseScript.Service BELTD_SERVICE =
            new NodeFile.SuperviseScript.Service(
                    "beltd",
                    NodePaths.BELTD + " --config " + NodePaths.CONFIG,
                    List.of(0, 2, 3),
                    45);

    static final Step DROP_FALLBACK =
            new Step.Remove(List.of(NodePaths.FALLBACK, NodePaths.REPLACED));

    private static final List<String> FILES =
            Stream.concat(
                            Stream.of(
                                    NodePaths.CONFIG_DIR,
                                    NodePaths.NODE_CERTIFICATE,
                                    NodePaths.REPLACED,
                                    NodePaths.ON_TRIAL,
                                    NodePaths.SUPERVISE,
                                    NodePaths.SYSCTL_DIR,
                                    NodePaths.SYSCTL_OFF,
                                    NodePaths.SYSCTL,
                                    NodePaths.TLS_DIR,
                                    NodePaths.TLS_KEY,
                                    NodePaths.UNIT,
                                    NodePaths.SCOPE_DIR,
                                    NodePaths.SCOPE_ORDER,
                                    NodePaths.OPENRC_SCRIPT,
                                    NodePaths.OPENRC_ENABLED,
                                    NodePaths.DOCKER_SOURCE,
                                    NodePaths.MUSL_JAVA,
                                    NodePaths.NFT,
                                    NodePaths.DNSMASQ,
                                    NodePaths.FOUND,
                                    NodePaths.MODULES,
                                    NodePaths.NEEDRESTART_DIR,
                                    NodePaths.NEEDRESTART,
                                    NodePaths.ENGINE_CONFIG_NEXT,
                                    NodePaths.ENGINE_UNIT_DIR,
                                    NodePaths.ENGINE_UNIT_PROXY,
                                    ProxyVariables.FILE,
                                    NodePaths.ENGINE_DIR),
                            NodePaths.TAR.stream())
                    .toList();

    private final NodeFileRenderer renderer;
    private final HostFacts facts;
    private final NodeSpec spec;
    private final String login;
    private final boolean systemd;
    private final EnginePlanner engine;
    private final NodeDaemon beltd;
    private final NodeAddresses addresses;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private Optional<NodePlan.Rollback> rollback = Optional.empty();

    NodePlanner(NodeFileRenderer renderer, HostFacts facts, NodeSpec spec, String login) {
        this.renderer = renderer;
        this.facts = facts;
        this.spec = spec;
        this.login = login;
        this.systemd =
                switch (spec.software().supervision()) {
                    case AUTO -> facts.system().systemd();
                    case SYSTEMD -> true;
                    case SUPERVISOR -> false;
                };
        this.engine = new EnginePlanner(facts, spec, system(), systemd);
        this.beltd = NodeDaemon.beltd(systemd);
        this.addresses = NodeAddresses.of(spec.name(), spec.network(), facts);
    }

    /// The operator's choice, now or earlier, before what the machine says of itself.
    private Optional<SystemRelease> system() {
        return spec.software()
                .system()
                .or(() ->
                        facts.content(NodePaths.SYSTEM)
                                .map(String::strip)
                                .map(SystemRelease::parse))
                .or(() -> SystemRelease.of(facts.system().release()));
    }

    /// The facts that a plan needs.
    static FactsReader.Request request(NodeSpec spec) {
        return new FactsReader.Request(
                FILES,
                List.of(
                        NodePaths.CONFIG,
                        NodePaths.FALLBACK,
                        NodePaths.ENGINE_CONFIG,
                        NodePaths.ENGINE_OPTIONS,
                        NodePaths.ENGINE_DECLARED,
                        ProxyVariables.SYSTEM_FILE,
                        NodePaths.TLS_CA,
                        NodePaths.TLS_SERVER,
                        NodePaths.SYSTEM,
                        OwnHostKey.FILE),
                SysctlProfile.keys(),
                spec.software().images().stream().map(NodeImage::reference).toList());
    }

    NodePlan plan() {
        var reached = new EnumMap<NodeStage, Integer>(NodeStage.class);
        Optional<NodeBundle> bundle = bundle();
        String sudo = login.equals("root") ? "" : "sudo ";
        if (engine.wanted()) {
            EngineObstacles.requireNone(spec.name(), sudo, facts);
        }
        var warnings = new ArrayList<String>();
        FoundState.record(facts).ifPresent(steps::add);
        hostname();
        directory(NodePaths.CONFIG_DIR, 0755);
        spec.software()
                .system()
                .ifPresent(chosen -> file(NodePaths.SYSTEM, chosen.text() + "\n", 0644));
        kernel();
        reached.put(NodeStage.TUNED, steps.size());
        engine.prepare(this::file, this::directory, steps, notes, warnings, renderer);
        KernelModules.install(facts).ifPresent(steps::add);
        Optional<NodeFile.SuperviseScript> supervisor = supervisor(bundle.isPresent());
        supervisor.ifPresent(script -> file(NodePaths.SUPERVISE, renderer.render(script), 0755));
        engine.start(steps);
        reached.put(NodeStage.ENGINE_READY, steps.size());
        bundle.ifPresent(this::beltd);
        if (supervisor.isPresent() && facts.system().services() == HostFacts.Services.OPENRC) {
            startAtBoot();
        }
        images();
        HostFirewall.warning(spec.name(), sudo, facts).ifPresent(warnings::add);
        return new NodePlan(
                new Plan(spec.name(), steps, notes),
                reached,
                promises(bundle.isPresent()),
                rollback,
                addresses,
                warnings);
    }

    /// The daemons that must answer in the end, also if the plan is empty. A hanging beltd may be restarted, since its
    /// tasks continue; restarting an engine may end its containers.
    private List<NodePlan.Promise> promises(boolean withBeltd) {
        var promises = new ArrayList<NodePlan.Promise>();
        if (engine.wanted()) {
            promises.add(
                    new NodePlan.Promise(
                            NodeDaemon.engine(systemd).awaitAnswer(), Optional.empty()));
        }
        if (withBeltd) {
            promises.add(
                    new NodePlan.Promise(
                            beltd.awaitAnswer(), Optional.of(beltd.run(Action.RESTART))));
        }
        return promises;
    }

    private Optional<NodeBundle> bundle() {
        String arch = facts.system().arch();
        Optional<NodeBundle> bundle = spec.software().bundles().find(arch);
        if (bundle.isEmpty() && spec.software().bundles().promised()) {
            throw new BeltException.NotFound(
                            ProvisionProblem.NO_BUNDLE,
                            spec.name()
                                    + " cannot become a node: there is no node bundle for "
                                    + arch)
                    .withDetail("the machine was not changed");
        }
        if (bundle.isPresent() && !bundle.get().arch().equals(arch)) {
            throw new BeltException.InvalidInput(
                    ProvisionProblem.NO_BUNDLE,
                    spec.name()
                            + " is "
                            + arch
                            + ", but the node bundle is for "
                            + bundle.get().arch());
        }
        return bundle;
    }

    private void hostname() {
        boolean known = facts.system().hostsKnowName();
        boolean named = facts.system().hostname().equals(spec.name());
        if (!named || !known) {
            steps.add(new Step.Hostname(spec.name(), true));
        }
    }

    private void kernel() {
        if (facts.files().containsKey(NodePaths.SYSCTL_OFF)) {
            notes.add("kernel tuning is skipped after belt tune --revert");
            return;
        }
        KernelModules.load(facts).ifPresent(steps::add);
        if (facts.files().containsKey(NodePaths.SYSCTL)) {
            return; // beltd maintains the file and the values
        }
        SysctlProfile.Fit fit = spec.kernel().fit(facts);
        notes.addAll(fit.notes());
        if (!fit.toApply().isEmpty()) {
            steps.add(new Step.Sysctl(fit.toApply()));
        }
        directory(NodePaths.SYSCTL_DIR, 0755);
        // last, so that an interrupted run is repeated
        file(
                NodePaths.SYSCTL,
                renderer.render(new NodeFile.SysctlDropIn(spec.kernel().describe(), fit.dropIn())),
                0644);
    }

    private Optional<NodeFile.SuperviseScript> supervisor(boolean withBeltd) {
        if (systemd) {
            return Optional.empty();
        }
        var services = new ArrayList<NodeFile.SuperviseScript.Service>();
        engine.service().ifPresent(services::add);
        if (withBeltd) {
            services.add(BELTD_SERVICE);
        }
        return services.isEmpty()
                ? Optional.empty()
                : Optional.of(new NodeFile.SuperviseScript(services));
    }

    /// The daemons run already: the service only learns that it was started, and stops them at shutdown.
    private void startAtBoot() {
        file(NodePaths.OPENRC_SCRIPT, renderer.render(new NodeFile.OpenRcScript()), 0755);
        if (!facts.files().containsKey(NodePaths.OPENRC_ENABLED)) {
            steps.add(
                    new Step.Exec(
                            "start the daemons at boot",
                            "rc-update -q add belt-node default && rc-service -q belt-node start",
                            Duration.ofMinutes(1)));
        }
    }

    private void beltd(NodeBundle offered) {
        if (!login.equals("root") && !facts.beltd().loginInGroup()) {
            steps.add(new Step.JoinGroup(login, "belt"));
        }
        networkTools();
        String config = renderer.render(config());
        boolean edited = differs(NodePaths.CONFIG, config, 0644);
        // another configuration may be one that the installed version cannot read
        boolean keeps =
                (!edited && spec.software().bundles().keepsInstalled())
                        || (spec.software().bundles().keepsNewer() && isBelowInstalled(offered));
        boolean endsTrial = !keeps && facts.files().containsKey(NodePaths.ON_TRIAL);
        NodeBundle bundle = installedOr(offered, keeps);
        boolean installs = !bundle.sha256().equals(facts.beltd().bundles().get(bundle.version()));
        Optional<String> fallback = keepFallback(bundle, installs);
        if (installs) {
            installDnsmasq();
            installBundle(bundle);
        } else if (facts.beltd().current().isEmpty()) {
            // The bundle came with the image.
            Glibc.require(spec.name(), facts.system().glibc(), bundle.glibc());
            installDnsmasq();
        }
        if (endsTrial || !facts.beltd().current().equals(bundle.version())) {
            steps.add(new Step.Link(NodePaths.CURRENT, bundle.version()));
        }
        file(NodePaths.CONFIG, config, 0644);
        int beforeTls = steps.size();
        String tls = tls();
        boolean keepsTls = steps.size() == beforeTls;
        String unit = "";
        if (systemd) {
            unit =
                    renderer.render(
                            new NodeFile.BeltdUnit(
                                    NodePaths.BELTD, NodePaths.CONFIG, engine.wanted()));
            file(NodePaths.UNIT, unit, 0644);
            directory(NodePaths.SCOPE_DIR, 0755);
            file(NodePaths.SCOPE_ORDER, renderer.render(new NodeFile.ContainerScope()), 0644);
            exemptFromNeedrestart();
        }
        // The join script starts beltd without certificates, and beltd obtains them itself.
        String atFirstBoot = Sha256.ofText(bundle.sha256() + config + unit);
        startBeltd(
                keepsTls && facts.beltd().applied().equals(atFirstBoot)
                        ? atFirstBoot
                        : Sha256.ofText(bundle.sha256() + config + tls + unit),
                edited || endsTrial);
        if (fallback.isPresent()) {
            if (!steps.contains(beltd.awaitAnswer())) {
                steps.add(beltd.awaitAnswer());
            }
            steps.add(DROP_FALLBACK);
        }
        removeOldBundles(bundle, fallback.orElse(""));
    }

    /// Also where it is not installed yet.
    private void exemptFromNeedrestart() {
        if (packageManager().equals(Optional.of(PackageManager.APT))
                || facts.files().containsKey(NodePaths.NEEDRESTART_DIR)) {
            directory(NodePaths.NEEDRESTART_DIR, 0755);
            file(NodePaths.NEEDRESTART, renderer.render(new NodeFile.NeedrestartExemption()), 0644);
        }
    }

    private boolean isBelowInstalled(NodeBundle offered) {
        return NaturalOrder.INSTANCE.compare(
                        numbers(offered.version()), numbers(facts.beltd().current()))
                < 0;
    }

    private static String numbers(String version) {
        return version.replaceFirst("[^0-9.].*", "");
    }

    /// A worker that has upgraded itself may have the offered build under another name.
    private NodeBundle installedOr(NodeBundle offered, boolean keeps) {
        String current = facts.beltd().current();
        String sha256 = facts.beltd().bundles().get(current);
        return sha256 != null
                        && (keeps
                                || (sha256.equals(offered.sha256())
                                        && current.startsWith(offered.version())))
                ? new NodeBundle(offered.archive(), sha256, current, offered.arch())
                : offered;
    }

    /// Records the working version before the build changes. The record of an interrupted run remains valid, since the current build
    /// has then not proven itself.
    ///
    /// @return the recorded version
    private Optional<String> keepFallback(NodeBundle bundle, boolean installs) {
        String current = facts.beltd().current();
        boolean replaced = facts.files().containsKey(NodePaths.REPLACED);
        Optional<String> recorded =
                facts.content(NodePaths.FALLBACK)
                        .map(String::strip)
                        .filter(version -> !version.isEmpty())
                        .filter(version ->
                                replaced || facts.beltd().bundles().containsKey(version));
        if (recorded.isEmpty()) {
            if (replaced) {
                steps.add(new Step.Remove(List.of(NodePaths.REPLACED)));
            }
            if (!facts.beltd().bundles().containsKey(current)
                    || (!installs && current.equals(bundle.version()))) {
                return Optional.empty();
            }
            steps.add(new Step.WriteFile(NodePaths.FALLBACK, current + "\n", 0644));
        }
        String version = recorded.orElse(current);
        boolean sameVersion = version.equals(bundle.version());
        boolean setAside = (recorded.isPresent() && replaced) || (sameVersion && installs);
        if (setAside || !sameVersion) {
            planRollback(version, setAside, recorded.isPresent());
        }
        return Optional.of(version);
    }

    private void planRollback(String version, boolean setAside, boolean resumed) {
        var back = new ArrayList<Step>();
        back.add(new Step.Remove(List.of(NodePaths.APPLIED)));
        if (setAside) {
            back.add(restoreBuild(version));
        }
        back.add(new Step.Link(NodePaths.CURRENT, version));
        back.add(new Step.Remove(List.of(NodePaths.FALLBACK)));
        back.add(beltd.run(Action.RESTART));
        back.add(beltd.awaitAnswer());
        rollback = Optional.of(new NodePlan.Rollback(version, back, resumed));
    }

    private static Step restoreBuild(String version) {
        return new Step.Exec(
                "restore the previous build of beltd",
                ShellScript.load(NodePlanner.class, "restore-build.sh")
                        .with("replaced", NodePaths.REPLACED)
                        .with("installed", NodePaths.BUNDLES + "/" + version)
                        .text(),
                Duration.ofMinutes(1));
    }

    /// Small systems lack tar. Alpine's libc cannot run the bundle's Java.
    private void installBundle(NodeBundle bundle) {
        Glibc.require(spec.name(), facts.system().glibc(), bundle.glibc());
        Optional<PackageManager> manager = packageManager();
        boolean musl = manager.equals(Optional.of(PackageManager.APK));
        var missing = new ArrayList<String>();
        if (NodePaths.TAR.stream().noneMatch(facts.files()::containsKey)) {
            missing.add("tar");
        }
        if (musl && !facts.files().containsKey(NodePaths.MUSL_JAVA)) {
            missing.add("openjdk25-jre-headless");
        }
        if (!missing.isEmpty() && manager.isPresent()) {
            steps.add(new Step.InstallPackages(manager.get().program(), missing, false));
        }
        String current = facts.beltd().current();
        steps.add(
                new Step.InstallBundle(
                        bundle,
                        musl ? NodePaths.MUSL_JAVA : "",
                        facts.beltd().bundles().containsKey(current) ? current : ""));
    }

    private Optional<PackageManager> packageManager() {
        return PackageManager.find(facts.system().packageManager());
    }

    /// Only together with a bundle, so that a node without a package source does not try again in every run.
    private void installDnsmasq() {
        if (!facts.files().containsKey(NodePaths.DNSMASQ)) {
            packageManager()
                    .map(each -> new Step.InstallDnsmasq(each.program(), each.dnsmasq()))
                    .ifPresent(steps::add);
        }
    }

    /// Most systems have the programs of iproute2 and lack nft.
    private void networkTools() {
        if (!facts.files().containsKey(NodePaths.NFT)) {
            packageManager()
                    .map(each -> new Step.InstallNetworkTools(each.program(), each.networkTools()))
                    .ifPresent(steps::add);
        }
        if (spec.network().tunnels() || IpAddress.isPublic(addresses.cluster())) {
            WireGuardPackages.step(facts).ifPresent(steps::add);
        }
    }

    private NodeFile.BeltdConfig config() {
        return new NodeFile.BeltdConfig(
                addresses.cluster(),
                addresses.site(),
                addresses.publicAddress(),
                spec.name(),
                engine.wanted() ? NodePaths.DOCKER_SOCKET : "",
                spec.labels(),
                "info");
    }

    /// @return the checksums of the installed files
    private String tls() {
        Optional<NodeSpec.TlsMaterial> material = spec.tls().material(facts);
        if (material.isEmpty()) {
            return checksum(NodePaths.TLS_CA)
                    + checksum(NodePaths.TLS_SERVER)
                    + checksum(NodePaths.TLS_KEY);
        }
        NodeSpec.TlsMaterial tls = material.get();
        directory(NodePaths.TLS_DIR, 0700);
        if (!tls.revoked().isEmpty()) {
            file(NodePaths.TLS_REVOKED, tls.revoked(), 0644);
        }
        file(NodePaths.TLS_CA, tls.caPem(), 0644);
        String key = tls.serverKeyPem().reveal();
        if (differs(NodePaths.TLS_KEY, key, 0600)) {
            steps.add(new Step.WriteSecret(NodePaths.TLS_KEY, tls.serverKeyPem(), 0600));
        }
        file(NodePaths.TLS_SERVER, tls.serverPem(), 0644); // last: its presence turns TLS on
        return Sha256.ofText(tls.caPem()) + Sha256.ofText(tls.serverPem()) + Sha256.ofText(key);
    }

    private String checksum(String path) {
        HostFacts.FileFact fact = facts.files().get(path);
        return fact == null ? "" : fact.sha256();
    }

    /// @param edited whether the daemon has another configuration, from belt or edited by hand, or is on trial
    private void startBeltd(String applied, boolean edited) {
        boolean runs = facts.beltd().running();
        boolean asWanted =
                !edited && !spec.software().restart() && facts.beltd().applied().equals(applied);
        boolean enabled = !systemd || facts.beltd().unitEnabled();
        if (runs && asWanted && enabled) {
            return;
        }
        steps.add(beltd.run(runs && !asWanted ? Action.RESTART : Action.START));
        if (!asWanted) {
            // before it answers: a concurrent run waits for it, and does not restart it
            steps.add(new Step.WriteFile(NodePaths.APPLIED, applied + "\n", 0644));
        }
        steps.add(beltd.awaitAnswer());
    }

    /// The previous version stays, for a rollback.
    private void removeOldBundles(NodeBundle bundle, String previous) {
        List<String> old =
                facts.beltd().bundles().keySet().stream()
                        .filter(v -> !v.equals(bundle.version()) && !v.equals(previous))
                        .sorted()
                        .map(v -> NodePaths.BUNDLES + "/" + v)
                        .toList();
        if (!old.isEmpty() && !facts.beltd().current().equals(bundle.version())) {
            steps.add(new Step.Remove(old));
        }
    }

    private void images() {
        if (!engine.wanted()) {
            return;
        }
        for (NodeImage image : spec.software().images()) {
            String there = facts.engine().images().getOrDefault(image.reference(), "");
            image.plan(facts.system().arch(), there).ifPresent(steps::add);
        }
    }

    private void file(String path, String content, int mode) {
        if (differs(path, content, mode)) {
            steps.add(new Step.WriteFile(path, content, mode));
        }
    }

    private boolean differs(String path, String content, int mode) {
        HostFacts.FileFact fact = facts.files().get(path);
        return fact == null || fact.mode() != mode || !fact.sha256().equals(Sha256.ofText(content));
    }

    private void directory(String path, int mode) {
        HostFacts.FileFact fact = facts.files().get(path);
        if (fact == null || fact.mode() != mode) {
            steps.add(new Step.Directory(path, mode));
        }
    }
}
