package belt.operations.membership.rotation;

import belt.core.BeltException;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What can be rotated, in the order of rotation. The log key is first because all other new keys pass through the log. The keys that
/// give access follow, before the keys that can be read with that access.
public enum KeyKind {
    LOG("encrypt the managers' log with a new key"),
    SSH("replace the SSH key on all machines and at providers"),
    OPERATOR_CA(
            "replace the operator CA and the API certificates; other copies of this directory lose access"),
    OPERATORS(
            "replace the credentials of the monitor and of all operators, who then need their new directories"),
    NODE_CA("generate a new CA for the nodes' certificates"),
    JOIN_TOKENS("replace the worker and manager join tokens"),
    SECRETS("encrypt secrets and configs with a new key"),
    MONITOR("replace the passwords of Grafana and InfluxDB, and restart the monitor"),
    HTTPS("replace the ACME account key and the keys of issued certificates");

    private final String effect;

    KeyKind(String effect) {
        this.effect = effect;
    }

    /// @throws BeltException.InvalidInput if no key has this name
    public static KeyKind parse(String word) {
        return Stream.of(values())
                .filter(kind -> kind.word().equals(word))
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.InvalidInput(
                                        RequestProblem.BAD_VALUE, "unknown key '" + word + "'")
                                .withDetail("the keys are " + words(List.of(values()), ", ")));
    }

    public static String words(Collection<KeyKind> kinds, String separator) {
        return kinds.stream().sorted().map(KeyKind::word).collect(Collectors.joining(separator));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String effect() {
        return effect;
    }

    /// Whether the rotation logs in to machines and needs the owner's folder.
    boolean needsOwner() {
        return this == SSH || this == OPERATOR_CA || this == OPERATORS;
    }

    /// Whether the rotation takes the cluster's lock itself where needed. A wait for nodes or a CA must not block their repair.
    boolean locksItself() {
        return this == OPERATORS || this == NODE_CA || this == MONITOR || this == HTTPS;
    }
}
