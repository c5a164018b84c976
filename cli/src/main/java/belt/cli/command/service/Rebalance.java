package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Neighbors;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.balance.BalanceSummary;
import belt.core.Words;
import belt.model.UpdateOrder;
import belt.operations.access.api.Apis;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.ServiceDefaults;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// `belt rebalance`.
final class Rebalance implements Command {
    /// Each keeps its own rules, and knows nothing of the others.
    private static final int SERVICES_AT_ONCE = 10;

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "rebalance", "Redistribute tasks evenly across nodes")
                .arguments("[SERVICE…]")
                .example("belt rebalance --plan", "preview which tasks would move")
                .example("belt rebalance web", "rebalance one service")
                .note(
                        "belt moves only as many tasks as are needed to spread them evenly, using each service's update"
                                + " parallelism, delay and order. Services with volumes, writable bind mounts or host-mode ports are not moved.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Apis apis = call.apis();
        ClusterClient manager = apis.manager().client();
        List<String> chosen =
                call.arguments().stream()
                        .map(name -> ServiceNames.require(manager, name).id())
                        .toList();
        BalanceSummary balance = manager.services().balance(chosen);
        balance.fixed()
                .forEach((service, why) -> call.out().say("skipping " + service + ": " + why));
        Neighbors neighbors = Neighbors.of(call);
        List<BalanceSummary.Move> moves = ownMoves(balance, neighbors);
        if (moves.isEmpty()) {
            call.out().nothingToDo();
            return Exit.DONE;
        }
        Set<String> interrupted =
                manager.services().list().stream()
                        .filter(each ->
                                each.desired() == 1
                                        && ServiceDefaults.update(each.spec().update()).order()
                                                != UpdateOrder.START_FIRST)
                        .map(ServiceSummary::name)
                        .collect(Collectors.toSet());
        return Execution.of(
                        call,
                        moves,
                        move ->
                                PlannedChange.update(
                                        "task",
                                        move.service() + "." + move.slot(),
                                        Phrase.of(
                                                "task.move",
                                                "{0} → {1}{2}",
                                                move.from(),
                                                move.to(),
                                                Phrase.of(
                                                                "task.move-stops",
                                                                "; its service is down meanwhile")
                                                        .when(
                                                                interrupted.contains(
                                                                        move.service())))))
                .showing(call.out()::announce)
                .asking("Move " + Words.count(moves.size(), "task") + "?")
                .run(() -> {
                    move(call, apis, moves);
                    int left =
                            ownMoves(apis.manager().client().services().balance(chosen), neighbors)
                                    .size();
                    if (left > 0) {
                        call.out()
                                .say(
                                        Words.count(left, "further move")
                                                + " would improve the balance");
                        call.out().next(call.again());
                    }
                });
    }

    private static List<BalanceSummary.Move> ownMoves(BalanceSummary balance, Neighbors neighbors) {
        return balance.moves().stream()
                .filter(move -> neighbors.findOwner(move.service()).isEmpty())
                .toList();
    }

    private static void move(Call call, Apis apis, List<BalanceSummary.Move> moves)
            throws InterruptedException {
        Map<String, Map<String, String>> tasks =
                moves.stream()
                        .collect(
                                Collectors.groupingBy(
                                        BalanceSummary.Move::service,
                                        LinkedHashMap::new,
                                        Collectors.toMap(
                                                BalanceSummary.Move::task,
                                                BalanceSummary.Move::target)));
        for (List<String> services :
                tasks.keySet().stream().gather(Gatherers.windowFixed(SERVICES_AT_ONCE)).toList()) {
            for (String service : services) {
                apis.manager()
                        .client()
                        .services()
                        .moveTasks(service, tasks.getOrDefault(service, Map.of()));
            }
            new ConvergenceDisplay(call, apis).await(services);
            services.forEach(service ->
                    call.out().result(Result.of("service", service, "rebalanced"), service));
        }
    }
}
