package belt.provider;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// New clusters on EC2 and DigitalOcean default to Debian 13, while those whose machines do not record that default keep Ubuntu 24.04.
public final class DefaultImage {
    /// The default of a machine's cluster, whichever image the machine has itself.
    private static final String LABEL = "belt.default-image";

    private static final String DEBIAN = "debian-13";
    private static final String UBUNTU = "ubuntu-24.04";
    private static final Set<String> PROVIDERS = Set.of("aws", "digitalocean");

    private DefaultImage() {}

    /// @param machines the cluster's machines at one provider, which decide if the request has no {@link #labels}
    public static boolean staysUbuntu(CreateRequest request, List<Machine> machines) {
        String requested = request.spec().labels().get(LABEL);
        return requested != null
                ? requested.equals(UBUNTU)
                : !recordDebian(machines)
                        && !machines.stream()
                                .allMatch(machine -> machine.image().startsWith(DEBIAN));
    }

    /// The labels that select the default for a new machine, and record it for `belt adopt`.
    ///
    /// @param beganWithDebian whether the cluster is known to have been created with that default
    /// @param machines the cluster's machines at all providers
    public static Map<String, String> labels(
            String provider, boolean beganWithDebian, List<Machine> machines) {
        boolean debian = beganWithDebian || machines.isEmpty() || recordDebian(machines);
        return PROVIDERS.contains(provider) ? Map.of(LABEL, debian ? DEBIAN : UBUNTU) : Map.of();
    }

    private static boolean recordDebian(List<Machine> machines) {
        return machines.stream().anyMatch(machine -> DEBIAN.equals(machine.labels().get(LABEL)));
    }
}
