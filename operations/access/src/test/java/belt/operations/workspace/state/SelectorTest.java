package belt.operations.workspace.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.provider.Machine;
import belt.provider.MachineSize;
import belt.provider.MachineState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectorTest {
    private static final List<Machine> ALL =
            List.of(
                    machine("web1", "a"),
                    machine("web2", "b"),
                    machine("web10", "a"),
                    machine("db", "b"));

    private static Machine machine(String name, String zone) {
        return Machine.named(name, name, "local", "demo")
                .region("nyc3")
                .size(new MachineSize("512mb", 0, 1))
                .state(name.equals("web2") ? MachineState.STOPPED : MachineState.ACTIVE)
                .labels(Map.of("zone", zone))
                .build();
    }

    private static final NodeFacts FACTS =
            new NodeFacts(
                    Map.of(
                            "db",
                            Set.of("managers", "last-failed"),
                            "web1",
                            Set.of("workers"),
                            "web2",
                            Set.of("workers"),
                            "web10",
                            Set.of("workers", "down")),
                    Map.of("web2", Map.of("disk", "ssd")));

    private static List<String> select(String... words) {
        return Selector.of(List.of(words), 100).select(ALL, FACTS).stream()
                .map(Machine::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "web1 | web1",
                "web[1:2] | web1 web2",
                "db,web1 | db web1",
                "web[1,10],db | web1 web10 db",
                "web* | web1 web2 web10",
                "web? | web1 web2",
                "@all | web1 web2 web10 db",
                "@all,!db | web1 web2 web10",
                "web*,!web[1:2] | web10",
                "@down | web2 web10",
                "@last-failed | db",
                "disk=ssd | web2",
                "@managers | db",
                "@workers,!@down | web1",
                "zone=a | web1 web10",
                "region=nyc3,!zone=b | web1 web10",
            })
    void selects(String words, String names) {
        assertThat(select(words)).containsExactly(names.split(" "));
    }

    @Test
    void uniteWords() {
        assertThat(select("db", "web1")).containsExactly("db", "web1");
    }

    @Test
    void namesTheNearestOfAnUnknownName() {
        assertThatThrownBy(() -> select("wbe1"))
                .isInstanceOfSatisfying(
                        BeltException.NotFound.class,
                        e -> assertThat(e.detail()).contains("did you mean web1?"));
    }

    @Test
    void anEmptySelectionIsAnError() {
        assertThatThrownBy(() -> select("x*"))
                .isInstanceOf(BeltException.NotFound.class)
                .hasMessage("'x*' does not match any machine");
        assertThatThrownBy(() -> select("@mangers"))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage("there is no group '@mangers'");
    }
}
