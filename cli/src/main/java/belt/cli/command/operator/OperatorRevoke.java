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
import belt.operations.access.operator.Revocation;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.monitor.MonitorStack;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.PlannedChange;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// `belt operator revoke`.
final class OperatorRevoke implements Command {
    private final Opt<String> certificate =
            Opt.of("--certificate", "FILE", text -> text)
                    .help("this certificate, also one that is not listed");

    private final Opt<List<String>> keep =
            Opt.commaList("--keep", "NAME")
                    .help("do not revoke this operator, whom the revoked one created");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "operator revoke",
                        "Take an operator's access to the cluster away")
                .arguments("[NAME]")
                .options(certificate, keep)
                .example("belt operator revoke ada", "ada, and the operators that she created")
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

    private int revoke(Call call, Operators operators, String name) throws InterruptedException {
        Revocation revocation = operators.planRevocation(name, call.get(keep));
        var applications =
                new ApplicationsWiring(ClusterContext.of(call.invocation(), call.cluster()));
        MonitorStack monitor = applications.monitor(call.apis().manager().client());
        Optional<MonitorStack.Location> prometheus =
                revocation.coversAdmin() ? monitor.findPrometheus() : Optional.empty();
        var counts = new LinkedHashMap<String, Integer>();
        revocation.certificates().forEach(each -> counts.merge(each.name(), 1, Integer::sum));
        var changes = new ArrayList<PlannedChange>();
        counts.forEach((each, count) ->
                changes.add(
                        PlannedChange.remove(
                                "operator", each, "revoke " + Words.count(count, "certificate"))));
        if (changes.isEmpty() && operators.hasKeysLeft()) {
            changes.add(
                    PlannedChange.remove(
                            "operator", name, "take revoked SSH keys from the machines"));
        }
        Optional<MonitorStack.Location> redeployed =
                prometheus.filter(_ ->
                        revocation.certificates().stream().anyMatch(OperatorSummary::isMonitor)
                                || monitor.certificate().isRevoked());
        redeployed.ifPresent(_ ->
                changes.add(PlannedChange.update("stack", MonitorStack.NAME, "new certificate")));
        if (changes.isEmpty()) {
            call.out().nothingToDo();
            return Exit.DONE;
        }
        revocation.warnings().forEach(call.out()::warn);
        if (revocation.coversAdmin() && call.cluster().read(MonitorStack.PASSWORD).isPresent()) {
            call.out()
                    .warn(
                            "admins know the monitor's passwords; replace them with: belt cluster rotate-keys monitor");
        }
        return Execution.of(call, changes)
                .run(() -> {
                    List<String> others =
                            counts.keySet().stream().filter(each -> !each.equals(name)).toList();
                    if (!others.isEmpty()) {
                        call.out()
                                .say(
                                        "also revoking what "
                                                + name
                                                + " created or was given: "
                                                + String.join(", ", others));
                    }
                    try {
                        operators.revoke(name, call.get(keep), lock(call));
                    } finally {
                        if (redeployed.isPresent()) {
                            redeploy(call, monitor, redeployed.get());
                        }
                    }
                    call.out().result(Result.of("operator", name, "revoked"), name);
                    if (revocation.coversAdmin()) {
                        call.out().next("belt cluster rotate-keys");
                    }
                });
    }

    /// A failure does not fail the revocation. It is expected when admins revoke themselves.
    private static void redeploy(Call call, MonitorStack monitor, MonitorStack.Location location)
            throws InterruptedException {
        try {
            monitor.redeployment(location)
                    .execute(new ApplicationsWiring(call.invocation()).stackRun());
        } catch (BeltException e) {
            call.out()
                    .warn(
                            "Prometheus did not get a new certificate (%s); run: belt monitor up --port %d %s"
                                    .formatted(e.getMessage(), location.port(), location.node()));
        }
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
