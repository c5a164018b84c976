package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.NetworkSpec;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.time.Duration;
import java.util.List;

/// Steps that concern a stack's networks.
public sealed interface NetworkStep extends StackStep {
    record CreateNetwork(NetworkSpec spec) implements NetworkStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                    "network",
                    spec.name(),
                    Phrase.list(
                            spec.driver(),
                            spec.ranges().stream().map(NetworkSpec.Range::subnet).toList()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            ClusterClient manager = run.manager();
            String id = manager.networks().create(spec);
            run.onFailure(() -> manager.networks().remove(id));
        }

        @Override
        public String input() {
            return SpecCodec.NETWORK.toJson(spec);
        }
    }

    /// An existing network that differs from the file: networks cannot be changed.
    ///
    /// @param differences `internal: true`, as the file has it
    record UnlikeNetwork(String name, List<String> differences) implements NetworkStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep("network", name, "").with(List.of(Phrase.note(difference())));
        }

        @Override
        public void execute(StackRun run) {
            run.out().warn("network " + name + " was not updated: " + difference());
        }

        private String difference() {
            return "the file says "
                    + String.join(", ", differences)
                    + ", and a network does not change: remove the stack, or name another network";
        }
    }

    /// Retries for a while, because tasks that are stopping still use their networks.
    record RemoveNetwork(String id, String name) implements NetworkStep {
        private static final Duration INTERVAL = Duration.ofMillis(200);
        private static final Duration TIMEOUT = Duration.ofMinutes(1);
        private static final Duration NOTICE_DELAY = Duration.ofSeconds(2);

        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("network", name, "").binding(id);
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.keepCreated();
            Deadline deadline = Deadline.in(TIMEOUT);
            Deadline notice = Deadline.in(NOTICE_DELAY);
            while (true) {
                try {
                    run.manager().networks().remove(id);
                    return;
                } catch (BeltException.NotFound _) {
                    return; // already removed
                } catch (BeltException.InvalidInput
                        | BeltException.Conflict
                        | BeltException.MissingCredentials // 403: it has active endpoints
                        | BeltException.OperationFailed e) {
                    run.checkStop();
                    if (notice.passed()) {
                        notice = Deadline.in(TIMEOUT);
                        run.out()
                                .say(
                                        "network "
                                                + name
                                                + " is in use: waiting for its tasks to stop");
                    }
                    if (!deadline.pause(INTERVAL)) {
                        throw e;
                    }
                }
            }
        }
    }
}
