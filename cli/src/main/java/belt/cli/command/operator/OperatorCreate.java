package belt.cli.command.operator;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.OperatorSummary;
import belt.core.BeltException;
import belt.operations.access.AccessWiring;
import belt.operations.access.operator.Operators;
import belt.operations.access.operator.Revocation;
import belt.operations.machines.MachinesWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.pki.Operator;
import belt.pki.OperatorRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// `belt operator create`: a certificate for another person or a program.
final class OperatorCreate implements Command {
    private static final int YEAR = 365;

    static final Opt<Boolean> PRINT_CREDENTIAL =
            Opt.flag("--print-credential")
                    .help(
                            "print a secret for belt use --import or BELT_CREDENTIAL, instead of creating a directory");

    private final Opt<OperatorRole> role =
            Opt.of("--role", "ROLE", text -> Globals.choice(OperatorRole.values(), text))
                    .help("role to grant: admin, deploy, read or metrics");
    private final Opt<Integer> days =
            Opt.number("--days", "DAYS").orElse(YEAR).help("how long the certificate is valid");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "operator create",
                        "Give another person or program access to the cluster")
                .arguments("NAME")
                .options(role, days, PRINT_CREDENTIAL)
                .example(
                        "belt operator create ada --role read",
                        "allow ada to view services and logs")
                .example(
                        "belt operator create ci --role deploy --days 90",
                        "allow ci to change services, networks and secrets for 90 days")
                .example(
                        "belt operator create ci --role deploy --print-credential",
                        "print a single secret for a CI pipeline")
                .note(
                        "This command prints the path of a directory to give to the operator. The operator can run"
                                + " belt in that directory, or set DOCKER_CERT_PATH to its .belt/CLUSTER/certs. The"
                                + " directory contains a private key and, for an admin, an SSH key for the machines. For the"
                                + " permissions of each role, see belt help operators.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String name = call.argument(0);
        Operators.checkName(name);
        OperatorRole given =
                call.find(role)
                        .orElseThrow(() ->
                                new BeltException.InvalidInput(
                                                RequestProblem.BAD_VALUE,
                                                "operator " + name + " needs a role")
                                        .withDetail(
                                                "--role must be admin, deploy, read or metrics"));
        return issue(call, new Operator(name, given), call.get(days), "created");
    }

    /// Issues a certificate and prints the folder that contains it.
    ///
    /// @param valid in days
    static int issue(Call call, Operator operator, int valid, String outcome)
            throws InterruptedException {
        String name = operator.name();
        if (valid < 1) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "--days must be at least 1, not " + valid);
        }
        if (call.has(PRINT_CREDENTIAL) && operator.role() == OperatorRole.METRICS) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "--print-credential supports only the admin, deploy and read roles, not "
                            + operator.role());
        }
        var context = ClusterContext.of(call.invocation(), call.cluster());
        List<OperatorSummary> replaced = replaced(call, context, operator);
        var changes = new ArrayList<PlannedChange>();
        changes.add(
                PlannedChange.create(
                        "operator",
                        name,
                        Phrase.of("operator.create", "{0}, {1|day}", operator.role(), valid)));
        replaced.forEach(each ->
                changes.add(
                        PlannedChange.remove(
                                "operator",
                                each.name(),
                                Phrase.of(
                                        "operator.replace-role",
                                        "revoke the certificate with role {0}",
                                        each.role()))));
        return Execution.of(call, changes)
                .run(() -> {
                    Operators operators = new AccessWiring(context).operators();
                    LockedRun lock =
                            LockedRun.toPlan(call, context, "operator create").deliveringKeys();
                    if (call.has(PRINT_CREDENTIAL)) {
                        String credential =
                                operators
                                        .createCredential(operator, Duration.ofDays(valid), lock)
                                        .reveal();
                        call.out()
                                .result(
                                        Result.of("operator", name, outcome)
                                                .with("credential", credential),
                                        credential);
                    } else {
                        String folder =
                                operators
                                        .create(operator, Duration.ofDays(valid), lock)
                                        .folder()
                                        .toString();
                        call.out()
                                .result(
                                        Result.of("operator", name, outcome).with("folder", folder),
                                        folder);
                    }
                    replaced.forEach(each ->
                            call.out()
                                    .say(
                                            "revoking the "
                                                    + each.role()
                                                    + " certificate of "
                                                    + each.name()));
                    if (!replaced.isEmpty()) {
                        operators.revoke(replaced, lock);
                    } else {
                        operators.retryRevocations(operator, lock);
                    }
                    call.out().next(next(context, operator));
                });
    }

    /// The certificates that a lower role replaces.
    private static List<OperatorSummary> replaced(
            Call call, ClusterContext context, Operator operator) throws InterruptedException {
        try {
            Revocation lowering = new AccessWiring(context).operators().planLowering(operator);
            lowering.warnings().forEach(call.out()::warn);
            return lowering.certificates();
        } catch (BeltException.MissingCredentials _) {
            return List.of(); // issuing the certificate fails too, and explains why
        }
    }

    /// Only admins can open a cloud's firewall for themselves.
    private static String next(ClusterContext context, Operator operator) {
        var machines = new MachinesWiring(context);
        boolean needsRange =
                operator.role() != OperatorRole.ADMIN
                        && !machines.keptRules().providers().isEmpty()
                        && machines.operatorRanges().recorded().stream()
                                .noneMatch(range -> range.operator().equals(operator.name()));
        return needsRange
                ? "belt firewall apply --operator " + operator.name() + " --api-cidr RANGE"
                : "belt operator ls";
    }
}
