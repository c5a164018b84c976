package belt.control.health;

import belt.model.Healthcheck;
import belt.model.Service;
import belt.model.TaskState;
import belt.model.UpdateStatus;
import belt.model.VolumeClaim;
import belt.model.health.ProblemKind;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.state.GroupStatus;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// The conditions of long-running services and their routes.
record ServiceRules(
        View view,
        TaskIndex tasks,
        BackendFailures failures,
        Instant now,
        Consumer<Condition> found) {
    void check(Service service) {
        String name = service.spec().name();
        TaskHistory history = tasks.history(service);
        TaskIndex.Counts counts = tasks.counts(view, service);
        long replicas = service.spec().replicas();
        long desired =
                service.spec().global()
                        ? counts.live() + history.unreplaced(view, service)
                        : replicas - history.finished(replicas);
        if (counts.running() < desired) {
            found.accept(
                    Condition.of(
                                    ProblemKind.SERVICE_BELOW_REPLICAS,
                                    name,
                                    name,
                                    "service "
                                            + name
                                            + " is running "
                                            + counts.running()
                                            + " of "
                                            + desired
                                            + " replicas"
                                            + (counts.pending() > 0
                                                    ? ": " + history.pendingReason()
                                                    : ""))
                            .after(
                                    threshold(
                                            service,
                                            counts.running() + counts.starting() >= desired))
                            .withProgress(history.starts()));
        }
        history.findCrashLoop(view, service, now)
                .filter(_ -> desired > 0)
                .ifPresent(loop ->
                        found.accept(
                                Condition.of(
                                                ProblemKind.SERVICE_CRASH_LOOP,
                                                name,
                                                name,
                                                "service "
                                                        + name
                                                        + " keeps restarting: "
                                                        + loop.error())
                                        .after(Duration.ZERO)));
        UpdateStatus update = service.updateStatus();
        if (update != null && update.isPaused()) {
            found.accept(
                    Condition.of(
                            ProblemKind.UPDATE_PAUSED,
                            name,
                            name,
                            "service " + name + ": " + update.message()));
        }
    }

    /// @param proxyOutage the result of {@link #findProxyOutage}
    void checkRoute(Service service, Route route, Optional<Duration> proxyOutage) {
        String name = service.spec().name();
        TaskIndex.Counts backends = tasks.counts(view, service);
        if (backends.running() == 0
                && route.redirect().isEmpty()
                && (proxyOutage.isPresent() || !hasStrandedTask(service))) {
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
        } else if (route.redirect().isEmpty()) {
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

    /// For a service without running tasks on live nodes. Only the proxy can tell whether a task on a down node still responds.
    private boolean hasStrandedTask(Service service) {
        return view.countOf(service.id(), TaskState.RUNNING) > 0
                && view.tasksOf(service.id()).stream()
                        .anyMatch(task ->
                                task.state() == TaskState.RUNNING
                                        && task.desired() == TaskState.RUNNING);
    }

    private boolean isCrashLooping(Service service) {
        return tasks.history(service).findCrashLoop(view, service, now).isPresent();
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
