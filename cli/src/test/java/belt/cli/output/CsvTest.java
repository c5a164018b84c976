package belt.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CsvTest {
    private static String cell(Object value) {
        return Csv.lines(List.of(Map.of("a", value))).getLast();
    }

    @Test
    void aFormulaBecomesText() {
        for (String formula : List.of("=1+1", "+A1", "-2+3", "@SUM(A1)", "  =1", "\t1")) {
            assertThat(cell(formula)).isEqualTo("'" + formula);
        }
        assertThat(cell("=T(\"a\")")).isEqualTo("\"'=T(\"\"a\"\")\"");
        assertThat(Csv.lines(List.of(Map.of("=key", 1)))).containsExactly("'=key", "1");
    }

    @Test
    void numbersAndOtherTextStay() {
        for (Object value : List.of(-1, -0.5, "-", "a=b", "")) {
            assertThat(cell(value)).isEqualTo(value.toString());
        }
    }

    @Test
    void controlCharactersAreShown() {
        assertThat(cell("a\u001b[2J\u009b\rb")).isEqualTo("a^[[2JM-^[^Mb");
    }
}
