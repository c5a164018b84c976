package belt.cli.command.up;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.LockedRun;
import belt.cli.command.LockoutWatch;
import belt.cli.command.Opt;
import belt.cli.command.PlanHeading;
import belt.cli.command.Spec;
import belt.cli.command.UnusedOptions;
import belt.cli.command.stack.DeployRun;
import belt.core.BeltException;
import belt.model.group.GroupLabels;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.compose.Reading;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.diagnosis.DiagnosisWiring;
import belt.operations.diagnosis.doctor.JoinCheck;
import belt.operations.machines.MachinesWiring;
import belt.operations.up.ComposePart;
import belt.operations.up.CurrentState;
import belt.operations.up.Feasibility;
import belt.operations.up.UpWiring;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.state.ClusterState;
import belt.provider.ProviderType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// `belt up`.
final class Up implements Command {
    private final Opt<Boolean> registryAuth =
            Opt.flag("--with-registry-auth")
                    .help(
                            "send your registry credentials to the nodes for images in Compose files");

    private final Opt<Boolean> render =
            Opt.flag("--render")
                    .help(
                            "print the cluster file with its template and variables resolved, and exit");
    private final Opt<Boolean> showSecrets =
            Opt.flag("--show-secrets")
                    .help("with --render, include the values that may be secrets");

    private final StarterOptions starter = new StarterOptions();
    private final UpRounds.PlanExecutor executor;

    Up(UpRounds.PlanExecutor executor) {
        this.executor = executor;
    }

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(Spec.Group.START, "up", "Create or update a cluster from a cluster file")
                        .target(Spec.Target.NAMED_CLUSTER)
                        .askingManager()
                        .arguments(FileArgument.SYNTAX)
                        .executingItsPlan()
                        .options(registryAuth, DeployRun.NO_SNAPSHOT, render, showSecrets)
                        .example("belt up", "apply belt.yaml in the current directory")
                        .example("belt up quickstart", "start the bundled example")
                        .example(
                                "belt up --server admin@203.0.113.7",
                                "write belt.yaml for a server, then apply it")
                        .example("belt up -y prod.yaml", "apply a file without prompting")
                        .example("belt up --plan", "preview the changes")
                        .note(
                                "belt applies the file and waits until every service is running. Run the command again to"
                                        + " apply edits or resume after an interruption. Settings that are not defined in"
                                        + " the file are reported and preserved, except that Compose services are reset to match their"
                                        + " Compose files. For the file format, see belt help belt.yaml.")
                        .note(
                                "In a Compose project without belt.yaml, belt asks where to run it and writes the file."
                                        + " Use --provider or --server to answer in advance. With -y alone, belt uses this computer.");
        return starter.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.given(render) && call.has(render)) {
            call.out()
                    .document(
                            FileArgument.read(call).source().rendered().data(call.has(showSecrets)),
                            "yaml");
            return Exit.DONE;
        }
        UnusedOptions.rejectLimits(call); // before belt.yaml is written
        ClusterFile file =
                StarterFile.offer(call, starter).orElseGet(() -> FileArgument.read(call));
        starter.requireConsistent(call, file);
        try {
            return run(call.onClusterOf(file), file);
        } catch (BeltException e) {
            // The file has selected the cluster, and a rollback must not go to another one.
            e.remedy()
                    .filter(command -> command.matches("belt (compose|stack) rollback .*"))
                    .filter(_ ->
                            call.find(Globals.ENVIRONMENT).isEmpty()
                                    && !call.findClusterName().equals(Optional.of(file.name())))
                    .ifPresent(command ->
                            e.withRemedy(
                                    "belt -c " + file.name() + command.substring("belt".length())));
            throw e;
        }
    }

    private int run(Call call, ClusterFile file) throws InterruptedException {
        if (!call.workspace().clusters().contains(file.name())) {
            UnusedOptions.reject(call, Globals.NODES, "the cluster has no nodes yet");
        }
        UnusedOptions.requireKnownHost(call);
        PlanHeading.showEnvironment(call, file.source().project().environment());
        List<ProviderType> needs = FileProviders.of(call, file);
        ComposePart compose = readProject(call, file);
        if (call.has(DeployRun.NO_SNAPSHOT)) {
            compose.skipSnapshots();
        }
        PlanHeading.show(
                call, file.source().project(), compose.findCompose(), compose.definedServices());

        boolean fresh = !call.workspace().clusters().contains(file.name());
        ClusterState existing = fresh ? null : call.workspace().require(file.name());
        if (existing == null) {
            compose.requireNoClusterBase();
            Feasibility.check(file.largest(), CurrentState.NOTHING); // before anything is made
            new UpWiring(call.invocation()).namesakeCheck(file).check(file);
        } else {
            new AccessWiring(call.invocation(), existing).folderRefresh().run();
            LockoutWatch.of(call).requireAccess(existing);
        }

        if (call.access().writes()) {
            for (ProviderType provider : needs) {
                new MachinesWiring(call.invocation()).hostSetup().requireNoBlocker(provider);
            }
        }
        ClusterContext context =
                existing == null
                        ? begin(call, file)
                        : ClusterContext.of(call.invocation(), existing);
        Optional<UpRounds.Applied> applied =
                LockedRun.toPlan(call, context, FileArgument.holder(call))
                        .continuedBy(call.again())
                        .get(() -> {
                            Optional<UpRounds.Applied> result =
                                    new UpRounds(
                                                    call,
                                                    context,
                                                    sized(call, context, file, fresh),
                                                    compose,
                                                    needs,
                                                    fresh,
                                                    executor)
                                            .run();
                            // A new cluster to which nothing was applied has no directory.
                            if (call.access().writes() && (result.isPresent() || !fresh)) {
                                context.cluster().noteManagesDns(file.dns().isPresent());
                            }
                            return result;
                        });
        if (applied.isPresent()) {
            // without the lock: services may wait for machines that the autoscaler creates
            try (var _ = call.interrupts().during(call.again())) {
                awaitServices(call, context, compose, applied.get());
            } catch (BeltException e) {
                UpRounds.warn(call, applied.get().skipped());
                throw e;
            }
            applied.get().skipped().requireNone();
        }
        return Exit.DONE;
    }

    private ComposePart readProject(Call call, ClusterFile file) throws InterruptedException {
        Invocation invocation = call.invocation();
        if (!call.workspace().clusters().contains(file.name())) {
            return ComposePart.of(
                    invocation.environment(), invocation.out(), file, call.has(registryAuth));
        }
        return ComposePart.of(
                invocation.environment(),
                invocation.out(),
                file,
                call.has(registryAuth),
                project ->
                        Reading.storedNames(
                                new AccessWiring(invocation, call.workspace().require(file.name()))
                                        .apis()
                                        .recentManager(),
                                project));
    }

    private static void awaitServices(
            Call call, ClusterContext context, ComposePart compose, UpRounds.Applied applied)
            throws InterruptedException {
        Apis apis = new AccessWiring(context).apis();
        var services = new ArrayList<>(compose.allServices());
        if (applied.file().rules().service()) {
            services.addFirst(GroupLabels.SERVICE);
        }
        JoinCheck paths = new DiagnosisWiring(context).joinCheck(applied.joined());
        try (Progress progress = call.progress("up")) {
            new ApplicationsWiring(context)
                    .deploymentWait()
                    .await(
                            applied.stacks(),
                            services,
                            applied.skipped().names().isEmpty()
                                    ? DeploymentWait.Until.CONVERGED
                                    : DeploymentWait.Until.CONVERGED_ON_LIVE_NODES,
                            applied.changed(),
                            progress);
        }
        paths.report();

        if (!applied.changed() && applied.skipped().names().isEmpty() && !call.out().structured()) {
            call.out().line("nothing to do");
        }
        try {
            UpSummary.show(
                    call,
                    applied.file(),
                    compose,
                    context,
                    apis,
                    applied.changed(),
                    applied.skipped().names());
        } catch (BeltException.OperationFailed e) {
            for (StackPlan plan : applied.stacks()) {
                plan.recordFailure(apis, e);
            }
            throw e;
        }
    }

    private static ClusterFile sized(
            Call call, ClusterContext context, ClusterFile file, boolean fresh) {
        return fresh
                ? file.sized(Set.of())
                : new UpWiring(context).groups().sized(file, call.access().writes());
    }

    private static ClusterContext begin(Call call, ClusterFile file) {
        var context =
                ClusterContext.begin(
                        call.invocation(),
                        file.name(),
                        file.machines().getFirst().provider(),
                        Map.of());
        if (call.access().writes() && call.workspace().active().isEmpty()) {
            call.workspace().use(file.name());
        }
        return context;
    }
}
