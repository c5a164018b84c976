package belt.operations.workspace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlannedChangeTest {
    @Test
    void aScriptInTheDetailStaysOnItsLine() {
        assertThat(
                        PlannedChange.create("service", "echo", "sh -c a\n- machine m1")
                                .aligned()
                                .lines())
                .containsExactly("+ service  echo  sh -c a\\n- machine m1");
    }

    @Test
    void withoutFieldsNothingChanges() {
        assertThat(PlannedChange.ofFields("node", "n1", List.of()).changes()).isFalse();
        assertThat(
                        PlannedChange.ofFields(
                                        "node", "n1", List.of(Phrase.added("Role", "manager")))
                                .lines())
                .containsExactly("~ node n1", "  + Role: manager");
    }
}
