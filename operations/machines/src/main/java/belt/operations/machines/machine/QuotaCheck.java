package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.core.NameRanges;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.CreatePlan;
import belt.provider.MachineProvider;
import belt.provider.ProviderProblem;
import belt.provider.Quota;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Compares all orders of a command with their providers' limits, before anything is bought. Not thread-safe.
public final class QuotaCheck {
    private record Limit(String provider, String resource) {}

    private final Map<Limit, List<Quota>> demands = new LinkedHashMap<>();
    private final Set<String> unchecked = new LinkedHashSet<>();

    /// A limit that cannot be read does not stop the order, because the provider still enforces it.
    public void add(MachineProvider provider, CreatePlan plan) throws InterruptedException {
        if (plan.count() == 0) {
            return;
        }
        String name = provider.type().name();
        try {
            for (Quota quota : provider.quotas(plan)) {
                if (quota.available().isPresent()) {
                    demands.computeIfAbsent(
                                    new Limit(name, quota.resource()), _ -> new ArrayList<>())
                            .add(quota);
                } else {
                    unchecked.add("cannot check the limit of " + quota.resource() + " in advance");
                }
            }
        } catch (BeltException e) {
            if (e.code() == ProviderProblem.CREDENTIALS || e instanceof BeltException.Bug) {
                throw e;
            }
            unchecked.add("cannot check the limits at " + name + " in advance: " + e.getMessage());
        }
    }

    /// @param again the command to repeat once there is room
    /// @throws BeltException.Refused naming every exceeded limit, and the machines that do not fit
    public void require(Reporter out, String again) {
        unchecked.forEach(out::say);
        var shortages = new ArrayList<String>();
        var excess = new ArrayList<String>();
        demands.forEach((limit, quotas) -> {
            long available = Math.max(0, quotas.getLast().available().orElseThrow());
            long needed = 0;
            for (Quota quota : quotas) {
                for (String name : quota.names()) {
                    needed += quota.perMachine();
                    if (needed > available) {
                        excess.add(name);
                    }
                }
            }
            if (needed > available) {
                shortages.add(
                        limit.provider()
                                + " has too few "
                                + limit.resource()
                                + ": "
                                + needed
                                + " needed, "
                                + available
                                + " available");
            }
        });
        if (!shortages.isEmpty()) {
            throw new BeltException.Refused(ProviderProblem.QUOTA, String.join("; ", shortages))
                    .withDetail(
                            "nothing was ordered; ask the provider for a higher limit, or remove machines, or use another region or network\naffected machines: "
                                    + NameRanges.abbreviate(excess))
                    .withRemedy(again);
        }
    }
}
