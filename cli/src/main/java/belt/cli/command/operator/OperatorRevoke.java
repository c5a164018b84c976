package belt.cli.command.operator;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.OperatorSummary;
import belt.core.BeltException;
import belt.core.Words;
import belt.operations.access.AccessWiring;
import belt.operations.access.operator.Operators;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.PlannedChange;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// `belt operator revoke`.
final class OperatorRevoke implements Command {
    private final Opt<String> certificate =
            Opt.of("--certificate", "FILE", text -> text)
                    .help("this certificate, also one that is not listed");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "operator revoke",
                        "Take an operator's access to the cluster away")
                .arguments("[NAME]")
                .options(certificate)
                .example("belt operator revoke ada", "every certificate with that name")
                .example(
                        "belt operator revoke --certificate lost/cert.pem",
                        "a copy that got into wrong hands")
                .note(
                        "Nodes refuse it from the next request on, also on connections that are open. Nodes that are cut off"
                                + " learn of it when they are back. An admin's SSH key is taken from every machine.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Optional<String> file = call.find(certificate);
        if (file.isPresent() == !call.arguments().isEmpty()) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "give either an operator's name or --certificate");
        }
        Operators operators =
                new AccessWiring(ClusterContext.of(call.invocation(), call.cluster())).operators();
        return file.isPresent()
                ? revokeFile(call, operators, file.get())
                : revoke(call, operators, call.argument(0));
    }

    private static int revoke(Call call, Operators operators, String name)
            throws InterruptedException {
        List<OperatorSummary> valid = operators.valid(name);
        if (valid.isEmpty() && !operators.hasKeysLeft()) {
            call.out().nothingToDo();
            return Exit.DONE;
        }
        return Execution.of(
                        call,
                        PlannedChange.remove(
                                "operator",
                                name,
                                valid.isEmpty()
                                        ? "take revoked SSH keys from the machines"
                                        : "revoke " + Words.count(valid.size(), "certificate")))
                .run(() -> {
                    operators.revoke(valid, lock(call));
                    if (valid.stream().anyMatch(each -> each.role().equals("admin"))) {
                        call.out()
                                .warn(
                                        "a backup that "
                                                + name
                                                + " has made, or a folder from belt adopt, holds the cluster's own keys, and those still work");
                    }
                    call.out().result(Result.of("operator", name, "revoked"), name);
                });
    }

    private static int revokeFile(Call call, Operators operators, String file)
            throws InterruptedException {
        X509Certificate found = operators.read(call.io().directory().resolve(file));
        return Execution.of(call, PlannedChange.remove("certificate", file, "revoke"))
                .run(() -> {
                    operators.revoke(
                            found, System.getProperty("user.name", "operator"), lock(call));
                    call.out().result(Result.of("certificate", file, "revoked"), file);
                });
    }

    private static LockedRun lock(Call call) {
        return LockedRun.toPlan(
                        call,
                        ClusterContext.of(call.invocation(), call.cluster()),
                        "operator revoke")
                .deliveringKeys();
    }
}
