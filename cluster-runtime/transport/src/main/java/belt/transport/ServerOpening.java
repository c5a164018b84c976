package belt.transport;

import belt.pki.CertificateRejected;
import belt.pki.Member;
import belt.pki.tls.ChainCheck;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens streams on the server: checks the peer's certificate and asks the listener whether to accept the peer. Shared
/// by all streams.
final class ServerOpening implements StreamHandler.Opening {
    private static final Logger LOG = LoggerFactory.getLogger(ServerOpening.class);

    private final ChainCheck<Member> check;
    private final DownloadHandler downloads;

    ServerOpening(ChainCheck<Member> check, DownloadHandler downloads) {
        this.check = check;
        this.downloads = downloads;
    }

    @Override
    public void secured(NettyStream stream, SslHandler ssl) {
        Member member;
        try {
            var chain = chain(ssl);
            member = chain.isEmpty() ? null : check.verify(chain);
        } catch (CertificateRejected e) {
            LOG.info("rejected {}: {}", stream.peer().address(), e.getMessage());
            stream.turnAway(AcceptFrame.refused(e.code(), e.getMessage()));
            return;
        }
        if (ApplicationProtocolNames.HTTP_1_1.equals(ssl.applicationProtocol())) {
            downloads.serve(stream.handOver(), member != null);
        } else {
            open(stream, member);
        }
    }

    private static void open(NettyStream stream, @Nullable Member member) {
        var peer = new Peer(member, stream.peer().address());
        stream.open(
                peer,
                refusal -> {
                    if (refusal == null) {
                        stream.outbound().uncork(AcceptFrame.ACCEPTED.encode(), AcceptFrame.KIND);
                    } else {
                        LOG.info("rejected connection from {}: {}", peer, refusal.getMessage());
                        stream.turnAway(AcceptFrame.refused(refusal.code(), refusal.getMessage()));
                    }
                });
    }

    @Override
    public void control(NettyStream stream, byte kind, byte[] payload) {
        // sent by a newer version: ignored
    }

    @Override
    public void ended(Throwable cause) {
        LOG.debug("stream ended: {}", cause.toString());
    }

    private static List<X509Certificate> chain(SslHandler ssl) {
        try {
            return Arrays.stream(ssl.engine().getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException _) {
            return List.of(); // a joining node has none
        }
    }
}
