package belt.cli.command.object;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.command.stack.DeployRun;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.operations.access.api.Apis;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.applications.object.ClusterObjects;
import belt.operations.applications.object.ObjectFile;
import belt.operations.applications.object.ObjectPlan;
import belt.operations.applications.object.ObjectProblem;
import java.io.IOException;
import java.util.List;

/// `belt put`.
final class Put implements Command {
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("do not wait for the services to converge");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.AUTOMATE,
                        "put",
                        "Apply service, network and node specs from a JSON file")
                .arguments("FILE|-")
                .options(detach)
                .example("belt put -", "read standard input, as recorded playbooks do")
                .note(
                        "The file contains networks, services and nodes keyed by name, with specs in the format"
                                + " that docker inspect prints. Objects that are not in the file are unchanged. Applying the"
                                + " same file again has no effect.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterObjects objects = read(call, call.argument(0));
        Apis apis = call.apis();
        ObjectPlan plan = ObjectPlan.of(objects, apis.manager().client());
        Deployment deployment =
                new ApplicationsWiring(call.invocation())
                        .deployer()
                        .check(List.of(plan.stack()), plan.forecast(apis.recentManager()));
        return Execution.of(call, plan.planned())
                .unlessUnchanged(call.out()::nothingToDo)
                .showing(call.out()::plan)
                .guarded(() ->
                        new ApplicationsWiring(call.invocation())
                                .confirmInheritedPorts(
                                        plan.stack().services().toList(), call.risks()))
                .deploying(deployment, RelocationGuard::confirm)
                .run(() -> {
                    plan.run(deployment, apis);
                    new RelocationGuard(call, deployment.relocation()).reassignClaims();
                    DeployRun.await(
                            call,
                            plan.stack(),
                            objects.services().keySet(),
                            call.has(detach)
                                    ? DeploymentWait.Until.ACCEPTED
                                    : DeploymentWait.Until.CONVERGED);
                });
    }

    private static ClusterObjects read(Call call, String file) {
        try {
            byte[] text =
                    file.equals("-")
                            ? LimitedInput.read(
                                    "standard input", call.io().in(), LimitedInput.TEXT_BYTES)
                            : LimitedInput.read(call.io().path(file), LimitedInput.TEXT_BYTES);
            return ObjectFile.read(text, file);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    ObjectProblem.UNREADABLE,
                    "cannot read " + file + ": " + FileFailure.reason(e),
                    e);
        }
    }
}
