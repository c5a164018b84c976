package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.model.state.StackReleases;
import belt.operations.access.api.Apis;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackNames;
import belt.operations.applications.stack.plan.StackPlan;
import java.util.ArrayList;
import java.util.List;

/// `belt stack rm`.
final class StackRm implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "stack rm",
                        "Remove stacks and their services, networks, secrets and configs")
                .arguments("STACK…")
                .example("belt stack rm shop", "remove the stack but keep its volumes")
                .example("belt stack rm --plan shop", "preview the removal");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        LiveStack live = LiveStack.of(client);

        List<StackPlan> plans = new ArrayList<>();
        List<PreviewDown> previews =
                client.projectPreviews().list().stream()
                        .filter(each -> call.arguments().contains(each.stack()))
                        .map(each -> new PreviewDown(call, each))
                        .toList();
        for (String name : call.arguments()) {
            StackEnvironment.requireSelected(call, live.services(), name);
            if (previews.stream().anyMatch(each -> each.preview().stack().equals(name))) {
                continue;
            }
            LiveStack own = live.of(name);
            if (own.isEmpty() && client.resources().find(StackReleases.KIND, name).isEmpty()) {
                throw StackNames.unknown(client, name);
            }
            plans.add(StackPlan.removal(name, own));
        }
        RemovalRun run = RemovalRun.check(call, plans);
        var changes =
                new ArrayList<>(plans.stream().flatMap(plan -> plan.planned().stream()).toList());
        previews.forEach(each -> changes.add(each.planned()));
        changes.addAll(run.ports().plan());
        return Execution.of(call, changes)
                .namingCluster()
                .showing(call.out()::announce)
                .deploying(run.deployment())
                .run(() -> {
                    for (StackPlan plan : plans) {
                        run.execute(plan);
                        call.out()
                                .result(Result.of("stack", plan.stack(), "removed"), plan.stack());
                    }
                    for (PreviewDown each : previews) {
                        each.execute();
                        String name = each.preview().stack();
                        call.out().result(Result.of("stack", name, "removed"), name);
                    }
                });
    }
}
