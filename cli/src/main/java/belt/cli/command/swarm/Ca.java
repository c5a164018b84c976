package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.cli.term.Interrupts;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// `belt swarm ca`: the root certificate of the nodes' CA, and its replacement.
final class Ca implements Command {
    private final Opt<Boolean> rotate = Opt.flag("--rotate").help("rotate the CA");
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("do not wait for the rotation to finish");

    private final CaOptions own = new CaOptions();

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "swarm ca",
                        "Show or rotate the CA that issues node certificates")
                .options(rotate, detach)
                .options(own.opts())
                .example("belt swarm ca", "print the root certificate")
                .example(
                        "belt swarm ca --rotate",
                        "generate a new CA and reissue all node certificates")
                .example(
                        "belt swarm ca --rotate --ca-cert ca.pem --ca-key ca-key.pem",
                        "switch to your own CA")
                .note(
                        "Rotation does not affect tasks or connections, but it replaces the join tokens. A manager"
                                + " that is down blocks the rotation until it recovers or you run belt node rm NODE. The"
                                + " Docker API uses separate certificates, which you manage with belt cert.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        CaOptions.Choice given = own.read(call);
        if (!given.ca().certificate().isEmpty() && !call.has(rotate)) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS, "--ca-cert needs --rotate");
        }
        Apis apis = call.apis();
        ClusterClient manager = apis.manager().client();
        if (!call.has(rotate)) {
            print(call, manager.cluster().rootPem());
            return Exit.DONE;
        }
        return Execution.planned(
                        call,
                        () ->
                                List.of(
                                        PlannedChange.update(
                                                "cluster",
                                                call.cluster().name(),
                                                Phrase.of(
                                                        "ca.rotate",
                                                        "replace the CA: new certificates for {0} nodes, new join tokens",
                                                        manager.nodes().list().size()))))
                .run(() -> {
                    manager.cluster().rotateCa(given.ca(), given.signers());
                    if (call.has(detach)) {
                        call.out().answer(Result.of("ca", call.cluster().name(), "rotating"));
                    } else {
                        await(call);
                    }
                });
    }

    private static void await(Call call) throws InterruptedException {
        String root;
        try (Progress progress = call.progress("ca");
                Interrupts.Scope scope = call.interrupts().watching("belt op attach ca")) {
            scope.interruptible(true);
            root = new AccessWiring(call.invocation()).caRotation().await(progress);
        }
        print(call, root);
        call.out().next("belt swarm join-token worker");
    }

    private static void print(Call call, String root) {
        call.out()
                .answer(
                        Result.of("ca", call.cluster().name()).with("certificate", root.strip()),
                        root.strip());
    }
}
