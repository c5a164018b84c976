package belt.cli.command.cert;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.Words;
import belt.operations.Progress;
import belt.operations.certificate.CertificateInspector;
import belt.operations.certificate.CertificateStatus;
import belt.operations.cluster.ClusterContext;
import belt.operations.cluster.ClusterKeys;
import belt.operations.machine.MachineOperations;
import belt.operations.machine.OutcomeSummary;
import belt.operations.node.NodeProvisioning;
import belt.provider.Machine;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// `belt cert renew`.
final class CertRenew implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.NODES, "cert renew", "Give operator and nodes new certificates")
                .nodeArguments("[NODE…]")
                .example("belt cert renew", "those that end within 30 days or are not good")
                .example("belt cert renew node1", "this one, however young its certificate is")
                .note(
                        "Nodes get theirs over SSH, so that it works when all have expired. Tasks keep running. The cluster's CA stays.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        List<Machine> nodes = CertStatus.nodes(call, clusterContext);
        List<CertificateStatus> bad =
                new CertificateInspector(clusterContext)
                        .recorded(nodes).stream().filter(each -> !each.good()).toList();
        boolean client =
                bad.stream().anyMatch(each -> each.kind() == CertificateStatus.Kind.CLIENT);
        List<Machine> due = call.arguments().isEmpty() ? due(nodes, bad) : nodes;
        if (call.planning()) {
            if (client) {
                call.out().plan("~ certificate operator  a new one");
            }
            due.forEach(node -> call.out().plan("~ certificate " + node.name() + "  a new one"));
            return Exit.DONE;
        }
        if (!client && due.isEmpty()) {
            call.out().nothingToDo();
            return Exit.DONE;
        }
        if (!due.isEmpty()) {
            call.prompt()
                    .confirm(
                            "Renew the certificates of "
                                    + Words.count(due.size(), "node")
                                    + " in "
                                    + clusterContext.cluster().name()
                                    + "?");
        }
        try (var _ = call.interrupts().during(call.again());
                var _ = MachineOperations.lock(clusterContext, "cert renew");
                Progress progress = call.progress("cert renew")) {
            if (client) {
                new ClusterKeys(clusterContext.cluster(), call.io().clock())
                        .renewClientCertificate(System.getProperty("user.name", "operator"));
            }
            progress.expect(due.size());
            OutcomeSummary.require(
                    new NodeProvisioning(clusterContext, progress)
                            .withFreshCertificates()
                            .provision(due),
                    "got no new certificate");
        }
        if (client) {
            call.out().result(Result.of("certificate", "operator", "renewed"));
            call.out().say("your own certificate is new");
        }
        due.forEach(node -> call.out().result(Result.of("certificate", node.name(), "renewed")));
        call.out().next("belt cert verify");
        return Exit.DONE;
    }

    private static List<Machine> due(List<Machine> nodes, List<CertificateStatus> bad) {
        Set<String> names =
                bad.stream()
                        .filter(each -> each.kind() == CertificateStatus.Kind.SERVER)
                        .map(CertificateStatus::owner)
                        .collect(Collectors.toSet());
        return nodes.stream().filter(node -> names.contains(node.name())).toList();
    }
}
