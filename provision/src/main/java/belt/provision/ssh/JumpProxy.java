package belt.provision.ssh;

import belt.provision.ssh.connect.ConnectProgress;
import belt.provision.ssh.connect.ConnectStage;
import com.jcraft.jsch.ChannelDirectTCPIP;
import com.jcraft.jsch.Proxy;
import com.jcraft.jsch.Session;
import com.jcraft.jsch.SocketFactory;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/// ProxyJump, which JSch does not implement: the target's connection runs through a channel of the bastion's session.
final class JumpProxy implements Proxy {
    private static final int WAITING_BYTES = 256 * 1024;

    private final Session bastion;
    private final ConnectProgress connectProgress;
    private @Nullable ChannelDirectTCPIP channel;
    private @Nullable InputStream in;
    private @Nullable OutputStream out;

    JumpProxy(Session bastion, ConnectProgress connectProgress) {
        this.bastion = bastion;
        this.connectProgress = connectProgress;
    }

    @Override
    public void connect(SocketFactory factory, String host, int port, int timeoutMillis)
            throws Exception {
        connectProgress.reached(ConnectStage.TCP);
        var direct = (ChannelDirectTCPIP) bastion.openChannel("direct-tcpip");
        direct.setHost(host);
        direct.setPort(port);
        // JSch's own stream breaks if bytes arrive after the thread that connects has ended
        var inbox = new ByteInbox(WAITING_BYTES);
        direct.setOutputStream(inbox.sink());
        in = connectProgress.watch(inbox.source());
        out = direct.getOutputStream();
        direct.connect((int) connectProgress.timeout().toMillis());
        channel = direct;
        connectProgress.reached(ConnectStage.BANNER);
    }

    @Override
    public @Nullable InputStream getInputStream() {
        return in;
    }

    @Override
    public @Nullable OutputStream getOutputStream() {
        return out;
    }

    @Override
    public @Nullable Socket getSocket() {
        return null;
    }

    @Override
    public void close() {
        if (channel != null) {
            channel.disconnect();
        }
    }
}
