package belt.operations.stack;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ServiceDocument;
import belt.client.ServiceField;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReconcilerTest {
    private static ServiceDocument running(String... command) {
        return ServiceDocument.ofImage("web", "hello").withCommand(List.of(command));
    }

    private static ServiceDocument spreading(String... labels) {
        return new ServiceDocument(
                running()
                        .json()
                        .put(
                                Stream.of(labels)
                                        .map(each ->
                                                Map.of("Spread", Map.of("SpreadDescriptor", each)))
                                        .toList(),
                                ServiceField.PREFERENCES.path()));
    }

    @Test
    void aReorderedCommandIsShownWithoutItsSecrets() {
        assertThat(
                        Reconciler.owned(
                                        running("--port=1", "--password=hunter2"),
                                        running("--password=hunter2", "--port=1"),
                                        Map.of())
                                .changes())
                .hasSize(2)
                .allSatisfy(
                        line -> assertThat(line).contains("--port=1").doesNotContain("hunter2"));
    }

    @Test
    void theOrderOfPreferencesCounts() {
        assertThat(
                        Reconciler.owned(
                                        spreading("zone", "rack"),
                                        spreading("rack", "zone"),
                                        Map.of())
                                .changes())
                .hasSize(2);
        assertThat(
                        Reconciler.owned(
                                        spreading("zone", "rack"),
                                        spreading("zone", "rack"),
                                        Map.of())
                                .changes())
                .isEmpty();
    }

    @Test
    void whereAWordEndsCounts() {
        assertThat(
                        Reconciler.shared(
                                        running("rm", "a b"),
                                        running("rm", "a", "b"),
                                        Set.of("command"),
                                        AppliedService.of(Set.of("command"), running("rm", "a b")))
                                .changes())
                .containsExactly("command rm 'a b' → rm a b");
    }
}
