package belt.pki;

import java.util.Locale;
import java.util.Optional;

/// What an operator's client certificate allows on the Docker API, from the subject's `OU`. Higher roles come first.
public enum OperatorRole {
    /// Everything.
    ADMIN("belt-admin"),
    /// Changing what runs in the cluster, and reading.
    DEPLOY("belt-deploy"),
    /// Reading only.
    READ("belt-read"),
    /// Reading metrics and the list of nodes.
    METRICS("belt-metrics");

    private final String organizationalUnit;

    OperatorRole(String organizationalUnit) {
        this.organizationalUnit = organizationalUnit;
    }

    /// The `OU` value, such as `belt-admin`.
    public String organizationalUnit() {
        return organizationalUnit;
    }

    /// The role's name: `admin`, `deploy`, `read`, `metrics`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The role with this `OU`; empty for anything else.
    public static Optional<OperatorRole> findByUnit(String unit) {
        for (OperatorRole role : values()) {
            if (role.organizationalUnit.equals(unit)) {
                return Optional.of(role);
            }
        }
        return Optional.empty();
    }
}
