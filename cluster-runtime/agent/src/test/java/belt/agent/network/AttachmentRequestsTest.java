package belt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.AttachmentMessage.AttachReply;
import belt.api.AttachmentMessage.AttachRequest;
import belt.api.AttachmentMessage.FindNetwork;
import belt.api.Message;
import belt.core.BeltException;
import belt.model.AttachedContainer;
import belt.model.NetworkAttachment;
import belt.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AttachmentRequestsTest {
    private static final AttachedContainer BOX =
            new AttachedContainer(
                    "k.n",
                    new NodeId("n"),
                    "box",
                    List.of(),
                    new NetworkAttachment("n", List.of()));

    private final List<Message> sent = new ArrayList<>();
    private final AttachmentRequests requests = new AttachmentRequests(this::send);

    /// The first session is lost before the reply; the next leader replies.
    private boolean send(Message message) {
        sent.add(message);
        if (sent.size() == 1) {
            requests.disconnected();
            return true;
        }
        switch (message) {
            case AttachRequest(long number, AttachedContainer container) -> {
                requests.received(new AttachReply(number - 1, null, null, "", "late"));
                requests.received(new AttachReply(number, null, container, "", ""));
            }
            case FindNetwork(long number, String name) ->
                    requests.received(
                            new AttachReply(
                                    number,
                                    null,
                                    null,
                                    name.equals("closed") ? "refused" : "not-found",
                                    "not " + name));
            default -> throw new AssertionError(message);
        }
        return true;
    }

    @Test
    void asksTheNextLeader() throws InterruptedException {
        assertThat(requests.attach(BOX)).isEqualTo(BOX);
        assertThat(sent).hasSize(2);
    }

    @Test
    void tellsMissingNetworksFromClosedOnes() throws InterruptedException {
        assertThat(requests.find("nope")).isEmpty();
        assertThatThrownBy(() -> requests.find("closed"))
                .isInstanceOf(BeltException.Refused.class)
                .hasMessage("not closed");
    }
}
