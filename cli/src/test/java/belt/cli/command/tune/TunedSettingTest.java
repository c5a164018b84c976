package belt.cli.command.tune;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TunedSettingTest {
    @Test
    void manyNodesWithEqualValuesShareARow() {
        List<TunedSetting> rows =
                IntStream.rangeClosed(1, 30)
                        .mapToObj(i ->
                                new TunedSetting(
                                        "web" + i,
                                        "fs.file-max",
                                        i == 5 ? "2" : "1",
                                        "9",
                                        "9",
                                        TunedSetting.State.SET))
                        .toList();

        assertThat(TunedSetting.summarize(rows))
                .extracting(TunedSetting::node)
                .containsExactly("web[1:4,6:30]", "web5");
        assertThat(TunedSetting.summarize(rows.subList(0, 3))).hasSize(3);
    }
}
