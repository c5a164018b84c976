package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.Availability;
import belt.model.Dialect;
import belt.model.EndpointMode;
import belt.model.FailureAction;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.RestartCondition;
import belt.model.Role;
import belt.model.UpdateOrder;
import belt.spec.ApiError;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Docker's names of enum constants: lower case, with `-` or `_` between words.
public final class Words {
    private Words() {}

    /// `READY` → `ready`, `ROLLBACK_STARTED` → `rollback_started`.
    public static String of(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /// `STOP_FIRST` → `stop-first`.
    public static String dashed(Enum<?> value) {
        return of(value).replace('_', '-');
    }

    static Role role(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "worker" -> Role.WORKER;
            case "manager" -> Role.MANAGER;
            default -> {
                GoJson.rejectRequest(from, ApiError.badRequest("invalid Role: \"" + word + "\""));
                yield Role.WORKER;
            }
        };
    }

    static Availability availability(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "active" -> Availability.ACTIVE;
            case "pause" -> Availability.PAUSE;
            case "drain" -> Availability.DRAIN;
            default -> {
                GoJson.rejectRequest(
                        from, ApiError.badRequest("invalid Availability: \"" + word + "\""));
                yield Availability.PAUSE;
            }
        };
    }

    static @Nullable RestartCondition condition(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word) {
            case "" -> null;
            case "any" -> RestartCondition.ANY;
            case "on-failure" -> RestartCondition.ON_FAILURE;
            case "none" -> RestartCondition.NONE;
            default -> {
                GoJson.rejectRequest(
                        from, ApiError.badRequest("invalid RestartCondition: \"" + word + "\""));
                yield null;
            }
        };
    }

    static @Nullable FailureAction failureAction(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word) {
            case "" -> null;
            case "pause" -> FailureAction.PAUSE;
            case "continue" -> FailureAction.CONTINUE;
            case "rollback" -> FailureAction.ROLLBACK;
            default -> {
                GoJson.rejectRequest(
                        from,
                        ApiError.badRequest("unrecognized update failure action \"" + word + "\""));
                yield null;
            }
        };
    }

    static @Nullable UpdateOrder order(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word) {
            case "" -> null;
            case "stop-first" -> UpdateOrder.STOP_FIRST;
            case "start-first" -> UpdateOrder.START_FIRST;
            default -> {
                GoJson.rejectRequest(
                        from, ApiError.badRequest("unrecognized update order \"" + word + "\""));
                yield null;
            }
        };
    }

    static EndpointMode endpointMode(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "", "vip" -> EndpointMode.VIP;
            case "dnsrr" -> EndpointMode.DNSRR;
            default -> {
                GoJson.rejectRequest(
                        from, ApiError.badRequest("invalid EndpointSpec.Mode: \"" + word + "\""));
                yield EndpointMode.VIP;
            }
        };
    }

    static Protocol protocol(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "", "tcp" -> Protocol.TCP;
            case "udp" -> Protocol.UDP;
            case "sctp" -> Protocol.SCTP;
            default -> {
                GoJson.rejectRequest(
                        from, ApiError.badRequest("invalid protocol: \"" + word + "\""));
                yield Protocol.TCP;
            }
        };
    }

    static PublishMode publishMode(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "", "ingress" -> PublishMode.INGRESS;
            case "host" -> PublishMode.HOST;
            default -> {
                GoJson.rejectRequest(
                        from, ApiError.badRequest("invalid PublishMode: \"" + word + "\""));
                yield PublishMode.INGRESS;
            }
        };
    }

    static @Nullable Dialect dialect(JsonObject from, String name) {
        String word = from.text(name);
        return switch (word) {
            case "" -> null;
            case "stack" -> Dialect.STACK;
            case "compose" -> Dialect.COMPOSE;
            default -> {
                GoJson.rejectRequest(
                        from, ApiError.badRequest("invalid Dialect: \"" + word + "\""));
                yield null;
            }
        };
    }
}
