package belt.model.state;

import belt.model.ServiceSpec;
import belt.model.route.ProxyLabels;
import java.util.Map;
import java.util.regex.Pattern;

/// The names and labels of belt's own services, secrets and configs, which only admins may use.
public final class ReservedNames {
    private static final Pattern FILE_NAME =
            Pattern.compile(
                    "belt-acme-account|belt-(autoscale|(cert|order|proxy)-.*)-[0-9a-f]{12}",
                    Pattern.CASE_INSENSITIVE);

    private ReservedNames() {}

    public static boolean include(ServiceSpec spec) {
        return ResourceTypes.isSystemService(spec.name()) || ProxyLabels.isProxy(spec.labels());
    }

    public static boolean includeFile(String name, Map<String, String> labels) {
        return FILE_NAME.matcher(name).matches() || labels.containsKey(ProxyLabels.PART);
    }
}
