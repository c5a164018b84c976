package belt.agent.volume;

import belt.agent.volume.CopyStore.Copy;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.linux.Command;
import belt.model.CopyMetadata;
import belt.model.CopyMetadata.State;
import belt.model.VolumeClaim;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes staged and retained copies that have not been needed for their retention time.
final class CopyExpiry {
    private static final Logger LOG = LoggerFactory.getLogger(CopyExpiry.class);
    private static final Duration EXPIRY_INTERVAL = Duration.ofMinutes(10);

    private final AtomicReference<Deadline> nextExpiry =
            new AtomicReference<>(Deadline.in(EXPIRY_INTERVAL));
    private final VolumeStorage storage;

    CopyExpiry(VolumeStorage storage) {
        this.storage = storage;
    }

    boolean isExpiryDue() throws InterruptedException {
        return Objects.requireNonNull(nextExpiry.get()).passed()
                && !storage.locked("list the copies of volumes", () -> storage.store().isEmpty());
    }

    void expire(Collection<VolumeClaim> claims, Set<String> endangered) {
        Deadline due = Objects.requireNonNull(nextExpiry.get());
        if (!due.passed() || !nextExpiry.compareAndSet(due, Deadline.in(EXPIRY_INTERVAL))) {
            return;
        }
        List<VolumeClaim> current = List.copyOf(claims);
        Thread.ofVirtual()
                .name("volume-expiry")
                .start(() -> {
                    try {
                        age(current, endangered, EXPIRY_INTERVAL);
                    } catch (BeltException e) {
                        LOG.warn("{}", e.getMessage());
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /// Deletes the copies whose time had run out before, and adds to the age of the others. The wall clock plays no part, so neither a
    /// jump nor the time that the node was off or isolated counts.
    void age(Collection<VolumeClaim> claims, Set<String> endangered, Duration elapsed)
            throws InterruptedException {
        String purpose = "expire the copies of volumes";
        for (Copy copy : storage.locked(purpose, () -> storage.store().list())) {
            CopyMetadata metadata = copy.metadata();
            boolean expired = metadata.remaining().isZero();
            boolean needed =
                    claims.stream()
                                    .anyMatch(claim ->
                                            metadata.isNamedBy(claim.volume(), claim.identity()))
                            || (metadata.state() != State.INCOMPLETE
                                    && endangered.contains(metadata.volume()))
                            || (expired && isBeingWritten(copy));
            storage.change(
                    purpose,
                    () -> {
                        if (!storage.store().list().contains(copy)) {
                            return;
                        }
                        if (expired && !needed) {
                            LOG.info(
                                    "deleting copy {} of volume {}: it has expired",
                                    copy.id(),
                                    metadata.volume());
                            storage.delete(copy);
                        } else {
                            storage.store()
                                    .saveAge(
                                            copy,
                                            needed ? Duration.ZERO : metadata.age().plus(elapsed));
                        }
                    });
        }
        storage.change(purpose, () -> storage.store().removeOrphans());
        storage.emptyTrash();
    }

    private static boolean isBeingWritten(Copy copy) throws InterruptedException {
        return copy.metadata().state() == State.INCOMPLETE
                && !Command.of(
                                "find",
                                copy.data().toString(),
                                "-mindepth",
                                "1",
                                "-cmin",
                                "-360",
                                "-print",
                                "-quit")
                        .within(VolumeStorage.DISK_TIMEOUT)
                        .run()
                        .out()
                        .isEmpty();
    }
}
