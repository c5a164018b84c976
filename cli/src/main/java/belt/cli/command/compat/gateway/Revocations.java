package belt.cli.command.compat.gateway;

import belt.client.OperatorSummary;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Whose certificates the cluster has revoked, as a manager said a short time ago.
final class Revocations implements Predicate<String> {
    private static final long KEPT_NANOS = Duration.ofSeconds(10).toNanos();

    private final Apis apis;
    private Set<String> revoked = Set.of();
    private long readAtNanos;
    private boolean read;

    Revocations(Apis apis) {
        this.apis = apis;
    }

    /// While no manager answers, the last list counts. Without one nobody is let in.
    @Override
    public synchronized boolean test(String serial) {
        if (!read || System.nanoTime() - readAtNanos > KEPT_NANOS) {
            try {
                revoked =
                        apis.manager().client().operators().list().stream()
                                .filter(each -> each.revoked() != null)
                                .map(OperatorSummary::serial)
                                .collect(Collectors.toSet());
                read = true;
            } catch (BeltException e) {
                if (!read) {
                    throw e;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return true;
            }
            readAtNanos = System.nanoTime();
        }
        return revoked.contains(serial);
    }
}
