package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.swarm.node.ClientRole;
import belt.model.FileKind;
import belt.model.ResourceAccess.Level;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.state.ReservedNames;
import belt.model.state.SecretForm;
import belt.spec.ApiError;
import belt.store.Store;
import java.util.Map;

/// Restricts the names and labels of belt's own services, secrets and configs to admins.
final class ReservedObjects {

    private ReservedObjects() {}

    static void checkService(Exchange exchange, Store store, ServiceSpec spec) {
        if (ReservedNames.include(spec)) {
            requireAdmin(exchange, store, "service " + spec.name());
        }
    }

    static void checkFile(
            Exchange exchange,
            Store store,
            FileKind kind,
            String name,
            Map<String, String> labels) {
        if (ReservedNames.includeFile(name, labels)) {
            requireAdmin(exchange, store, kind + " " + name);
        }
    }

    static void checkRelabeling(
            Exchange exchange, Store store, StoredFile file, Map<String, String> labels) {
        if (SecretForm.find(file).isPresent()
                || SecretForm.find(file.withLabels(labels)).isPresent()) {
            throw new ApiError(
                    403,
                    "secret "
                            + file.name()
                            + " cannot be updated: its name or labels are reserved for belt");
        }
        checkFile(exchange, store, file.kind(), file.name(), labels);
    }

    private static void requireAdmin(Exchange exchange, Store store, String object) {
        ClientRole.of(exchange, store)
                .require(
                        Level.ADMIN,
                        object + " has a name or label that is reserved for belt: this request");
    }
}
