package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the autoscaler reports to operators, and what its safety limits must remember across restarts. Groups are named by their patterns.
///
/// @param seen when the autoscaler last wrote the status
/// @param doing a description of the current step, by group
/// @param replaced when dead machines were removed
/// @param keptDead the names of the dead machines that are kept because of their data, or until they are replaced
public record GroupStatus(
        Instant seen,
        Map<String, String> doing,
        Map<String, Hold> held,
        List<Instant> replaced,
        List<Unplaceable> futile,
        List<String> keptDead,
        List<Failure> failures) {
    public static final ResourceType<GroupStatus> KIND =
            new ResourceType<>(
                    "group-status", GroupStatus.class, ResourceAccess.of(Level.READ, Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "current";

    public static final GroupStatus NONE =
            new GroupStatus(
                    Instant.EPOCH, Map.of(), Map.of(), List.of(), List.of(), List.of(), List.of());

    /// The longest interval between two writes of a running autoscaler.
    public static final Duration BEAT = Duration.ofSeconds(30);

    /// Why the autoscaler does not change a group.
    public record Hold(List<String> reasons) {
        public Hold {
            reasons = List.copyOf(reasons);
        }
    }

    /// A service whose tasks did not fit on an empty machine of a group.
    ///
    /// @param specDigest identifies the task spec, so that a changed service is tried again
    public record Unplaceable(String group, String service, String specDigest) {}

    /// The consecutive failures of one action on one group.
    ///
    /// @param code the problem code of the last failure
    /// @param paid how many attempts created machines that were unusable
    /// @param retry the time of the next attempt
    public record Failure(
            String group,
            GroupAction action,
            String cause,
            String code,
            int attempts,
            int paid,
            Instant retry) {
        private static final int MAX_PAID = 3;
        private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
        private static final int MAX_DOUBLINGS = 6;

        /// The state before the first failure.
        public static Failure none(String group, GroupAction action) {
            return new Failure(group, action, "", "", 0, 0, Instant.EPOCH);
        }

        public Failure next(String newCause, String newCode, boolean wasPaid, Instant now) {
            return new Failure(
                    group,
                    action,
                    newCause,
                    newCode,
                    attempts + 1,
                    paid + (wasPaid ? 1 : 0),
                    now.plus(FIRST_PAUSE.multipliedBy(1L << Math.min(attempts, MAX_DOUBLINGS))));
        }

        public boolean concerns(String otherGroup, GroupAction otherAction) {
            return group.equals(otherGroup) && action == otherAction;
        }

        public boolean blocks(Instant now) {
            return paid >= MAX_PAID || now.isBefore(retry);
        }

        public String text() {
            return cause
                    + (paid >= MAX_PAID
                            ? "; given up after " + paid + " attempts, until the next belt up"
                            : "; next attempt at " + retry.truncatedTo(ChronoUnit.SECONDS));
        }
    }

    /// Sorts the lists, so that equality does not depend on the order of discovery.
    public GroupStatus {
        doing = Map.copyOf(doing);
        held = Map.copyOf(held);
        replaced = List.copyOf(replaced);
        futile =
                futile.stream()
                        .sorted(
                                Comparator.comparing(Unplaceable::group)
                                        .thenComparing(Unplaceable::service)
                                        .thenComparing(Unplaceable::specDigest))
                        .toList();
        keptDead = keptDead.stream().sorted().toList();
        failures =
                failures.stream()
                        .sorted(Comparator.comparing(Failure::group).thenComparing(Failure::action))
                        .toList();
    }

    /// Whether an autoscaler has written recently.
    public boolean runs(Instant now) {
        return now.isBefore(seen.plus(BEAT.multipliedBy(3)));
    }

    /// Whether the autoscaler has missed a heartbeat.
    public boolean isOverdue(Instant now) {
        return now.isAfter(seen.plus(BEAT).plusSeconds(10));
    }

    public GroupStatus at(Instant now) {
        return new GroupStatus(
                now,
                doing,
                held,
                replaced.stream()
                        .filter(each -> each.plus(Duration.ofHours(1)).isAfter(now))
                        .toList(),
                futile,
                keptDead,
                failures);
    }

    public GroupStatus doing(Map<String, String> step) {
        return new GroupStatus(seen, step, held, replaced, futile, keptDead, failures);
    }

    public GroupStatus found(
            Map<String, Hold> holds, Set<Unplaceable> unplaceable, Set<String> dead) {
        return new GroupStatus(
                seen,
                doing,
                holds,
                replaced,
                List.copyOf(unplaceable),
                List.copyOf(dead),
                failures);
    }

    public GroupStatus replacing(int count, Instant now) {
        return new GroupStatus(
                seen,
                doing,
                held,
                Stream.concat(replaced.stream(), Collections.nCopies(count, now).stream()).toList(),
                futile,
                keptDead,
                failures);
    }

    public List<String> heldReasons(String group) {
        return held.getOrDefault(group, new Hold(List.of())).reasons();
    }

    public Optional<Failure> findFailure(String group, GroupAction action) {
        return failures.stream().filter(each -> each.concerns(group, action)).findFirst();
    }

    public GroupStatus withFailure(Failure failure) {
        var all = new ArrayList<>(withoutFailure(failure.group(), failure.action()).failures());
        all.add(failure);
        return new GroupStatus(seen, doing, held, replaced, futile, keptDead, all);
    }

    public GroupStatus withoutFailure(String group, GroupAction action) {
        return new GroupStatus(
                seen,
                doing,
                held,
                replaced,
                futile,
                keptDead,
                failures.stream().filter(each -> !each.concerns(group, action)).toList());
    }

    /// This status with every action allowed again.
    public GroupStatus forgiven() {
        return new GroupStatus(seen, doing, held, replaced, List.of(), keptDead, List.of());
    }

    /// Describes a group's current step, holds and failures, one sentence each.
    public List<String> of(String group) {
        return Stream.of(
                        Stream.ofNullable(doing.get(group)),
                        heldReasons(group).stream(),
                        failures.stream()
                                .filter(each -> each.group().equals(group))
                                .map(Failure::text))
                .flatMap(each -> each)
                .toList();
    }
}
