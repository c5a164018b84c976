package belt.overlay.kernel;

import belt.core.BeltException;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.overlay.host.Host;
import belt.overlay.host.OverlayProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Gives both ends of a network's veth pairs another MTU while they are in use. A bridge drops what is too large without
/// a word, so the ends in the containers must follow. The kernel does not name the namespace of a pair's other end: it
/// is searched among those of all processes and those with a name.
record LinkPairs(Host host) {
    private static final Pattern END =
            Pattern.compile(
                    "(\\d+): ([^:@]+)@if(\\d+): .* mtu (\\d+) .*?(?: link-netns (\\S+).*)?");

    /// @param other the index of the other end
    /// @param leadsTo the namespace of the other end; empty if that has no name
    private record End(int index, String name, int other, int mtu, String leadsTo) {}

    void resize(String place, int mtu) throws InterruptedException {
        var wrong = new HashMap<Integer, End>();
        ends(host.command(place, "ip", "-o", "link", "show", "type", "veth")).stream()
                .filter(end -> end.mtu() != mtu)
                .forEach(end -> wrong.put(end.other(), end));
        var left = new HashMap<>(wrong);
        for (NetNamespace namespace : wrong.isEmpty() ? List.<NetNamespace>of() : namespaces()) {
            if (!left.isEmpty()) {
                resizeOtherEnds(namespace, place, left, mtu);
            }
        }
        host.batch(
                place,
                "ip",
                wrong.values().stream()
                        .map(end -> "link set dev " + end.name() + " mtu " + mtu)
                        .toList());
    }

    /// @param left the ends in the network by the indexes of their other ends; those that are found are removed
    private static void resizeOtherEnds(
            NetNamespace namespace, String place, Map<Integer, End> left, int mtu)
            throws InterruptedException {
        for (End end : ends(Command.of("ip", "-o", "link", "show", "type", "veth").in(namespace))) {
            End ours = left.get(end.index());
            if (ours != null && end.leadsTo().equals(place)) {
                // fails only if the container has just ended
                Command.of("ip", "link", "set", "dev", end.name(), "mtu", Integer.toString(mtu))
                        .in(namespace)
                        .run();
                left.remove(end.index());
            }
        }
    }

    private static List<End> ends(Command list) throws InterruptedException {
        var ends = new ArrayList<End>();
        for (String line : list.run().out().lines().toList()) {
            Matcher end = END.matcher(line);
            if (end.matches()) {
                ends.add(
                        new End(
                                Integer.parseInt(end.group(1)),
                                end.group(2),
                                Integer.parseInt(end.group(3)),
                                Integer.parseInt(end.group(4)),
                                Objects.requireNonNullElse(end.group(5), "")));
            }
        }
        return ends;
    }

    /// Each once.
    private static List<NetNamespace> namespaces() {
        var byInode = new HashMap<Object, NetNamespace>();
        try (Stream<Path> named = Files.list(NetworkNamespaces.MOUNTS);
                Stream<Path> processes = Files.list(Path.of("/proc"))) {
            Stream<Path> ofProcesses =
                    processes
                            .filter(each -> each.getFileName().toString().matches("\\d+"))
                            .map(each -> each.resolve("ns/net"));
            Stream.concat(named, ofProcesses).forEach(file -> add(file, byInode));
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    OverlayProblem.KERNEL, "the node's namespaces cannot be listed", e);
        }
        return List.copyOf(byInode.values());
    }

    private static void add(Path file, Map<Object, NetNamespace> byInode) {
        try {
            byInode.putIfAbsent(Files.getAttribute(file, "unix:ino"), new NetNamespace(file));
        } catch (IOException _) {
            // the process has ended
        }
    }
}
