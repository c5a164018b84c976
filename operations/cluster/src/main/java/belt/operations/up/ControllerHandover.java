package belt.operations.up;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.group.GroupLabels;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.membership.member.NodeChanges;
import belt.operations.membership.member.NodeReplacement;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import java.util.List;
import java.util.function.Supplier;

/// Installs the autoscaler's program on the successor of a manager. A failure does not stop the replacement.
record ControllerHandover(
        Supplier<ControllerProgram> program, Apis apis, NodeChanges nodes, Reporter out)
        implements NodeReplacement.Handover {

    @Override
    public void run(NodeSummary old, Machine next) throws InterruptedException {
        String digest = old.spec().labels().get(GroupLabels.PROGRAM);
        if (digest == null) {
            return;
        }
        try {
            if (apis.manager().client().services().find(GroupLabels.SERVICE).isEmpty()) {
                return;
            }
            ControllerProgram own = program.get();
            if (own.digest().equals(digest)) {
                own.install(List.of(next), Progress.NONE);
                nodes.changeSpec(next.name(), spec -> spec.withLabel(GroupLabels.PROGRAM, digest));
            } else {
                warn(next, "the service uses another build of belt");
            }
        } catch (BeltException e) {
            warn(next, String.valueOf(e.getMessage()));
        }
    }

    private void warn(Machine next, String reason) {
        out.warn(next.name() + " cannot run the autoscaler until you run belt up: " + reason);
    }
}
