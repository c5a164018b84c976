package belt.control.migration;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Bytes;
import belt.model.FileKind;
import belt.model.Meta;
import belt.model.ResourceType;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.state.AcmeFailure;
import belt.model.state.AcmeOrder;
import belt.model.state.GroupAction;
import belt.model.state.GroupStatus;
import belt.model.state.SecretForm;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The texts are those of the released version.
class LabelsAndSecretsTest {
    private static <T extends Record> T read(ResourceType<T> type, String key, String text) {
        return type.decode(find(key, text).orElseThrow());
    }

    private static Optional<StoredResource> find(String key, String text) {
        return LabelsAndSecrets.LABELS.stream()
                .flatMap(form -> form.toResource(key, text).stream())
                .findFirst();
    }

    @Test
    void statusKeepsItsLimitsAndEmptyHolds() {
        GroupStatus status =
                read(
                        GroupStatus.KIND,
                        "belt.groups.status",
                        """
                        {"seen":100,"doing":{"a[1:3]":"adds a1"},"held":{"a[1:3]":["at its max"],"b":[]},"replaced":["90"],
                         "futile":["b web 0a1b2c3d"],"keptDead":["a2"],
                         "failures":{"a[1:3] ADD":{"cause":"failed: no (more) room (cloud.quota)","attempts":4,"paid":3,"retry":160}}}
                        """);
        GroupStatus.Failure failure = status.findFailure("a[1:3]", GroupAction.ADD).orElseThrow();
        assertThat(failure.code()).isEqualTo("cloud.quota");
        assertThat(failure.blocks(Instant.MAX)).isTrue();
        assertThat(status.futile())
                .containsExactly(new GroupStatus.Unplaceable("b", "web", "0a1b2c3d"));
    }

    @Test
    void anOrderKeepsItsUrlAndBackoff() {
        Map<String, String> labels =
                Map.of(
                        "belt.https",
                        "order",
                        "belt.https.host",
                        "a.test",
                        "belt.https.source",
                        "https://ca.test/dir",
                        "belt.https.url",
                        "https://ca.test/1",
                        "belt.https.problem",
                        "too many",
                        "belt.https.retry",
                        "1970-01-01T00:01:00Z",
                        "belt.https.failures.limited",
                        "2");
        var secret =
                new StoredFile(
                        FileKind.SECRET, "id", Meta.NEW, "belt-order-a", labels, "", Bytes.empty());
        SecretForm form = SecretForm.find(secret).orElseThrow();
        StoredResource order = SecretLabels.toResource(form, secret);

        assertThat(AcmeOrder.KIND.decode(order))
                .isEqualTo(
                        new AcmeOrder(
                                "a.test",
                                "https://ca.test/dir",
                                "https://ca.test/1",
                                "too many",
                                Instant.ofEpochSecond(60),
                                List.of(new AcmeOrder.FailureCount(AcmeFailure.LIMITED, 2))));
        assertThat(form.toSecret(order).labels()).isEqualTo(labels);
    }

    @Test
    void usersSecretsAreNotMistakenForState() {
        for (String name : List.of("belt-cert-mine", "belt-autoscale-token", "belt-acme-account")) {
            assertThat(SecretForm.find(FileKind.SECRET, name, Map.of())).isEmpty();
        }
    }

    @Test
    void malformedLabelsAreSkipped() {
        for (String key : List.of("belt.op.1", "belt.groups.rules", "belt.groups.status")) {
            for (String text :
                    List.of(
                            "",
                            "{",
                            "[]",
                            "null",
                            "a\tb\tc",
                            "{\"seen\":9223372036854775807,\"autoscale\":{\"idle\":\"soon\"}}",
                            "{\"seen\":[],\"machines\":[{\"min\":99999999999}]}")) {
                assertThat(find(key, text)).as(text).isEmpty();
            }
        }
    }
}
