package belt.operations.applications.stack;

import belt.model.ServiceSpec;
import belt.model.setting.RunState;
import java.util.function.Consumer;

/// How much of an existing service a file controls.
public sealed interface Ownership permits Ownership.Whole, PartialOwnership {
    Ownership WHOLE = new Whole();

    /// The spec of a new service.
    ServiceSpec initial(ServiceSpec file);

    /// The service as it should be, with the marks of the file only.
    ///
    /// @param kept receives a few words for each setting that somebody else has made and that stays
    ServiceSpec merge(ServiceSpec live, ServiceSpec file, Consumer<String> kept);

    /// Everything, as with `docker stack deploy`, except autoscaled replicas. The counter that forces new tasks never decreases.
    /// A stopped service is started, unless the new spec is stopped too.
    record Whole() implements Ownership {
        @Override
        public ServiceSpec initial(ServiceSpec file) {
            return file;
        }

        @Override
        public ServiceSpec merge(ServiceSpec live, ServiceSpec file, Consumer<String> kept) {
            RunState state = live.runState();
            if (file.runState().isRestartOf(state)) {
                state = state.restart(null);
            } else if ((state.stopped() && !file.stopped()) || file.runState().isStartOf(state)) {
                state = state.start();
            }
            return file.keepingScaled(live.replicas())
                    .withRunState(state)
                    .changeTask(task ->
                            task.withForceUpdate(
                                    Math.max(task.forceUpdate(), live.task().forceUpdate())));
        }
    }
}
