package belt.control.join;

import belt.api.JoinMessage;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.model.NodeId;
import belt.model.Role;
import belt.store.View;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.LongStream;

/// Derives the id of a new node from its join request. A request that is repeated after a change of leader then finds the node that the
/// first attempt has stored.
///
/// The id also depends on the number of removed nodes, so that a removed node cannot get its id back and revive its certificates. It
/// depends on the time, so that an old request cannot be replayed for a new certificate.
final class AdmissionIds {
    static final Duration PERIOD = Duration.ofMinutes(5);

    /// @param repeated whether an earlier attempt has stored the node
    record Choice(NodeId id, boolean repeated) {}

    private AdmissionIds() {}

    static Choice choose(View view, JoinMessage.JoinRequest request, Role role, Instant now) {
        long period = now.getEpochSecond() / PERIOD.toSeconds();
        // The next period covers a former leader whose clock is ahead.
        return LongStream.rangeClosed(period - 1, period + 1)
                .mapToObj(each -> derive(view, request, each))
                .flatMap(id -> view.node(id).stream())
                .findFirst()
                .map(node ->
                        node.spec().role() == role
                                ? new Choice(node.id(), true)
                                : new Choice(new NodeId(RandomId.next()), false))
                .orElseGet(() -> new Choice(derive(view, request, period), false));
    }

    private static NodeId derive(View view, JoinMessage.JoinRequest request, long period) {
        String text =
                String.join(
                        "\0",
                        Long.toString(period),
                        Long.toString(view.removedNodes()),
                        request.token().reveal(),
                        request.request(),
                        request.hostname(),
                        request.address());
        return new NodeId(RandomId.of(Sha256.digest(text.getBytes(StandardCharsets.UTF_8))));
    }
}
