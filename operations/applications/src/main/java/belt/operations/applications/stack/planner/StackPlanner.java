package belt.operations.applications.stack.planner;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.TypedResource;
import belt.model.dns.DnsSettings;
import belt.model.state.ProjectPreview;
import belt.operations.applications.bind.AdoptedBinds;
import belt.operations.applications.bind.BindState;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.applications.service.JobStart;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.PortExposure;
import belt.operations.applications.stack.ProjectContext;
import belt.operations.applications.stack.StackChecks;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.VolumeState;
import belt.operations.applications.stack.claim.ClaimPlan;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.image.KnownImages;
import belt.operations.applications.stack.image.PublishedImages;
import belt.operations.applications.stack.mount.HomeBinds;
import belt.operations.applications.stack.mount.StackBinds;
import belt.operations.applications.stack.plan.FileVersions;
import belt.operations.applications.stack.plan.ImageStep;
import belt.operations.applications.stack.plan.ImageSteps;
import belt.operations.applications.stack.plan.ReleaseState;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackBuilds;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.applications.stack.release.ReleasePlanning;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Plans the deployment of a stack: its claims, the versions of its secrets and configs, its images, and the differences from the cluster.
/// Changes nothing.
public final class StackPlanner {
    /// @param joining machines that will be nodes by the time the plan runs
    /// @param ignored services whose ports and routes do not conflict with the stack's, because the caller removes or checks them
    public record Options(
            Leftovers leftovers,
            Images.Resolve resolve,
            List<PlannedNode> joining,
            Predicate<ServiceSummary> ignored) {
        public Options(Leftovers leftovers, Images.Resolve resolve) {
            this(leftovers, resolve, List.of(), _ -> false);
        }
    }

    private final Reporter out;
    private final Images images;
    private final ProjectContext project;
    private final AdoptedBinds adopted;
    private final @Nullable PreviewStack preview;

    public StackPlanner(Reporter out, Images images) {
        this(out, images, ProjectContext.NONE);
    }

    public StackPlanner(Reporter out, Images images, ProjectContext project) {
        this(out, images, project, AdoptedBinds.NONE, null);
    }

    private StackPlanner(
            Reporter out,
            Images images,
            ProjectContext project,
            AdoptedBinds adopted,
            @Nullable PreviewStack preview) {
        this.preview = preview;
        this.adopted = adopted;
        this.project = project;
        this.out = out;
        this.images = images;
    }

    public StackPlanner adopting(AdoptedBinds binds) {
        return new StackPlanner(out, images, project, binds, preview);
    }

    public boolean isPreviewing() {
        return preview != null;
    }

    public StackPlanner previewing(PreviewStack other) {
        return new StackPlanner(out, images, project, adopted, other);
    }

    /// @throws BeltException if the cluster would refuse a step
    public StackPlan plan(ClusterClient manager, StackSpec read, LiveStack all, Options options)
            throws InterruptedException {
        StackSpec stack =
                HomeBinds.keepDeployed(
                        manager, PublishedImages.preferPulled(manager, read), all, out);
        StackBinds binds =
                StackBinds.of(
                        PortExposure.resolve(stack, all, out),
                        adopted.addTo(bindState(manager, stack, all), stack.name()),
                        out);
        StackSpec mounted = preview == null ? binds.stack() : preview.confine(binds.stack());
        StackPlan plan =
                binds.addTo(
                        planObjects(
                                manager,
                                AnonymousVolumes.assumeDeployed(mounted, all),
                                all,
                                options),
                        manager);
        return preview == null ? plan : preview.addTo(plan);
    }

    /// A preview comes from the directory of its source, but neither is the other under a new name.
    private BindState bindState(ClusterClient manager, StackSpec stack, LiveStack live) {
        BindState state = BindState.read(manager, live.services(), stack.source().binds());
        Predicate<String> own = volume -> volume.startsWith(stack.name() + "_");
        if (preview != null) {
            return state.only(own);
        }
        if (state.volumes().stream().allMatch(own)) {
            return state;
        }
        // Includes the removed ones, because a rehearsal may have ended since the volumes were
        // read.
        List<TypedResource<ProjectPreview>> previews =
                manager.resources().list(ProjectPreview.KIND);
        return state.only(
                own.or(volume ->
                        previews.stream().noneMatch(each -> volume.startsWith(each.name() + "_"))));
    }

    private StackPlan planObjects(
            ClusterClient manager, StackSpec stack, LiveStack all, Options options)
            throws InterruptedException {
        LiveStack live = all.withoutServices(options.ignored());
        manager.services().requireSupport(stack.services().values());
        // before registries are queried, which can take long
        StackChecks.checkNames(stack, all, project.inactive());
        StackChecks.check(stack, live, options.leftovers());
        // `belt up` checks against its cluster file, whose settings may not be stored yet.
        if (options.leftovers() != Leftovers.REMOVE_OWN) {
            stack.requireWildcardZones(
                    () -> manager.resources().find(DnsSettings.KIND, DnsSettings.NAME));
        }
        StackChecks.checkContainers(stack, all);
        StackChecks.checkNodePorts(stack.mergedWith(all), all, manager.services()::reservedPorts);
        ReleaseState state =
                stack.isPartial()
                        ? ReleaseState.EMPTY
                        : ReleaseState.read(manager, stack.name(), all);
        ClaimPlan claims =
                claims(
                        stack,
                        VolumeState.read(manager, all.services(), stack.services().values())
                                .withJoining(options.joining())
                                .withReleases(state.history()),
                        options.leftovers(),
                        all.of(stack.name()).services().stream()
                                .filter(options.ignored())
                                .map(ServiceSummary::name)
                                .toList());
        StackSpec versioned =
                FileVersions.resolve(claims.applyTo(stack), live, manager.files()::hasContent);
        KnownImages known = KnownImages.read(manager, versioned, state.withKnownImages(), live);
        Set<String> pulled = images.demanded(versioned, known);
        StackSpec pinned =
                StackBuilds.resolve(
                        manager,
                        images.resolve(manager, versioned, known, options.resolve(), pulled),
                        live);
        ReleasePlanning releases = ReleasePlanning.of(manager, pinned, all, state, project);
        StackPlan compared = StackPlan.compare(releases.stack(), live, options.leftovers());
        // Logins precede the services, because the plan may wait for one that cannot pull its
        // image.
        var afterBuilds =
                new ArrayList<StackStep>(
                        images.logins().refreshSteps(stack, live, ImageStep.RefreshLogin::new));
        afterBuilds.addFirst(
                ImageSteps.inspection(pinned.mergedWith(live), live, options.resolve()));
        afterBuilds.add(ImageSteps.recording(pinned, known, pulled));
        return releases.addTo(
                withReruns(manager, live, claims.addTo(releases.retaining(manager, compared))),
                afterBuilds);
    }

    /// The plan of `belt up` for a cluster that does not exist yet.
    public StackPlan planNew(StackSpec stack, List<PlannedNode> nodes) {
        StackBinds binds =
                StackBinds.of(
                        PortExposure.resolve(stack, LiveStack.NOTHING, out), BindState.EMPTY, out);
        return binds.addTo(planNewObjects(binds.stack(), nodes), Set.of());
    }

    private StackPlan planNewObjects(StackSpec stack, List<PlannedNode> nodes) {
        Leftovers leftovers = stack.isPartial() ? Leftovers.PRUNE : Leftovers.REMOVE_OWN;
        StackChecks.checkOwn(stack, LiveStack.NOTHING, leftovers);

        ClaimPlan claims =
                claims(stack, VolumeState.EMPTY.withJoining(nodes), leftovers, List.of());
        var steps =
                new ArrayList<>(
                        claims.addTo(
                                        StackPlan.compare(
                                                claims.applyTo(stack),
                                                LiveStack.NOTHING,
                                                leftovers))
                                .steps());
        steps.addFirst(new StackStep.ResolveReferences(stack));
        return ReleasePlanning.ofNew(stack, project)
                .addTo(
                        new StackPlan(stack.name(), steps),
                        List.of(
                                ImageSteps.inspection(
                                        stack, LiveStack.NOTHING, Images.Resolve.ALWAYS),
                                ImageSteps.recording(
                                        stack,
                                        KnownImages.NONE,
                                        images.demanded(stack, KnownImages.NONE))));
    }

    private ClaimPlan claims(
            StackSpec stack, VolumeState state, Leftovers leftovers, List<String> removedByCaller) {
        ClaimPlan claims =
                ClaimPlan.of(stack, state, leftovers, removedByCaller, project.inactive());
        claims.notices().forEach(out::warnOnce);
        return claims;
    }

    /// An unchanged job that has failed runs again before the services that wait for it: the cause may have been fixed elsewhere.
    private static StackPlan withReruns(ClusterClient manager, LiveStack live, StackPlan plan) {
        var steps = new ArrayList<StackStep>();
        var seen = new HashSet<String>();
        for (StackStep step : plan.steps()) {
            if (step instanceof ServiceStep.Await wait
                    && !wait.changed()
                    && seen.add(wait.dependency().service())) {
                live.service(wait.dependency().service())
                        .filter(job -> JobStart.hasFailed(manager, job))
                        .ifPresent(job -> steps.add(new ServiceStep.RerunJob(job)));
            }
            steps.add(step);
        }
        return new StackPlan(plan.stack(), steps);
    }
}
