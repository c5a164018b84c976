package belt.cli.command.op;

import belt.cli.command.Call;
import belt.cli.command.LockedRun;
import belt.operations.Progress;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.tracking.OperationRecorder;
import belt.operations.workspace.cluster.ClusterContext;

/// A change of many nodes that takes minutes. It can be interrupted between two steps, and everybody who looks at the
/// cluster sees it.
public final class RecordedOperation {
    private RecordedOperation() {}

    /// Runs it.
    ///
    /// @param again the command that continues it
    /// @param name its name in progress and messages
    public static void run(
            Call call,
            ClusterContext clusterContext,
            String again,
            String name,
            OperationRecorder.Work work)
            throws InterruptedException {
        var recorder =
                new MembershipWiring(clusterContext)
                        .operationRecorder(again, call.interrupts()::cancelled);
        runUnrecorded(call, clusterContext, again, name, progress -> recorder.run(progress, work));
    }

    /// Says that there is nothing to do, also to those who see the same command as interrupted.
    public static void nothingToDo(Call call, ClusterContext clusterContext, String again)
            throws InterruptedException {
        new MembershipWiring(clusterContext)
                .operationRecorder(again, call.interrupts()::cancelled)
                .nothingLeft();
        call.out().nothingToDo();
    }

    /// Runs a change after which the cluster has no quorum: it could record the beginning, but not the end.
    public static void runUnrecorded(
            Call call,
            ClusterContext clusterContext,
            String again,
            String name,
            OperationRecorder.Work work)
            throws InterruptedException {
        LockedRun.of(call, clusterContext, name)
                .continuedBy(again)
                .run(() -> {
                    try (Progress progress = call.progress(name)) {
                        work.run(progress);
                    }
                });
    }
}
