package belt.agent.kernel;

import belt.core.BeltException;
import belt.linux.Sysctl;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The numeric settings of the running kernel. A machine that is a container shares the kernel with its host, so it may change only the
/// settings of its own network namespace, even if it has the right to change others.
final class RunningKernel {
    private static final Logger LOG = LoggerFactory.getLogger(RunningKernel.class);

    /// Linux gives the first PID namespace a fixed inode number.
    private static final String FIRST_PID_NAMESPACE = "pid:[4026531836]";

    /// Exists only in the first network namespace.
    private static final String OF_FIRST_NETWORK = "net.core.netdev_max_backlog";

    /// These are global, but some kernels let any network namespace write them.
    private static final Set<String> GLOBAL =
            Set.of(
                    "net.netfilter.nf_conntrack_buckets",
                    "net.netfilter.nf_conntrack_expect_max",
                    "net.netfilter.nf_conntrack_max",
                    "net.netfilter.nf_hooks_lwtunnel",
                    "net.nf_conntrack_max");

    private final Sysctl sysctl;
    private final BiConsumer<String, String> writer;
    private final boolean firstNetwork;
    private final boolean shared;

    /// @param root the directory that contains `proc`
    RunningKernel(Path root) {
        this(root, Sysctl.at(root.resolve("proc/sys"))::set);
    }

    /// @param writer behaves like {@link Sysctl#set}
    RunningKernel(Path root, BiConsumer<String, String> writer) {
        this.sysctl = Sysctl.at(root.resolve("proc/sys"));
        this.writer = writer;
        this.firstNetwork = sysctl.find(OF_FIRST_NETWORK).isPresent();
        this.shared = !firstNetwork || !isInFirstPidNamespace(root);
    }

    private static boolean isInFirstPidNamespace(Path root) {
        try {
            return Files.readSymbolicLink(root.resolve("proc/self/ns/pid"))
                    .toString()
                    .equals(FIRST_PID_NAMESPACE);
        } catch (IOException _) {
            return false;
        }
    }

    boolean isShared() {
        return shared;
    }

    boolean mayChange(String key) {
        return !shared || (!firstNetwork && key.startsWith("net.") && !GLOBAL.contains(key));
    }

    /// Whether a key that is missing here may exist on the host.
    boolean mayHide(String key) {
        return !firstNetwork && key.startsWith("net.");
    }

    Optional<BigInteger> find(String key) {
        return sysctl.find(key).flatMap(SysctlText::findNumber);
    }

    /// The caller reads the value back, because the kernel may refuse or round it.
    void trySet(String key, BigInteger value) {
        try {
            if (mayChange(key)) {
                writer.accept(key, value.toString());
            }
        } catch (BeltException.OperationFailed e) {
            LOG.debug("{}", e.getMessage());
        }
    }
}
