package belt.operations.machines.machine;

import belt.operations.machines.creation.Finish;
import belt.provider.CreateRequest;
import java.util.Map;

/// Machines that are wanted, and where from.
///
/// @param provider the provider's name
/// @param request what is wanted
/// @param options provider options; no secrets
/// @param command the command that wants them: `create`, `up`
/// @param finish what comes once they have their addresses, see {@link belt.operations.machines.creation.Finish#details}
public record MachineOrder(
        String provider,
        CreateRequest request,
        Map<String, String> options,
        String command,
        Map<String, String> finish) {
    public MachineOrder {
        options = Map.copyOf(options);
        finish = Map.copyOf(finish);
    }

    /// The same machines with another finish.
    public MachineOrder finishedBy(Finish other) {
        return new MachineOrder(provider, request, options, command, other.details());
    }

    /// The same with other provider options.
    public MachineOrder withOptions(Map<String, String> other) {
        return new MachineOrder(provider, request, other, command, finish);
    }
}
