package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.term.Interrupts;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.service.Convergence;
import java.util.List;

/// Shows how far services are until they have converged. Ctrl-C ends the waiting, and the cluster continues.
///
/// @param call the command
/// @param apis finds a manager for every poll
public record ConvergenceDisplay(Call call, Apis apis) {
    /// @param services ids or names
    /// @throws belt.core.BeltException as {@link Convergence#await}
    public void await(List<String> services) throws InterruptedException {
        await(services, false);
    }

    /// As above.
    ///
    /// @param unchanged whether nothing was changed before
    public void await(List<String> services, boolean unchanged) throws InterruptedException {
        String look = "belt service ps " + String.join(" ", services);
        try (Progress progress = call.progress("service");
                Interrupts.Scope scope = call.interrupts().watching(look)) {
            scope.interruptible(true);
            new ApplicationsWiring(call.invocation())
                    .convergence()
                    .await(services, progress, unchanged);
        }
    }
}
