package belt.model.health;

import belt.model.ServiceId;
import java.time.Duration;
import java.time.Instant;

/// A measurement of a node that is past its threshold. Add new cases at the end.
public sealed interface NodeWarning {
    /// How long before its expiry a certificate becomes a problem.
    Duration EXPIRY_NOTICE = Duration.ofDays(21);

    record Disk(String path, int usedPercent) implements NodeWarning {}

    /// The memory of a manager's machine, not counting caches.
    record Memory(int usedPercent) implements NodeWarning {}

    /// The heap of a manager's beltd after garbage collection.
    record Heap(int usedPercent) implements NodeWarning {}

    /// A manager's beltd exited because its heap was full.
    record OutOfMemory(Instant at) implements NodeWarning {}

    record Expiry(Credential credential, Instant at) implements NodeWarning {}

    record Inodes(String path, int usedPercent) implements NodeWarning {}

    /// The node's proxy cannot connect to a port of a routed service.
    ///
    /// @param timedOut false if the connection was rejected
    record Backend(ServiceId service, int port, boolean timedOut) implements NodeWarning {}

    enum Credential {
        NODE_CERTIFICATE,
        API_CERTIFICATE,
        OPERATOR_CA
    }
}
