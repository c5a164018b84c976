package belt.control.health;

import belt.model.Healthcheck;
import belt.model.Service;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceFacts;
import belt.model.health.ServiceVerdict;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.state.GroupStatus;
import belt.model.state.Maintenance;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// Maps the verdict on a long-running service to alert conditions, and checks its routes.
record ServiceRules(
        View view,
        TaskIndex tasks,
        BackendFailures failures,
        Instant now,
        Consumer<Condition> found) {
    private static final int MAX_SEARCHED = 100;

    void check(Service service, ServiceFacts facts, ServiceVerdict verdict) {
        String name = service.spec().name();
        String subject = "service " + name;
        ServiceFacts.Counts counts = facts.counts();
        if (facts.isBelowReplicas()) {
            String message =
                    "%s is running %s of %s replicas: %s"
                            .formatted(
                                    subject,
                                    counts.running(),
                                    facts.desired(),
                                    verdict.text() + waiting(service, counts));
            found.accept(
                    Condition.of(ProblemKind.SERVICE_BELOW_REPLICAS, name, verdict.cause(), message)
                            .after(
                                    threshold(
                                            service,
                                            counts.running() + counts.starting()
                                                    >= facts.desired()))
                            .withProgress(tasks.history(service).starts()));
        }
        findLastingLoop(verdict)
                .map(loop ->
                        Condition.of(
                                        ProblemKind.SERVICE_CRASH_LOOP,
                                        name,
                                        loop.cause(),
                                        loop.text(subject))
                                .after(Duration.ZERO))
                .ifPresent(found);
        verdict.find(ServiceCause::isPausedUpdate)
                .map(paused ->
                        Condition.of(
                                ProblemKind.UPDATE_PAUSED,
                                name,
                                paused.cause(),
                                subject + ": " + paused.detail()))
                .ifPresent(found);
    }

    /// Names a node that has been slow to start a task, if the service is small enough to search.
    private String waiting(Service service, ServiceFacts.Counts counts) {
        if (counts.starting() == 0 || counts.live() > MAX_SEARCHED) {
            return "";
        }
        return view.tasksOf(service.id()).stream()
                .filter(task ->
                        task.desired() == TaskState.RUNNING
                                && task.state().after(TaskState.PENDING)
                                && task.state().before(TaskState.RUNNING))
                .filter(task -> task.status().at().plus(Condition.BRIEF).isBefore(now))
                .min(Comparator.comparing(task -> task.status().at()))
                .map(Task::nodeId)
                .flatMap(view::node)
                .map(node ->
                        "; a task is waiting on "
                                + node.description().hostname()
                                + node.conditions().stream()
                                        .filter(each -> each.kind().barsTasks())
                                        .findFirst()
                                        .map(each -> ", which " + each.text())
                                        .orElse(""))
                .orElse("");
    }

    /// A few quick failures do not need an alert: the application may be waiting for its database.
    static Optional<ServiceVerdict.Finding> findLastingLoop(ServiceVerdict verdict) {
        return verdict.find(ServiceCause::isLoop)
                .filter(loop ->
                        loop.hasFailures(slot -> slot.span().compareTo(Condition.NORMAL) >= 0));
    }

    /// @param proxyOutage the result of {@link #findProxyOutage}
    void checkRoute(Service service, Route route, Optional<Duration> proxyOutage) {
        String name = service.spec().name();
        ServiceFacts.Counts backends = tasks.counts(view, service);
        boolean needsBackend =
                route.redirect().isEmpty()
                        && !view.find(Maintenance.KIND, service.spec().project())
                                .orElse(Maintenance.OFF)
                                .closes(route);
        // Only the proxy can tell whether a task on a down node still responds.
        if (backends.running() == 0
                && needsBackend
                && (proxyOutage.isPresent() || backends.stranded() == 0)) {
            found.accept(
                    Condition.of(
                                    ProblemKind.ROUTE_NO_BACKEND,
                                    route.place(),
                                    name,
                                    "route "
                                            + route.url()
                                            + " has no backend: no task of "
                                            + name
                                            + " is running")
                            .after(threshold(service, backends.starting() > 0)));
        } else if (needsBackend) {
            // Each new task gets the full time to listen, and the wait for a first task does not
            // count.
            failures.find(service, route)
                    .map(each -> each.withProgress(tasks.history(service).starts() + 1))
                    .ifPresent(found);
        }
        proxyOutage.ifPresent(threshold ->
                found.accept(
                        Condition.of(
                                        ProblemKind.ROUTE_NO_PROXY,
                                        route.place(),
                                        name,
                                        "route "
                                                + route.url()
                                                + " is not served: the proxy is not running on any node")
                                .withCommand("belt why " + ProxyLabels.SERVICE)
                                .after(threshold)));
    }

    /// How long the proxy may be missing; empty if it is running. A replaced proxy that only finishes its connections does not count.
    Optional<Duration> findProxyOutage() {
        Service proxy =
                view.serviceByName(ProxyLabels.SERVICE)
                        .filter(each -> ProxyLabels.isProxy(each.spec().labels()))
                        .orElse(null);
        if (proxy == null) {
            return Optional.of(Condition.NORMAL);
        }
        boolean serving =
                view.tasksOf(proxy.id()).stream()
                        .anyMatch(task ->
                                task.state() == TaskState.RUNNING
                                        && task.desired() == TaskState.RUNNING);
        return serving
                ? Optional.empty()
                : Optional.of(
                        tasks.counts(view, proxy).starting() > 0 && !isCrashLooping(proxy)
                                ? Condition.SLOW
                                : Condition.BRIEF);
    }

    private boolean isCrashLooping(Service service) {
        return findLastingLoop(tasks.facts(view, service, now).verdict(now)).isPresent();
    }

    /// Missing tasks get more time while they start, their volume moves, or the autoscaler changes machines.
    private Duration threshold(Service service, boolean starting) {
        boolean underWay =
                (starting && !isCrashLooping(service))
                        || service.spec().claims(1).stream()
                                .anyMatch(volume ->
                                        view.claim(volume).filter(VolumeClaim::moving).isPresent())
                        || view.find(GroupStatus.KIND, GroupStatus.NAME)
                                .filter(status -> status.runs(now) && !status.doing().isEmpty())
                                .isPresent();
        Healthcheck check = service.spec().container().healthcheck();
        return underWay
                ? Condition.SLOW
                        .plus(check == null ? Duration.ZERO : check.startPeriod())
                        .plus(
                                Objects.requireNonNullElse(
                                        service.spec().task().restart().delay(), Duration.ZERO))
                : Condition.NORMAL;
    }
}
