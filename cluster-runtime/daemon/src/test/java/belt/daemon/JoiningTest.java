package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.Message;
import belt.api.MessageCodec;
import belt.api.SessionMessage;
import belt.core.RandomId;
import belt.daemon.join.Joining;
import belt.model.Availability;
import belt.pki.CertificateRequest;
import belt.pki.CertificateRole;
import belt.pki.ClusterCa;
import belt.pki.JoinToken;
import belt.pki.Member;
import belt.transport.CloseCause;
import belt.transport.EventLoops;
import belt.transport.Stream;
import belt.transport.StreamClient;
import belt.transport.StreamLimits;
import belt.transport.StreamListener;
import belt.transport.StreamServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class JoiningTest {
    private static final InstantSource CLOCK = InstantSource.system();
    private static final List<Message> REPLIES =
            List.of(
                    new SessionMessage.Redirect(List.of()),
                    new SessionMessage.Redirect(List.of()),
                    new Message.Refusal("busy", "leadership was lost"));

    private final ClusterCa ca = ClusterCa.create(CLOCK);
    private final List<Message> requests = new CopyOnWriteArrayList<>();

    private final class Manager implements StreamListener {
        @Override
        public void onOpen(Stream stream) {}

        @Override
        public void onFrame(Stream stream, byte kind, byte[] payload) {
            requests.add(MessageCodec.decode(kind, payload).orElseThrow());
            Message reply = REPLIES.get(requests.size() - 1);
            stream.send(MessageCodec.kind(reply), MessageCodec.payload(reply));
        }

        @Override
        public void onClose(Stream stream, CloseCause cause) {}
    }

    @Test
    void retriesDuringAnElectionUntilALeaderHasSeenTheRequest() {
        var token = JoinToken.create(ca.rootPem(), new SecureRandom());
        var request = new Joining.Request(token.text(), "node2", "127.0.0.2", Availability.ACTIVE);
        try (var loops = EventLoops.start(1);
                var server = StreamServer.bind(loops, settings(), new Manager())) {
            var joining = new Joining(new StreamClient(loops, StreamLimits.Buffers.DEFAULT), CLOCK);
            List<String> managers = List.of("127.0.0.1:" + server.port());
            assertThatThrownBy(() -> joining.join(managers, request))
                    .hasMessageContaining("leadership was lost");
            assertThat(requests).hasSameSizeAs(REPLIES);
        }
    }

    private StreamServer.Settings settings() {
        var key = CertificateRequest.create();
        var member = new Member(RandomId.next(), CertificateRole.MANAGER, RandomId.next());
        var issued =
                ca.issue(key.publicKey(), member, List.of("127.0.0.1"), ClusterCa.DEFAULT_VALIDITY);
        var identity = key.identity(issued.pem(), ca.rootPem());
        return StreamServer.Settings.of(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> identity, CLOCK);
    }
}
