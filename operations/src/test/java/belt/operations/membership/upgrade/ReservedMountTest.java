package belt.operations.membership.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.FileReference;
import belt.model.ServiceSpec;
import belt.model.route.ProxyLabels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReservedMountTest {
    private static SharedFile secret(String name, Map<String, String> labels) {
        return new SharedFile(
                SharedFile.Kind.SECRET, "id-" + name, 1, name, labels, "", JsonObject.empty());
    }

    private static ServiceSpec mounting(String service, SharedFile secret) {
        var reference = new FileReference(secret.id(), secret.name(), "key", "0", "0", 0400);
        return ServiceSpec.ofImage(service, "hello")
                .changeContainer(container -> container.secrets(List.of(reference)));
    }

    @Test
    void refusesOnlyUsersServicesThatMountBeltsSecrets() {
        SharedFile certificate =
                secret("belt-cert-shop.test-0123456789ab", Map.of(ProxyLabels.PART, "certificate"));
        SharedFile token = secret("belt-autoscale-0123456789ab", Map.of());
        SharedFile similar = secret("belt-cert-mine", Map.of());

        List<ReservedMount> found =
                ReservedMount.find(
                        List.of(
                                mounting("belt-proxy", certificate),
                                mounting("belt-autoscale", token),
                                mounting("web", similar),
                                mounting("mail", certificate),
                                mounting("dns", token)),
                        List.of(certificate, token, similar));

        assertThat(found)
                .containsExactly(
                        new ReservedMount("mail", certificate.name()),
                        new ReservedMount("dns", token.name()));
        assertThatThrownBy(() -> ReservedMount.requireNone(found))
                .isInstanceOf(BeltException.Refused.class)
                .hasMessageContainingAll("service mail", "service dns");
    }
}
