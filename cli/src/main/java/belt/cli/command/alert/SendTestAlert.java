package belt.cli.command.alert;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.StateProblem;
import java.util.List;
import java.util.Map;

/// `belt alert test`.
final class SendTestAlert implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.OBSERVE, "alert test", "Send a test alert to every webhook")
                .example("belt alert test", "check that the leader can reach the webhooks")
                .note(
                        "Configure webhooks under alerts in belt.yaml. The test also sends a request to the"
                                + " heartbeat URL. The exit code is 1 if a request fails.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterClient client = call.apis().manager().client();
        return Execution.of(
                        call,
                        PlannedChange.create("alert", "test", Phrase.note("send to every webhook")))
                .exit(() -> {
                    Map<String, String> errors = client.health().testAlerts();
                    if (errors.isEmpty()) {
                        throw new BeltException.NotFound(
                                        StateProblem.NO_MATCH, "the cluster has no webhooks")
                                .withDetail("add one under alerts in belt.yaml")
                                .withRemedy("belt up");
                    }
                    call.out().list(view(), List.copyOf(errors.entrySet()));
                    return errors.values().stream().allMatch(String::isEmpty)
                            ? Exit.DONE
                            : Exit.FAILED;
                });
    }

    private static View<Map.Entry<String, String>> view() {
        return View.<Map.Entry<String, String>>of("webhook", Map.Entry::getKey)
                .column("WEBHOOK", Map.Entry::getKey)
                .column("RESULT", each -> each.getValue().isEmpty() ? "delivered" : each.getValue())
                .tinted(each -> each.getValue().isEmpty() ? Tint.GOOD : Tint.BAD)
                .data(each -> Map.of("name", each.getKey(), "error", each.getValue()));
    }
}
