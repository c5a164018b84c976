package belt.control.scheduler;

import belt.model.Service;
import belt.model.Task;
import belt.store.SpecNetworks;
import belt.store.View;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What the scheduler knows, read anew from the store, for questions that must not disturb it.
record SchedulerCopy(NodeTable table, Needs needs, GroupPlaces groups) {
    static SchedulerCopy of(View view, Instant now) {
        var table = new NodeTable();
        var needs =
                new Needs(
                        new Eligibility.Sets(table),
                        key -> view.spec(key.service(), key.specVersion()),
                        spec -> SpecNetworks.usesEncrypted(view, spec));
        view.nodes().forEach(table::put);
        var usage = new NodeUsage(table, needs);
        for (Task task : view.tasks()) {
            usage.follow(null, task, now);
        }
        return new SchedulerCopy(table, needs, new GroupPlaces(table, usage));
    }

    /// Of its present spec. Only while the view may be read.
    @Nullable Need need(Service service) {
        return needs.acquire(new Need.Key(service.id(), service.specVersion()));
    }
}
