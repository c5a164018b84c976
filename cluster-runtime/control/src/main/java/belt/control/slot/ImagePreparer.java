package belt.control.slot;

import belt.model.NodeId;
import belt.model.ServiceSpec;
import belt.model.VolumeWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Has a node get the images of a spec before a task needs them.
@FunctionalInterface
public interface ImagePreparer {
    /// Leaves the pull to the task.
    ImagePreparer NONE = (_, _, _) -> CompletableFuture.completedFuture(new Result.Ready());

    sealed interface Result {
        record Ready() implements Result {}

        record Failed(String reason) implements Result {}

        /// The node has the images, but would reject the task because of this container.
        record VolumeInUse(VolumeWriter writer) implements Result {}

        /// The node or its engine did not respond, so the request can be repeated.
        record Unanswered() implements Result {}
    }

    /// Does not block.
    CompletionStage<Result> prepare(NodeId node, ServiceSpec spec, long slot);
}
