package belt.operations.applications;

import belt.client.ClusterClient;
import belt.core.Secret;
import belt.model.ServiceSpec;
import belt.model.deploy.TimeLimit;
import belt.operations.access.AccessWiring;
import belt.operations.applications.adoption.Adopter;
import belt.operations.applications.deploy.Consent;
import belt.operations.applications.deploy.Deployer;
import belt.operations.applications.deploy.DeploymentOperations;
import belt.operations.applications.deploy.DeploymentPorts;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.applications.deploy.PortRules;
import belt.operations.applications.deploy.PreviewOperations;
import belt.operations.applications.deploy.RecoveryCheck;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.image.ImageInspector;
import belt.operations.applications.monitor.MonitorRules;
import belt.operations.applications.monitor.MonitorStack;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.LeaderReports;
import belt.operations.applications.service.MaintenanceSwitch;
import belt.operations.applications.service.ServedPorts;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.ImageLogins;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.image.RegistryLogins;
import belt.operations.applications.stack.plan.StackRun;
import belt.operations.applications.stack.planner.ImagePulls;
import belt.operations.machines.MachinesWiring;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Risks;
import java.util.Collection;
import java.util.Map;

/// Builds the classes of the `applications` subject for a command.
public final class ApplicationsWiring {
    private final Invocation context;
    private final AccessWiring access;

    public ApplicationsWiring(Invocation context) {
        this.context = context;
        this.access = new AccessWiring(context);
    }

    public Convergence convergence() {
        return new Convergence(
                () ->
                        new LeaderReports(
                                access.apis(),
                                access.polling(),
                                context.interrupts(),
                                context.out()),
                new TimeLimit(context.limits().timeout(), !context.limits().timeoutGiven()));
    }

    public DeploymentOperations deploymentOperations() {
        return new DeploymentOperations(
                access.apis(), access.polling(), convergence(), context.out());
    }

    public PreviewOperations previewOperations() {
        return new PreviewOperations(access.apis(), access.polling(), convergence(), context.out());
    }

    public MaintenanceSwitch maintenanceSwitch() {
        return new MaintenanceSwitch(access.apis(), access.polling(), context.out());
    }

    public ClaimReassigner claimReassigner() {
        return new ClaimReassigner(access.apis(), context.out(), convergence());
    }

    public ImageDelivery imageDelivery() {
        return new ImageDelivery(access.apis(), context.interrupts(), access.polling());
    }

    /// @param logins registry credentials, by image
    public ImageBuilds imageBuilds(Map<String, Secret> logins) {
        return new ImageBuilds(
                access.apis(), imageDelivery(), context.out(), context.interrupts(), logins);
    }

    public ImagePulls imagePulls(StackSpec stack) throws InterruptedException {
        var logins =
                new ImageLogins(
                        RegistryLogins.available(
                                context.environment(), stack, context.out()::warnOnce),
                        Images.LoginScope.PRIVATE);
        return new ImagePulls(
                access.apis(),
                new Images(context.out(), logins, context.environment().clock()),
                new ImageInspector(access.apis(), context.interrupts()));
    }

    public Deployer deployer(ImageLogins logins) {
        ImageBuilds builds = imageBuilds(logins.sendable());
        return new Deployer(
                recoveryCheck(),
                deploymentOperations(),
                context.out(),
                context.access(),
                new WorkspaceWiring(context).risks(),
                builds,
                () -> stackRun(logins, builds),
                this::adopter);
    }

    public Consent consent() {
        return new Consent(access.apis(), context.out(), new WorkspaceWiring(context).risks());
    }

    public Adopter adopter() {
        return new Adopter(access.apis(), imageDelivery(), context.out());
    }

    /// For images that need no credentials.
    public Deployer deployer() {
        return deployer(ImageLogins.NONE);
    }

    public DeploymentPorts deploymentPorts(DeploymentPorts.Request request)
            throws InterruptedException {
        return deploymentPorts(request, /* mayChange= */ true);
    }

    /// @param mayChange false to leave the firewalls as they are, whatever the operator's role
    public DeploymentPorts deploymentPorts(DeploymentPorts.Request request, boolean mayChange)
            throws InterruptedException {
        return new DeploymentPorts(
                new PortRules(new MachinesWiring(context).keptRules(), context.out()),
                () -> PortRules.published(access.apis().recentManager().services().list()),
                mayChange && FolderRole.findRestricted(context.cluster()).isEmpty(),
                request);
    }

    /// See {@link DeploymentPorts#confirmInherited(Risks)}. Contacts the cluster only if belt has opened ports.
    public void confirmInheritedPorts(Collection<ServiceSpec> services, Risks risks)
            throws InterruptedException {
        if (services.stream().anyMatch(spec -> !StackSpec.publicPorts(spec).isEmpty())
                && new MachinesWiring(context).keptRules().hasRecord()) {
            deploymentPorts(DeploymentPorts.Request.of(services)).confirmInherited(risks);
        }
    }

    public DeploymentWait deploymentWait() {
        return new DeploymentWait(
                access.apis(),
                convergence(),
                this::project,
                new ServedPorts(access.apis(), context.out(), context.limits().timeout()),
                context.out());
    }

    private StackRun stackRun(ImageLogins logins, ImageBuilds builds) {
        return new StackRun(
                access.apis(),
                context.out(),
                context.interrupts(),
                new Images(context.out(), logins, context.environment().clock()),
                imageDelivery(),
                builds);
    }

    public MonitorStack monitor(ClusterClient manager) {
        return new MonitorStack(
                context.cluster(),
                context.environment(),
                new WorkspaceWiring(context)::keys,
                manager);
    }

    public MonitorRules monitorRules() {
        return new MonitorRules(new MachinesWiring(context).keptRules());
    }

    public DeployedProject project(String name) {
        return new DeployedProject(
                name, access.apis(), access.polling(), convergence(), context.out());
    }

    public RecoveryCheck recoveryCheck() {
        return new RecoveryCheck(access.apis(), context.environment().clock(), context.out());
    }
}
