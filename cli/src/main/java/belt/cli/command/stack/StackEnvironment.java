package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.client.ServiceSummary;
import belt.operations.applications.stack.EnvironmentLabel;
import java.util.List;
import java.util.Optional;

/// The check of {@link EnvironmentLabel} for a command that names a stack and reads no files.
final class StackEnvironment {
    private StackEnvironment() {}

    static void requireSelected(Call call, List<ServiceSummary> services, String stack) {
        Optional<String> environment = call.find(Globals.ENVIRONMENT);
        // With --context alone, the operator has named both the cluster and the stack.
        if (environment.isPresent() || call.find(Globals.CONTEXT).isEmpty()) {
            EnvironmentLabel.requireSelected(services, stack, environment.orElse(""));
        }
    }
}
