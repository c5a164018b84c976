package belt.model.state.legacy;

import belt.model.state.AutoscalerCredentials;
import java.util.Map;
import java.util.regex.Pattern;

/// The autoscaler's credentials as the secret `belt-autoscale-DIGEST`.
final class CredentialsSecret extends SecretForm<AutoscalerCredentials> {
    private static final Pattern NAME = Pattern.compile("belt-autoscale-[0-9a-f]{12}");

    CredentialsSecret() {
        super(AutoscalerCredentials.KIND, "");
    }

    @Override
    public boolean matches(String secretName, Map<String, String> labels) {
        return NAME.matcher(secretName).matches();
    }

    @Override
    AutoscalerCredentials read(Map<String, String> labels) {
        return new AutoscalerCredentials();
    }

    @Override
    Map<String, String> labels(AutoscalerCredentials value) {
        return Map.of();
    }
}
