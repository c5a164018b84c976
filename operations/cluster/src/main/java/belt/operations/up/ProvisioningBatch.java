package belt.operations.up;

import belt.core.BeltException;
import belt.operations.Progress;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.access.ssh.SshBanner;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.workspace.state.Inventory;
import belt.provider.Machine;
import belt.provision.EngineOptions;
import belt.provision.problem.ProvisionProblem;
import belt.provision.system.SystemRelease;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Collects the machines of several steps and provisions them in parallel. Not thread-safe.
final class ProvisioningBatch {
    /// An older machine that does not accept SSH connections is not waited for.
    private static final Duration MAX_BOOT = Duration.ofMinutes(10);

    private final Inventory inventory;
    private final Supplier<ClusterSsh> ssh;
    private final SkippedWorkers skipped;
    private final InstantSource clock;
    private final NodeProvisioning provisioning;
    private final Progress progress;
    private final String again;
    private List<String> keepers = List.of();
    private final Set<String> pending = new LinkedHashSet<>();
    private final Map<String, SystemRelease> systems = new HashMap<>();
    private final Map<String, EngineOptions> engines = new HashMap<>();

    /// @param again the command that applies the file once it is corrected
    ProvisioningBatch(
            Inventory inventory,
            Supplier<ClusterSsh> ssh,
            NodeProvisioning provisioning,
            SkippedWorkers skipped,
            InstantSource clock,
            Progress progress,
            String again) {
        this.skipped = skipped;
        this.clock = clock;
        this.inventory = inventory;
        this.ssh = ssh;
        this.provisioning = provisioning;
        this.progress = progress;
        this.again = again;
    }

    /// @param system what the file says about their operating system
    void add(List<String> names, Optional<SystemRelease> system) {
        pending.addAll(names);
        system.ifPresent(release -> names.forEach(name -> systems.put(name, release)));
    }

    /// Sets the options with which the engines of new machines start for the first time.
    void declareEngine(List<String> names, String options) {
        if (!options.isEmpty()) {
            EngineOptions parsed = EngineOptions.parse(options);
            names.forEach(name -> engines.put(name, parsed));
        }
    }

    /// Uploads the bundle once per site, and lets the managers keep it for the workers that join at first boot.
    void keepBundle(List<String> managers) {
        keepers = managers;
    }

    void flush() throws InterruptedException {
        if (pending.isEmpty()) {
            return;
        }
        List<String> names = List.copyOf(pending);
        pending.clear();
        skipped.accept(
                SshBanner.requireAll(
                        inventory.require(names).stream()
                                .filter(each -> each.addresses().isEmpty() || shouldBeUp(each))
                                .toList(),
                        _ -> {}),
                "are not responding");
        skipped.accept(
                SshCheck.runCommand(
                        ssh,
                        inventory.require(skipped.without(names)).stream()
                                .filter(each -> shouldBeUp(each) && skipped.wasLeftBehind(each))
                                .toList()),
                "are not responding");
        List<Machine> machines = inventory.require(skipped.without(names));
        if (machines.isEmpty()) {
            return;
        }
        progress.expect(machines.size());
        try (var carriers =
                keepers.isEmpty()
                        ? null
                        : provisioning.openCarriers(machines, List.of()).keepingOn(keepers)) {
            skipped.accept(
                    (carriers == null ? provisioning : provisioning.through(carriers))
                            .withSystems(systems)
                            .withEngines(name -> engines.getOrDefault(name, EngineOptions.NONE))
                            .provision(machines),
                    "did not become nodes");
        } catch (BeltException.InvalidInput e) {
            throw e.code() == ProvisionProblem.CLUSTER_ADDRESS
                    ? ServerCheck.inFile(e, "", again)
                    : e;
        }
    }

    private boolean shouldBeUp(Machine machine) {
        return skipped.maySkip(machine.name())
                && skipped.wasRunning(machine.name())
                && (machine.createdAt().plus(MAX_BOOT).isBefore(clock.instant())
                        || skipped.wasLeftBehind(machine));
    }
}
