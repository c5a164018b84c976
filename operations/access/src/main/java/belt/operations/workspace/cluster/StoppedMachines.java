package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineState;
import belt.provider.Selection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps commands from dialling a stopped machine: the address on record may be a private one, or another customer's by
/// now. Thread-safe: the object's lock guards the listings.
public final class StoppedMachines {
    /// A dashboard stays open while machines are started.
    private static final Duration LISTING_LIFE = Duration.ofSeconds(30);

    private final ClusterProviders providers;
    private final InstantSource clock;
    private final Reporter out;

    private final Map<String, Listing> byProvider = new HashMap<>();

    private record Listing(Instant at, List<Machine> machines) {}

    public StoppedMachines(ClusterProviders providers, InstantSource clock, Reporter out) {
        this.providers = providers;
        this.clock = clock;
        this.out = out;
    }

    /// Whether belt could start a machine whose record says that it is stopped. An own server has that state whenever it
    /// did not answer.
    public static boolean isRecorded(Machine machine) {
        return machine.state() == MachineState.STOPPED && !Nodes.isExternal(machine);
    }

    /// Asks the provider about a machine that is on record as stopped, since the record may be outdated. One of which the
    /// provider says nothing passes.
    ///
    /// @throws BeltException.Unreachable if it is stopped, or runs at another address than the recorded one
    public void requireRunning(Machine machine) {
        if (!isRecorded(machine)) {
            return;
        }
        Optional<Machine> now =
                listing(machine.provider()).stream()
                        .filter(each -> each.id().equals(machine.id()))
                        .findFirst();
        if (now.filter(StoppedMachines::isRecorded).isPresent()) {
            throw notRunning(machine, " is stopped");
        }
        Optional<String> address = now.flatMap(each -> each.addresses().stream().findFirst());
        if (address.isPresent() && !address.equals(machine.addresses().stream().findFirst())) {
            throw notRunning(
                    machine, " is recorded as stopped, but is running at " + address.get());
        }
    }

    private static BeltException notRunning(Machine machine, String what) {
        return new BeltException.Unreachable(MachineProblem.NOT_RUNNING, machine.name() + what)
                .withRemedy("belt start " + machine.name());
    }

    private synchronized List<Machine> listing(String provider) {
        Instant now = clock.instant();
        Listing known = byProvider.get(provider);
        if (known == null || now.isAfter(known.at().plus(LISTING_LIFE))) {
            known = new Listing(now, ask(provider));
            byProvider.put(provider, known);
        }
        return known.machines();
    }

    private List<Machine> ask(String name) {
        try (MachineProvider provider = providers.open(name)) {
            return provider.list(Selection.cluster());
        } catch (BeltException e) {
            out.detail("cannot query provider " + name + ": " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return List.of();
    }
}
