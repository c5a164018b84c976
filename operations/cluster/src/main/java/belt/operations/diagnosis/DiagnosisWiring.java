package belt.operations.diagnosis;

import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.diagnosis.bench.ClusterBench;
import belt.operations.diagnosis.dashboard.BoardFeed;
import belt.operations.diagnosis.doctor.Examination;
import belt.operations.diagnosis.doctor.JoinCheck;
import belt.operations.diagnosis.doctor.SilentNodes;
import belt.operations.diagnosis.doctor.WayFinder;
import belt.operations.diagnosis.support.SupportBundle;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.invocation.Invocation;
import java.util.Collection;

/// Builds the classes of the `diagnosis` subject for a command. Where a method takes {@link Apis}, the command chooses whether to wait for
/// nodes that hang.
public final class DiagnosisWiring {
    private final Invocation context;
    private final AccessWiring access;

    public DiagnosisWiring(Invocation context) {
        this.context = context;
        this.access = new AccessWiring(context);
    }

    public Examination examination(Apis apis) {
        return new Examination(
                context.cluster(),
                apis,
                new SilentNodes(context.cluster(), access.ssh(), apis.port()),
                new WorkspaceWiring(context).providers(),
                context.environment().clock(),
                context.limits(),
                context.out());
    }

    public WayFinder wayFinder(Apis apis) throws InterruptedException {
        return new WayFinder(context.cluster(), apis, examination(apis), context.out());
    }

    public SupportBundle supportBundle(Apis apis) {
        return new SupportBundle(apis, examination(apis), context.limits());
    }

    public ClusterBench bench(Apis apis, Progress progress) {
        return new ClusterBench(
                context.cluster(),
                apis,
                access.ssh(),
                context.environment().clock(),
                context.limits(),
                context.interrupts(),
                progress);
    }

    /// Starts probing the paths to new nodes.
    public JoinCheck joinCheck(Collection<String> joined) {
        return JoinCheck.start(
                context.cluster(),
                examination(access.apis()),
                context.environment().clock(),
                context.out(),
                joined);
    }

    /// Reads the first overview and starts following the cluster silently. The caller closes the feed.
    public BoardFeed boardFeed() throws InterruptedException {
        Invocation silent = context.silent();
        Apis apis = new AccessWiring(silent).watchingApis();
        return BoardFeed.start(
                context.cluster(),
                apis,
                new DiagnosisWiring(silent).examination(apis),
                context.environment().clock(),
                context.limits(),
                access.apis().manager().client().system().overview());
    }
}
