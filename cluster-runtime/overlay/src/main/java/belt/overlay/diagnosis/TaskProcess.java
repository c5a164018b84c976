package belt.overlay.diagnosis;

import belt.linux.NetNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A process of a task on this node, by which the task's network namespace is entered.
record TaskProcess(Path folder) {
    private static final Path PROC = Path.of("/proc");
    private static final Pattern LOCAL = Pattern.compile("-- ([\\d.]+)\\n\\s+/32 host LOCAL");
    private static final Pattern BOUNDING_SET = Pattern.compile("CapBnd:\\s*(\\p{XDigit}+)");
    private static final Pattern CONTAINER = Pattern.compile("\\p{XDigit}{64}");
    private static final long NET_ADMIN = 1 << 12;

    /// One for each of these addresses that a namespace has. Containers that may have a firewall of their own, such as a
    /// VPN's, are left out: what they cannot reach says nothing about the node.
    static Map<String, TaskProcess> byAddress(Set<String> addresses) throws IOException {
        var found = new HashMap<String, TaskProcess>();
        var seen = new HashSet<>(Set.of(Files.readSymbolicLink(PROC.resolve("self/ns/net"))));
        try (DirectoryStream<Path> all = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path folder : all) {
                var process = new TaskProcess(folder);
                if (found.size() < addresses.size()
                        && process.findNamespace().filter(seen::add).isPresent()
                        && !process.mayFilter()) {
                    LOCAL.matcher(process.read("net/fib_trie"))
                            .results()
                            .map(each -> each.group(1))
                            .filter(addresses::contains)
                            .forEach(address -> found.put(address, process));
                }
            }
        }
        return found;
    }

    private Optional<Path> findNamespace() {
        try {
            return Optional.of(Files.readSymbolicLink(namespace().file()));
        } catch (IOException _) { // it has ended
            return Optional.empty();
        }
    }

    private boolean mayFilter() {
        Matcher rights = BOUNDING_SET.matcher(read("status"));
        return CONTAINER.matcher(read("cgroup")).find()
                && rights.find()
                && (Long.parseUnsignedLong(rights.group(1), 16) & NET_ADMIN) != 0;
    }

    NetNamespace namespace() {
        return new NetNamespace(folder.resolve("ns/net"));
    }

    /// False on internal networks.
    boolean hasDefaultRoute() {
        return read("net/route").lines().anyMatch(line -> line.matches("\\S+\\s+0{8}\\s.*"));
    }

    /// Whether the engine's resolver listens at 127.0.0.11.
    boolean hasEngineResolver() {
        return read("net/udp").contains(": 0B00007F:");
    }

    /// Empty if the process has ended.
    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
    }
}
