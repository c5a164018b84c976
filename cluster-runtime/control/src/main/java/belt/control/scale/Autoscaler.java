package belt.control.scale;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.model.Scaling;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Usage;
import belt.model.scale.Autoscale;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Scales the services whose labels ask for it. It keeps their measurements, has {@link ScalingRule} decide, and writes the
/// replicas on the condition that nobody else has changed the service. Without such services it does nothing.
public final class Autoscaler implements ControlLoop {
    private static final Logger LOG = LoggerFactory.getLogger(Autoscaler.class);

    /// A service since its spec or the state of its update last changed.
    private static final class Scaled {
        private final Autoscale scale;
        private final List<Usage> usages = new ArrayList<>();
        private Service service;

        Scaled(Service service, Autoscale scale) {
            this.service = service;
            this.scale = scale;
        }
    }

    /// A measurement that is under way.
    private record Round(
            UsageSurveys.Survey survey, List<Scaled> services, Instant begun, Instant end) {}

    private final Outbox outbox;
    private final InstantSource clock;
    private final UsageSurveys surveys;
    private final Map<ServiceId, String> states;

    /// Without those that are held.
    private final Map<ServiceId, Scaled> services = new HashMap<>();

    /// Services with the same `up_after` are measured together; when that is next done.
    private final Map<Duration, Instant> next = new HashMap<>();

    private final List<Round> rounds = new ArrayList<>();

    /// @param states receives for each service why it has its replicas; other threads read it
    public Autoscaler(
            Outbox outbox,
            InstantSource clock,
            UsageSurveys surveys,
            Map<ServiceId, String> states) {
        this.outbox = outbox;
        this.clock = clock;
        this.surveys = surveys;
        this.states = states;
    }

    @Override
    public String name() {
        return "autoscaler";
    }

    @Override
    public Watch open(Store store) {
        rounds.forEach(round -> round.survey().end());
        rounds.clear();
        services.clear();
        next.clear();
        states.clear();
        return store.watch(view -> view.services().forEach(this::follow), Change.OfService.class);
    }

    @Override
    public void observe(List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.OfService(var before, var after)) {
                if (after != null) {
                    follow(after);
                } else if (before != null) {
                    services.remove(before.id());
                    states.remove(before.id());
                }
            }
        }
    }

    private void follow(Service service) {
        Scaled known = services.remove(service.id());
        Autoscale scale = service.spec().autoscale().orElse(null);
        Optional<String> hold = ScalingRule.findHold(service);
        if (scale == null) {
            states.remove(service.id());
        } else if (hold.isPresent()) {
            states.put(service.id(), hold.get());
        } else if (known != null && known.service.specVersion() == service.specVersion()) {
            known.service = service;
            services.put(service.id(), known);
        } else {
            services.put(service.id(), new Scaled(service, scale));
            states.put(
                    service.id(),
                    ScalingRule.decide(scale, service.spec().replicas(), List.of()).reason());
            next.putIfAbsent(scale.upAfter(), clock.instant());
        }
    }

    @Override
    public void decide() {
        Instant now = clock.instant();
        for (Round round : List.copyOf(rounds)) {
            if (!now.isBefore(round.end()) || now.isBefore(round.begun())) {
                rounds.remove(round);
                finish(round, now);
            }
        }
        Map.copyOf(next)
                .forEach((upAfter, at) -> {
                    // a clock that was set back must not stop the measurements
                    if (!now.isBefore(at) || at.isAfter(now.plus(upAfter))) {
                        begin(upAfter, now);
                    }
                });
    }

    private void begin(Duration upAfter, Instant now) {
        List<Scaled> due =
                services.values().stream()
                        .filter(each -> each.scale.upAfter().equals(upAfter))
                        .toList();
        if (due.isEmpty()) {
            next.remove(upAfter);
            return;
        }
        Duration period = due.getFirst().scale.period();
        next.put(upAfter, now.plus(period));
        // what a task uses to start is no load
        UsageSurveys.Survey survey =
                surveys.begin(
                        due.stream().map(each -> each.service.id()).toList(),
                        period,
                        upAfter,
                        false);
        rounds.add(new Round(survey, due, now, now.plus(period).plus(UsageSurveys.GRACE)));
    }

    private void finish(Round round, Instant now) {
        Map<ServiceId, Usage> measured =
                round.survey().end().stream()
                        .collect(Collectors.toMap(Usage::service, each -> each));
        for (Scaled each : round.services()) {
            ServiceId id = each.service.id();
            if (each.equals(services.get(id))) {
                each.usages.add(measured.getOrDefault(id, Usage.none(id)));
                if (each.usages.size() > ScalingRule.memory(each.scale)) {
                    each.usages.removeFirst();
                }
                judge(each, now);
            }
        }
    }

    private void judge(Scaled scaled, Instant now) {
        Service service = scaled.service;
        long replicas = service.spec().replicas();
        ScalingRule.Verdict verdict = ScalingRule.decide(scaled.scale, replicas, scaled.usages);
        states.put(service.id(), verdict.reason());
        if (verdict.replicas() != replicas) {
            LOG.info(
                    "scaling service {} from {} to {}: {}",
                    service.spec().name(),
                    replicas,
                    verdict.replicas(),
                    verdict.reason());
            Service after =
                    service.scaled(
                            new Scaling(now, replicas, verdict.replicas(), verdict.reason()));
            outbox.propose(
                    List.of(new Action.PutService(after, service.meta().version())), _ -> {});
        }
    }

    @Override
    public @Nullable Instant due() {
        return Stream.concat(next.values().stream(), rounds.stream().map(Round::end))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }
}
