package belt.client;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.spec.ApiError;
import belt.spec.check.EngineCheck;
import belt.spec.check.FileCheck;
import belt.spec.check.NetworkCheck;
import belt.spec.check.NodePortCheck;
import belt.spec.check.ServiceCheck;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Runs a manager's stateless validation without sending a request, so that a plan rejects what the manager would
/// reject. Each method throws the {@link BeltException} that the manager's response would cause.
public final class Preflight {
    /// Stands in for a name or an id that is assigned later.
    private static final String PENDING = "pending";

    private Preflight() {}

    /// The service's name and the ids of its secrets and configs may still be empty.
    public static void check(ServiceSpec spec) {
        ServiceSpec complete =
                spec.withName(spec.name().isEmpty() ? PENDING : spec.name())
                        .changeContainer(container ->
                                container
                                        .secrets(withIds(spec.container().secrets()))
                                        .configs(withIds(spec.container().configs())));
        check(SpecCodec.SERVICE, complete, ServiceCheck::check);
        try {
            spec.checkRoutes();
        } catch (IllegalArgumentException e) {
            throw failure(ApiError.badRequest("service " + spec.name() + ": " + e.getMessage()));
        }
    }

    /// Checks an update. If this version would reject the stored spec too, the manager has other rules, and only it
    /// can decide.
    public static void checkUpdate(ServiceSpec stored, ServiceSpec wanted) {
        try {
            check(stored);
        } catch (BeltException _) {
            return;
        }
        check(wanted);
        checkContainer(stored, wanted, _ -> "");
    }

    /// Rejects what {@link EngineCheck} finds, except values that the service already has: they must not block other changes.
    ///
    /// @param stored null for a new service
    /// @param prefix returns the start of the message for a Compose key, such as its position in a file
    public static void checkContainer(
            @Nullable ServiceSpec stored, ServiceSpec wanted, UnaryOperator<String> prefix) {
        for (EngineCheck.Violation each : EngineCheck.violations(wanted)) {
            if (stored == null || !EngineCheck.violations(stored).contains(each)) {
                throw failure(ApiError.badRequest(prefix.apply(each.key()) + each.message()));
            }
        }
    }

    /// @param stored null for a new service
    /// @param reserved is called only for a port that nodes may use themselves
    public static void checkNodePorts(
            @Nullable ServiceSpec stored, ServiceSpec wanted, Supplier<List<String>> reserved) {
        try {
            NodePortCheck.check(wanted, stored, port -> reserved.get().contains(port + "/tcp"));
        } catch (ApiError e) {
            throw failure(e);
        }
    }

    public static void check(NetworkSpec spec) {
        check(SpecCodec.NETWORK, spec, NetworkCheck::check);
    }

    public static void check(FileSpec spec) {
        check(SpecCodec.file(spec.kind()), spec, FileCheck::check);
    }

    /// Reads a spec that a user wrote in the API's form.
    public static <T> T parse(SpecCodec<T> codec, Map<?, ?> members) {
        try {
            return codec.parse(members);
        } catch (ApiError e) {
            throw failure(e);
        }
    }

    /// The spec is encoded and parsed first, because the manager rejects some values while it reads them.
    private static <T> void check(SpecCodec<T> codec, T spec, Consumer<T> rules) {
        try {
            rules.accept(codec.parse(codec.encode(spec)));
        } catch (ApiError e) {
            throw failure(e);
        }
    }

    private static BeltException failure(ApiError error) {
        return ApiFailure.of(
                error.status(), JsonObject.empty().put(error.text(), "message").bytes(), "");
    }

    private static List<FileReference> withIds(List<FileReference> files) {
        return files.stream().map(file -> file.withId(PENDING)).toList();
    }
}
