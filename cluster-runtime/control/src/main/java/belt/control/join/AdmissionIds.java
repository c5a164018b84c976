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

/// Derives the id of a new node from its join request. A request that is repeated after a lost reply or a change of leader then finds the
/// node that the first attempt has stored.
///
/// The id also depends on the time. Otherwise a removed node could replay its request, get its id back and revive its old certificates.
final class AdmissionIds {
    static final Duration PERIOD = Duration.ofMinutes(5);

    private AdmissionIds() {}

    static NodeId choose(View view, JoinMessage.JoinRequest request, Role role, Instant now) {
        if (!request.former().isEmpty()) {
            return new NodeId(RandomId.next()); // its key is not new, and may have been copied
        }
        long period = now.getEpochSecond() / PERIOD.toSeconds();
        // The next period covers a former leader whose clock is ahead.
        return LongStream.rangeClosed(period - 1, period + 1)
                .mapToObj(each -> derive(request, each))
                .flatMap(id -> view.node(id).stream())
                .findFirst()
                .map(node -> node.spec().role() == role ? node.id() : new NodeId(RandomId.next()))
                .orElseGet(() -> derive(request, period));
    }

    private static NodeId derive(JoinMessage.JoinRequest request, long period) {
        String text =
                String.join(
                        "\0",
                        Long.toString(period),
                        request.token().reveal(),
                        request.request(),
                        request.hostname(),
                        request.address());
        return new NodeId(RandomId.of(Sha256.digest(text.getBytes(StandardCharsets.UTF_8))));
    }
}
