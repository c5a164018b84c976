package belt.control.drain;

import belt.control.ops.DrainChange;
import belt.model.ServiceId;
import belt.model.TypedResource;
import belt.model.drain.Drain;
import belt.model.drain.Drain.Purpose;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// How many more tasks of each service one drain may stop, given what all open drains have stopped. Used for one step.
final class SharedBudget {
    /// Removing more nodes does not make these worse than the plan has announced.
    static final Set<ServiceCause> ACCEPTED_BY_REMOVAL =
            Set.of(ServiceCause.UNSCHEDULABLE, ServiceCause.NODE_DOWN, ServiceCause.NOT_RESTARTED);

    /// @param drain the name of the other drain that has displaced them; empty for this one
    /// @param returns whether the tasks that wait for their volumes are expected back, so that they count
    private record Displaced(String drain, List<Long> slots, boolean returns) {}

    private static final class Account {
        long lacking;
        String otherDrain = "";

        /// Set if every lacking task keeps failing.
        Optional<ServiceVerdict.Finding> failure = Optional.empty();
    }

    private final Purpose purpose;
    private final Map<ServiceId, List<Displaced>> displaced = new HashMap<>();
    private final Map<ServiceId, Account> accounts = new HashMap<>();

    SharedBudget(DrainChange change) {
        this.purpose = change.drain().purpose();
        index("", change.members(), false);
        for (TypedResource<Drain> other : change.others()) {
            index(
                    other.name(),
                    other.value().members(),
                    other.value().purpose() == Purpose.MAINTENANCE);
        }
    }

    private void index(String drain, List<Drain.Member> members, boolean returns) {
        members.stream()
                .filter(member -> member.stage() != Drain.Stage.RELEASED)
                .flatMap(member -> member.displaced().stream())
                .forEach(slots ->
                        displaced
                                .computeIfAbsent(slots.service(), _ -> new ArrayList<>())
                                .add(new Displaced(drain, slots.numbers(), returns)));
    }

    /// A complete service can always spare the tasks of one node.
    boolean canSpare(SlotSurvey service, long tasks) {
        long lacking = account(service).lacking;
        return lacking == 0 || lacking + tasks <= service.limit();
    }

    boolean isBelowLimit(SlotSurvey service) {
        return account(service).lacking < service.limit();
    }

    void spend(SlotSurvey service, long tasks) {
        Account account = account(service);
        account.lacking += tasks;
        account.failure = Optional.empty();
    }

    /// The name of another drain that uses the service's budget.
    Optional<String> findOtherDrain(SlotSurvey service) {
        return Optional.of(account(service).otherDrain).filter(name -> !name.isEmpty());
    }

    /// Why waiting for the service's budget is useless. Only a removal looks for this.
    Optional<ServiceVerdict.Finding> findFailure(SlotSurvey service) {
        return account(service).failure;
    }

    private Account account(SlotSurvey service) {
        return accounts.computeIfAbsent(service.id(), _ -> count(service));
    }

    private Account count(SlotSurvey service) {
        var account = new Account();
        var slots = new HashSet<Long>();
        for (Displaced each : displaced.getOrDefault(service.id(), List.of())) {
            for (long slot : each.slots()) {
                if (service.lacksTask(slot)
                        && (each.returns() || !service.waitsForVolume(slot))
                        && slots.add(slot)
                        && !each.drain().isEmpty()) {
                    account.otherDrain = each.drain();
                }
            }
        }
        if (purpose == Purpose.REMOVAL) {
            countAllCauses(service, slots, account);
        } else {
            account.lacking = slots.size();
        }
        return account;
    }

    /// A removal cannot be reverted, so it also counts the tasks that no open drain has stopped, such as those of a failed attempt.
    private static void countAllCauses(SlotSurvey service, Set<Long> slots, Account account) {
        var failures = new ArrayList<ServiceVerdict.Finding>();
        for (long slot : service.lacking()) {
            if (service.waitsForVolume(slot)) {
                continue;
            }
            Optional<ServiceVerdict.Finding> failure =
                    service.findLastingFailure(slot, Instant.EPOCH);
            if (failure.filter(each -> ACCEPTED_BY_REMOVAL.contains(each.cause())).isEmpty()) {
                slots.add(slot);
                failure.ifPresent(failures::add);
            }
        }
        account.lacking = Math.max(slots.size(), service.uncreated());
        if (failures.size() == account.lacking) {
            account.failure = failures.stream().findFirst();
        }
    }
}
