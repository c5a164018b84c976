package belt.operations.applications;

import belt.client.ClusterClient;
import belt.core.Secret;
import belt.operations.access.AccessWiring;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.monitor.MonitorRules;
import belt.operations.applications.monitor.MonitorStack;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.stack.Images;
import belt.operations.applications.stack.StackPlanner;
import belt.operations.applications.stack.StackRun;
import belt.operations.machines.MachinesWiring;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.invocation.Invocation;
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
        return new Convergence(access.apis(), access.polling(), context.environment().clock());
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

    /// @param logins registry credentials, by image
    public StackPlanner stackPlanner(Map<String, Secret> logins, Images.LoginScope scope) {
        return new StackPlanner(context.out(), images(logins, scope));
    }

    /// @param logins registry credentials, by image
    public StackRun stackRun(Map<String, Secret> logins) {
        return stackRun(logins, Images.LoginScope.ALL);
    }

    public StackRun stackRun(Map<String, Secret> logins, Images.LoginScope scope) {
        return new StackRun(
                access.apis(),
                context.out(),
                context.interrupts(),
                convergence(),
                images(logins, scope),
                imageDelivery(),
                imageBuilds(scope == Images.LoginScope.STORED ? Map.of() : logins));
    }

    private Images images(Map<String, Secret> logins, Images.LoginScope scope) {
        return new Images(context.out(), logins, scope, context.environment().clock());
    }

    /// For images that need no credentials.
    public StackRun stackRun() {
        return stackRun(Map.of());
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
}
