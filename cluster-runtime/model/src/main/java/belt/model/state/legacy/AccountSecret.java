package belt.model.state.legacy;

import belt.model.route.ProxyLabels;
import belt.model.state.AcmeAccount;
import java.util.Map;

/// The ACME account as the secret `belt-acme-account`.
final class AccountSecret extends SecretForm<AcmeAccount> {
    private static final String THUMBPRINT = "belt.https.thumbprint";

    AccountSecret() {
        super(AcmeAccount.KIND, "");
    }

    @Override
    public boolean matches(String secretName, Map<String, String> labels) {
        return secretName.equals(AcmeAccount.NAME)
                && "account".equals(labels.get(ProxyLabels.PART));
    }

    @Override
    AcmeAccount read(Map<String, String> labels) {
        return new AcmeAccount(
                labels.getOrDefault(THUMBPRINT, "").replaceAll("[^A-Za-z0-9_-]", ""));
    }

    @Override
    Map<String, String> labels(AcmeAccount value) {
        return Map.of(ProxyLabels.PART, "account", THUMBPRINT, value.thumbprint());
    }
}
