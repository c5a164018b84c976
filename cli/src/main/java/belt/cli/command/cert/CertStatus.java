package belt.cli.command.cert;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.operations.access.AccessWiring;
import belt.operations.access.certificate.CertificateStatus;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.Nodes;
import belt.provider.Machine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// `belt cert status` and `belt cert verify`.
final class CertStatus implements Command {
    private final boolean live;

    /// @param live whether to ask the nodes, and not the records
    CertStatus(boolean live) {
        this.live = live;
    }

    @Override
    public Spec spec() {
        Spec spec =
                live
                        ? Spec.of(
                                        Spec.Group.NODES,
                                        "cert verify",
                                        "Check the certificates that nodes present")
                                .target(Spec.Target.MACHINES)
                                .nodeArguments("[NODE…]")
                                .example(
                                        "belt cert verify",
                                        "check the validity period, CA and address on all nodes")
                        : Spec.of(Spec.Group.NODES, "cert status", "Show when certificates expire")
                                .nodeArguments("[NODE…]")
                                .example(
                                        "belt cert status",
                                        "list operator, node and route certificates")
                                .note(
                                        "Nodes renew their certificates automatically. A node certificate is listed only if the node responds.");
        return spec.note("The exit code is 1 if any certificate has a problem.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        List<Machine> machines = nodes(call, clusterContext);
        var inspector = new AccessWiring(clusterContext).certificates();
        List<CertificateStatus> all =
                new ArrayList<>(
                        live ? inspector.presented(machines) : inspector.recorded(machines));
        if (!live && call.arguments().isEmpty()) {
            try {
                all.addAll(inspector.ofRoutes());
            } catch (BeltException e) {
                // Machines that form no cluster have no routes.
                if (all.stream().anyMatch(each -> each.kind() == CertificateStatus.Kind.NODE)) {
                    call.out().warn("cannot list the certificates of routes: " + e.getMessage());
                }
            }
        }
        call.out().list(view(call.io().clock()), all);
        boolean good = all.stream().allMatch(CertificateStatus::good);
        if (!good) {
            call.out()
                    .next(
                            inspector
                                    .findAdminRenewal()
                                    .filter(_ ->
                                            all.stream()
                                                    .anyMatch(each ->
                                                            !each.good()
                                                                    && each.kind()
                                                                            == CertificateStatus
                                                                                    .Kind.CLIENT))
                                    .orElseGet(() -> next(all)));
        }
        return good ? Exit.DONE : Exit.FAILED;
    }

    /// A new certificate helps where one was seen. belt's records may call a certificate good that a node does not present,
    /// so that such nodes are named.
    private String next(List<CertificateStatus> all) {
        List<CertificateStatus> bad =
                all.stream().filter(each -> !each.good() && !each.silent()).toList();
        if (bad.isEmpty()) {
            return "belt ls";
        }
        if (bad.stream().allMatch(each -> each.kind() == CertificateStatus.Kind.ROUTE)) {
            return "belt why " + ShellWords.quote(bad.getFirst().owner());
        }
        List<String> nodes =
                bad.stream()
                        .filter(each -> live && each.kind() == CertificateStatus.Kind.SERVER)
                        .map(CertificateStatus::owner)
                        .toList();
        return ("belt cert renew " + ShellWords.join(nodes)).strip();
    }

    /// The chosen machines; all nodes without a choice.
    static List<Machine> nodes(Call call, ClusterContext clusterContext)
            throws InterruptedException {
        if (!call.arguments().isEmpty()) {
            return call.selection().of(call.arguments());
        }
        return Nodes.all(clusterContext.cluster());
    }

    private static View<CertificateStatus> view(InstantSource clock) {
        Instant now = clock.instant();
        return View.<CertificateStatus>of("certificate", CertificateStatus::owner)
                .column("NAME", CertificateStatus::owner)
                .column("CERTIFICATE", each -> word(each.kind()))
                .column("VALID UNTIL", each -> each.end().map(end -> end.toString()).orElse("-"))
                .column("LEFT", each -> each.end().map(end -> left(now, end)).orElse("-"))
                .column("STATE", each -> each.good() ? "good" : each.problem())
                .tinted(each -> each.good() ? Tint.GOOD : Tint.BAD)
                .data(CertStatus::data);
    }

    private static String left(Instant now, Instant end) {
        return Math.max(0, Duration.between(now, end).toDays()) + " days";
    }

    private static String word(CertificateStatus.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Object> data(CertificateStatus status) {
        var data = new LinkedHashMap<String, Object>();
        data.put("name", status.owner());
        data.put("certificate", word(status.kind()));
        data.put("validUntil", status.end().map(Instant::toString).orElse(""));
        data.put("good", status.good());
        data.put("problem", status.problem());
        return data;
    }
}
