package belt.provider;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// New clusters on EC2 and DigitalOcean default to Debian 13, while those from earlier releases keep Ubuntu 24.04. The machines tell
/// them apart, so that every operator and the autoscaler reach the same result.
public final class DefaultImage {
    /// Marks the machines of a cluster that defaults to Debian, whichever image they have themselves.
    private static final String LABEL = "belt.default-image";

    private static final String DEBIAN = "debian-13";
    private static final Set<String> PROVIDERS = Set.of("aws", "digitalocean");

    private DefaultImage() {}

    /// @param machines the cluster's machines at one provider
    public static boolean staysUbuntu(List<Machine> machines) {
        return machines.stream().noneMatch(machine -> machine.labels().containsKey(LABEL))
                && !machines.stream().allMatch(machine -> machine.image().startsWith(DEBIAN));
    }

    /// The labels that record the default on a new machine.
    ///
    /// @param machines the cluster's machines at all providers
    public static Map<String, String> labels(String provider, List<Machine> machines) {
        List<Machine> there =
                machines.stream().filter(machine -> machine.provider().equals(provider)).toList();
        return PROVIDERS.contains(provider) && !staysUbuntu(there)
                ? Map.of(LABEL, DEBIAN)
                : Map.of();
    }
}
