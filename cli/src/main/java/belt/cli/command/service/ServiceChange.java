package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.ServiceGuard;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.bind.BindConflicts;
import belt.operations.applications.stack.HostAccessPlan;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.util.List;

/// Plans, confirms and awaits the replacement of a service's spec, for both updates and rollbacks.
///
/// @param seen the service as the command has read it
/// @param spec the spec that it will have
record ServiceChange(
        Call call,
        ClusterClient client,
        ServiceSummary seen,
        ServiceSpec spec,
        ServiceGuard guard) {

    @FunctionalInterface
    interface Request {
        void send(ClusterClient writer) throws InterruptedException;
    }

    static Opt<Boolean> detach() {
        return Opt.flag("-d, --detach").help("do not wait for the service to converge");
    }

    /// @param check runs before the change, and also in a dry run
    /// @param request sends the change to the cluster
    int run(boolean detach, Execution.Step check, Request request) throws InterruptedException {
        PlannedChange planned =
                HostAccessPlan.highlight(
                        PlannedChange.ofFields(
                                "service", seen.name(), SpecDiff.lines(seen.spec(), spec)),
                        spec);

        return Execution.of(call, planned)
                .namingCluster()
                .binding(List.of(seen.id(), SpecCodec.TASK.toJson(spec.task())))
                .guarded(check)
                .guarded(() -> guard.confirm(client, seen.spec(), spec))
                .run(() -> {
                    request.send(guard.accepting(client));
                    guard.reassignClaims();
                    call.out()
                            .result(
                                    Result.of("service", seen.name(), "updated")
                                            .with("id", seen.id()),
                                    call.argument(0));
                    call.io().out().flush();
                    if (!detach) {
                        new ConvergenceDisplay(call, call.apis()).await(List.of(seen.id()));
                        if (!spec.container().projectMounts().isEmpty()) {
                            BindConflicts.requireNoNew(
                                    call.apis().recentManager(), List.of(seen.name()), call.out());
                        }
                    }
                });
    }
}
