package belt.overlay.diagnosis;

import belt.core.Fanout;
import belt.core.Outcome;
import belt.model.Protocol;
import belt.overlay.host.Host;
import belt.overlay.kernel.ServiceForwarding;
import belt.overlay.kernel.ServiceForwarding.Endpoint;
import belt.overlay.kernel.ServiceForwarding.OnNetwork;
import belt.overlay.kernel.ServiceForwarding.Port;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tries whether a service's tasks on this node answer, from within their networks.
///
/// @param host this node
public record TaskKnock(Host host) {
    /// What a task's address does.
    public enum Answer {
        /// It accepts a connection to the service's port.
        ACCEPTS,
        /// The task is there, but nothing listens on the port.
        REFUSES,
        /// The task is there, and has not refused a datagram to the port. It need not answer one.
        TAKES_DATAGRAMS,
        /// The task is there, and says that nothing listens on the UDP port.
        REFUSES_DATAGRAMS,
        /// It answers a ping; the service's port is unknown, or is one of SCTP.
        PINGS,
        SILENT
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /// A node may run hundreds of tasks of a service.
    private static final int MAX_TASKS = 16;

    /// The answers by address, of some of the tasks.
    ///
    /// @param published the port to try, `5353/udp`; empty for the service's first one of TCP
    Map<String, Answer> at(ServiceForwarding forwarding, String published)
            throws InterruptedException {
        Optional<Port> port =
                forwarding.ports().stream()
                        .filter(each ->
                                published.isEmpty()
                                        ? each.protocol() == Protocol.TCP
                                        : published.equalsIgnoreCase(
                                                each.published() + "/" + each.protocol().name()))
                        .findFirst();
        var jobs = new ArrayList<Fanout.Job<Answer>>();
        for (OnNetwork network : forwarding.networks()) {
            String place = host.place(network.id());
            List<Endpoint> here =
                    network.endpoints().stream().filter(Endpoint::here).limit(MAX_TASKS).toList();
            for (Endpoint each : here) {
                jobs.add(
                        new Fanout.Job<>(
                                each.address(),
                                () -> host.in(place, () -> ask(each.address(), port))));
            }
        }
        var answers = new HashMap<String, Answer>();
        for (Outcome<Answer> outcome : new Fanout(MAX_TASKS).run(jobs)) {
            if (outcome instanceof Outcome.Done<Answer>(var address, var answer)) {
                answers.put(address, answer);
            }
        }
        return answers;
    }

    private static Answer ask(String address, Optional<Port> port) throws IOException {
        int millis = Math.toIntExact(TIMEOUT.toMillis());
        InetAddress task = InetAddress.ofLiteral(address);
        if (port.isEmpty() || port.get().protocol() == Protocol.SCTP) {
            return task.isReachable(millis) ? Answer.PINGS : Answer.SILENT;
        }
        int target = port.get().target();
        return port.get().protocol() == Protocol.UDP
                ? send(task, target, millis)
                : connect(task, target, millis);
    }

    /// Only a closed port is sure to answer. The datagram holds a line end: a connected socket sends no empty one.
    private static Answer send(InetAddress task, int port, int millis) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(task, port));
            socket.setSoTimeout(millis);
            socket.send(new DatagramPacket(new byte[] {'\n'}, 1));
            socket.receive(new DatagramPacket(new byte[1], 1));
            return Answer.TAKES_DATAGRAMS;
        } catch (PortUnreachableException _) {
            return Answer.REFUSES_DATAGRAMS;
        } catch (SocketTimeoutException _) {
            return task.isReachable(millis) ? Answer.TAKES_DATAGRAMS : Answer.SILENT;
        } catch (IOException _) { // no route
            return Answer.SILENT;
        }
    }

    private static Answer connect(InetAddress task, int port, int millis) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(task, port), millis);
            return Answer.ACCEPTS;
        } catch (ConnectException _) {
            return task.isReachable(millis) ? Answer.REFUSES : Answer.SILENT;
        } catch (IOException _) { // no route, or no answer in time
            return Answer.SILENT;
        }
    }
}
