package belt.overlay.diagnosis;

import belt.core.Deadline;
import belt.linux.SynSocket;
import belt.net.probe.Purpose;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Begins many TCP connections to some targets, evenly over a time, and counts the answers. Nothing is sent twice, so the
/// counts show loss; and answers wait in the kernel, so a slow process loses none.
///
/// @param from as in {@link Attempt}
record Handshakes(String from, List<Target> targets) {
    /// Enough to see a loss of one in ten.
    private static final int MAX_ROUNDS = 60;

    private static final int MIN_ROUNDS = 12;
    private static final int DEFAULT_PACKETS = 360;

    /// For the answers to the last packets.
    private static final Duration WAY_BACK = Duration.ofSeconds(1);

    /// @param udp whether it gets empty datagrams, which only a trace of the packet filter can follow
    record Target(Purpose purpose, InetSocketAddress address, boolean udp, String service) {}

    private record Syn(InetSocketAddress from, InetSocketAddress to, int number) {}

    /// Runs in the calling thread's namespace.
    ///
    /// @param turn the number of this run. Connection tracking remembers an unanswered packet for two minutes, with the task that was chosen
    ///     for it, so runs take turns with the source ports
    List<Attempt> run(Duration window, int turn) throws IOException, InterruptedException {
        if (targets.isEmpty()) {
            return List.of();
        }
        Deadline end = Deadline.in(window);
        int rounds = Math.clamp(DEFAULT_PACKETS / targets.size(), MIN_ROUNDS, MAX_ROUNDS);
        Duration pause =
                (window.compareTo(WAY_BACK) > 0 ? window.minus(WAY_BACK) : window)
                        .dividedBy(rounds);
        int first = RandomGenerator.getDefault().nextInt();
        var sources = new ArrayList<Optional<InetAddress>>();
        for (Target target : targets) {
            sources.add(findSource(target.address()));
        }
        var answers = new HashMap<Integer, Boolean>();
        var sent = new ArrayList<Syn>();
        try (var socket = new SynSocket(Purpose.FIRST_PORT, Purpose.LAST_PORT)) {
            for (int round = 0; round < rounds; round++) {
                for (int i = 0; i < targets.size(); i++) {
                    Target target = targets.get(i);
                    int port = target.purpose().port(turn * MAX_ROUNDS + round);
                    if (target.udp()) {
                        sendDatagram(port, target.address());
                    } else if (sources.get(i).isPresent()) {
                        InetAddress source = sources.get(i).orElseThrow();
                        var syn =
                                new Syn(
                                        new InetSocketAddress(source, port),
                                        target.address(),
                                        i * rounds + round);
                        socket.send(syn.from(), syn.to(), first + syn.number());
                        sent.add(syn);
                    }
                }
                end.pause(pause);
            }
            // The socket also receives the answers to other probes in this namespace.
            Deadline.in(window.dividedBy(3))
                    .await(
                            Duration.ofMillis(20),
                            () -> {
                                socket.receive()
                                        .forEach(each ->
                                                answers.putIfAbsent(
                                                        each.sequence() - first, each.accepted()));
                                return sent.stream()
                                        .map(Syn::number)
                                        .allMatch(answers::containsKey);
                            });
            // The source ports repeat after eight runs, which can be sooner than connection
            // tracking forgets them.
            sent.stream()
                    .filter(syn -> !answers.containsKey(syn.number()))
                    .forEach(syn -> socket.abort(syn.from(), syn.to(), first + syn.number()));
        }
        return IntStream.range(0, targets.size()).mapToObj(i -> count(i, rounds, answers)).toList();
    }

    private Attempt count(int index, int rounds, Map<Integer, Boolean> answers) {
        Target target = targets.get(index);
        List<Boolean> own =
                IntStream.range(index * rounds, (index + 1) * rounds)
                        .mapToObj(answers::get)
                        .filter(Objects::nonNull)
                        .toList();
        String to =
                target.address().getAddress().getHostAddress()
                        + ":"
                        + target.address().getPort()
                        + (target.udp() ? "/udp" : "/tcp");
        return new Attempt(
                target.purpose(),
                from,
                to,
                target.service(),
                target.udp() ? 0 : rounds,
                own.size(),
                Collections.frequency(own, false));
    }

    /// Empty without a route.
    private static Optional<InetAddress> findSource(InetSocketAddress target) throws IOException {
        try (var channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
            return Optional.of(channel.connect(target).socket().getLocalAddress());
        } catch (SocketException _) {
            return Optional.empty();
        }
    }

    private static void sendDatagram(int port, InetSocketAddress target) throws IOException {
        try (var channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
            channel.bind(new InetSocketAddress(port)).send(ByteBuffer.allocate(0), target);
        } catch (SocketException _) {
            return; // the port is in use, or a rule drops the datagram, which the trace shows
        }
    }
}
