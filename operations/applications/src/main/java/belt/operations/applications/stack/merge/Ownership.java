package belt.operations.applications.stack.merge;

import belt.model.ServiceSpec;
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

    /// Everything, as with `docker stack deploy`.
    record Whole() implements Ownership {
        @Override
        public ServiceSpec initial(ServiceSpec file) {
            return file;
        }

        @Override
        public ServiceSpec merge(ServiceSpec live, ServiceSpec file, Consumer<String> kept) {
            return file.deployedOver(live);
        }
    }
}
