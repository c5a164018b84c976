package belt.control.update;

import belt.control.loop.Outbox;
import belt.control.slot.ImagePreparer;
import belt.control.slot.OrchestratorState;
import belt.control.slot.Replacements;
import belt.control.slot.Replacements.Replacement;
import belt.control.slot.ServiceSlots;
import belt.control.slot.SlotKey;
import belt.control.slot.Timers;
import belt.model.Membership;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Brings the images of a replacement to its node while the old task still runs. It chooses the node, waits for the images, and then checks
/// that the node can still take the task. Owned by the orchestrator's thread.
public final class Prefetch {
    private static final Duration RETRY = Duration.ofSeconds(1);

    /// What all prefetches of an orchestrator share.
    public record Context(
            OrchestratorState state,
            Replacements replacements,
            ImagePreparer images,
            Outbox outbox,
            Timers timers,
            InstantSource clock) {}

    enum Status {
        WAITING,
        READY,
        FAILED
    }

    private final Context context;
    private final ServiceSlots slots;
    private final SlotKey slot;
    private final Replacement replacement;
    private final Set<NodeId> prepared = new HashSet<>();
    private final Set<NodeId> failed = new HashSet<>();
    private Status status = Status.WAITING;
    private String failure = "";
    private @Nullable NodeId preferred;

    /// Null while an answer is outstanding. Steps run only in {@link #advance}, so an abandoned prefetch does nothing more.
    private @Nullable Runnable next = this::chooseNode;

    private Instant nextAt = Instant.MIN;

    Prefetch(Context context, ServiceSlots slots, SlotKey slot, Task old) {
        this.context = context;
        this.slots = slots;
        this.slot = slot;
        Service service = slots.service();
        this.replacement = new Replacement(service, old);
        this.preferred =
                context.state()
                        .moves()
                        .targets(service.id(), service.specVersion())
                        .get(slot.number());
    }

    /// Why the first node could not take the replacement, as the end of a status message.
    String failure() {
        return failure;
    }

    Status advance() {
        Runnable step = next;
        if (step != null && !context.clock().instant().isBefore(nextAt)) {
            next = null;
            step.run();
        }
        return status;
    }

    private void chooseNode() {
        Node current = context.state().node(replacement.old().nodeId());
        if (current == null || isReconnecting(current)) {
            schedule(RETRY, this::chooseNode);
        } else if (slots.global()) {
            chosen(current);
        } else {
            await(
                    context.replacements().ask(replacement, preferred),
                    node -> chosen(context.state().node(node.orElse(null))));
        }
    }

    private static boolean isReconnecting(Node node) {
        return node.status().state() == NodeState.UNKNOWN
                && node.membership() != Membership.PENDING;
    }

    private void chosen(@Nullable Node node) {
        if (node == null && context.state().nodes().stream().anyMatch(Prefetch::isReconnecting)) {
            schedule(RETRY, this::chooseNode);
        } else if (node != null && prepared.contains(node.id())) {
            status = Status.READY;
        } else if (node == null || !node.description().knowsRegistryImages()) {
            status = failed.isEmpty() ? Status.READY : Status.FAILED;
        } else if (failed.contains(node.id())) {
            status = Status.FAILED;
        } else {
            await(
                    context.images().prepare(node.id(), slots.service().spec(), slot.number()),
                    result -> answered(node, result));
        }
    }

    private void answered(Node node, ImagePreparer.Result result) {
        switch (result) {
            case ImagePreparer.Result.Ready _ -> {
                prepared.add(node.id());
                preferred = node.id();
                chooseNode();
            }
            case ImagePreparer.Result.Unanswered _ -> schedule(RETRY, this::chooseNode);
            case ImagePreparer.Result.Failed(String reason) ->
                    fail(
                            node,
                            UpdateTexts.pullFailed(node.description().hostname() + ": " + reason));
            case ImagePreparer.Result.VolumeInUse(var writer) ->
                    fail(
                            node,
                            UpdateTexts.volumeInUse(
                                    writer.describe(node.description().hostname())));
        }
    }

    private void fail(Node node, String cause) {
        if (failed.isEmpty()) {
            failure = cause;
        }
        failed.add(node.id());
        // The old task's node may be the only one that has the image, or can get it.
        preferred = replacement.old().nodeId();
        chooseNode();
    }

    private <T> void await(CompletionStage<T> answer, Consumer<T> then) {
        context.outbox()
                .whenDone(answer, result -> schedule(Duration.ZERO, () -> then.accept(result)));
    }

    private void schedule(Duration delay, Runnable step) {
        next = step;
        nextAt = context.clock().instant().plus(delay);
        context.timers().add(nextAt, slots.service().id(), slot);
    }
}
