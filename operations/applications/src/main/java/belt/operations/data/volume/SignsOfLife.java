package belt.operations.data.volume;

import belt.client.NodeSummary;
import belt.core.ClusterPorts;
import belt.provider.Machine;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Tells a machine that has only lost its beltd, or its path to the leader, from one that is dead. Its containers may still serve.
///
/// @param onNode whether this process runs on a node. Only there does a private address certainly belong to the cluster
record SignsOfLife(boolean onNode) {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final byte[] GREETING = "SSH-".getBytes(StandardCharsets.US_ASCII);

    private enum Reply {
        GREETING,
        /// The connection was accepted, as the kernel of a machine that hangs still does.
        SILENCE,
        REFUSAL,
        NONE
    }

    boolean shows(Machine machine, NodeSummary node) {
        int port = machine.ssh().port();
        if (machine.addresses().stream()
                .limit(1)
                .anyMatch(address -> knock(address, port) == Reply.GREETING)) {
            return true;
        }
        if (!onNode || node.address().isEmpty()) {
            return false;
        }
        // Most cloud firewalls admit SSH only from operators. The probe port is open to nodes, and
        // a running kernel refuses it while it is unused.
        Reply ssh = knock(node.address(), port);
        return ssh == Reply.GREETING
                || (ssh != Reply.SILENCE
                        && knock(node.address(), ClusterPorts.PROBES) == Reply.REFUSAL);
    }

    private static Reply knock(String address, int port) {
        boolean accepted = false;
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            accepted = true;
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return Arrays.equals(socket.getInputStream().readNBytes(GREETING.length), GREETING)
                    ? Reply.GREETING
                    : Reply.SILENCE;
        } catch (ConnectException _) {
            return Reply.REFUSAL;
        } catch (IOException _) {
            return accepted ? Reply.SILENCE : Reply.NONE;
        }
    }
}
