package belt.cli.command.cert;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.Words;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.certificate.CertificateStatus;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.MembershipWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `belt cert renew`.
final class CertRenew implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.NODES, "cert renew", "Renew operator and node certificates")
                .target(Spec.Target.MACHINES)
                .askingManager()
                .nodeArguments("[NODE…]")
                .example(
                        "belt cert renew",
                        "renew certificates that are invalid or expire within 30 days")
                .example(
                        "belt cert renew node1",
                        "renew node1's certificate regardless of its expiration date")
                .note(
                        "Node certificates are installed over SSH, so renewal works even if every node's certificate has expired."
                                + " Tasks keep running, and the cluster's CA does not change.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        List<Machine> nodes = CertStatus.nodes(call, clusterContext);
        var inspector = new AccessWiring(clusterContext).certificates();
        List<CertificateStatus> bad =
                inspector.recorded(nodes).stream().filter(each -> !each.good()).toList();
        boolean clientDue =
                bad.stream().anyMatch(each -> each.kind() == CertificateStatus.Kind.CLIENT);
        Optional<String> byAdmin = inspector.findAdminRenewal().filter(_ -> clientDue);
        boolean client = clientDue && byAdmin.isEmpty();
        List<Machine> due = call.arguments().isEmpty() ? due(nodes, bad) : nodes;
        if (byAdmin.isPresent()) {
            String problem = "this cluster directory cannot renew its own certificate";
            if (due.isEmpty()) {
                throw new BeltException.InvalidInput(OperateProblem.NO_CA, problem)
                        .withDetail("an admin must issue a new certificate")
                        .withRemedy(byAdmin.get());
            }
            call.out().warn(problem + ": ask an admin to run " + byAdmin.get());
        }
        List<String> renewed =
                Stream.concat(
                                Stream.of("operator").filter(_ -> client),
                                due.stream().map(Machine::name))
                        .toList();
        return Execution.of(
                        call,
                        renewed,
                        name -> PlannedChange.update("certificate", name, Phrase.note("a new one")))
                .unlessUnchanged(call.out()::nothingToDo)
                .checking(() -> confirm(call, due))
                .locking(clusterContext, "cert renew")
                .run(() -> {
                    List<? extends Outcome<?>> outcomes;
                    List<Machine> done;
                    try (Progress progress = call.progress("cert renew")) {
                        if (client) {
                            new ClusterKeys(clusterContext.cluster(), call.io().clock())
                                    .renewClientCertificate(
                                            System.getProperty("user.name", "operator"));
                        }
                        progress.expect(due.size());
                        outcomes =
                                new MachinesWiring(clusterContext)
                                        .provisioning(progress)
                                        .withRunningMachines()
                                        .withFreshCertificates()
                                        .provision(due);
                        Set<String> failed = OutcomeSummary.failed(outcomes);
                        done = due.stream().filter(node -> !failed.contains(node.name())).toList();
                        new MembershipWiring(clusterContext).expiredNodes(progress).readmit(done);
                    }
                    if (client) {
                        call.out().result(Result.of("certificate", "operator", "renewed"));
                        call.out().say("your certificate was renewed");
                    }
                    done.forEach(node ->
                            call.out().result(Result.of("certificate", node.name(), "renewed")));
                    OutcomeSummary.remember(clusterContext.cluster(), outcomes);
                    OutcomeSummary.require(outcomes, "did not receive a new certificate");
                    call.out().next("belt cert verify");
                });
    }

    private static List<Machine> due(List<Machine> nodes, List<CertificateStatus> bad) {
        Set<String> names =
                bad.stream()
                        .filter(each ->
                                each.kind() == CertificateStatus.Kind.SERVER
                                        || each.kind() == CertificateStatus.Kind.NODE)
                        .map(CertificateStatus::owner)
                        .collect(Collectors.toSet());
        return nodes.stream().filter(node -> names.contains(node.name())).toList();
    }

    private static void confirm(Call call, List<Machine> due) {
        if (!due.isEmpty()) {
            call.prompt()
                    .confirm(
                            "Renew the certificates of "
                                    + Words.count(due.size(), "node")
                                    + " in "
                                    + call.cluster().name()
                                    + "?");
        }
    }
}
