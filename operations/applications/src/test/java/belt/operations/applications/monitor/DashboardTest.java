package belt.operations.applications.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DashboardTest {
    private static final Pattern SERIES = Pattern.compile("belt_[a-z_]+");

    @Test
    void everySeriesOfTheDashboardIsDocumented() throws Exception {
        byte[] dashboard = Files.readAllBytes(Path.of("../../examples/monitor/dashboard.json"));
        String reference = Files.readString(Path.of("../../docs/reference/metrics.md"));
        List<String> queries =
                JsonObject.parse(dashboard).objects("panels").stream()
                        .flatMap(panel -> panel.objects("targets").stream())
                        .map(target -> target.text("expr"))
                        .toList();
        assertThat(queries).hasSizeGreaterThan(10);
        assertThat(queries)
                .flatMap(query -> SERIES.matcher(query).results().map(MatchResult::group).toList())
                .allSatisfy(series -> assertThat(reference).contains("`" + series));
    }
}
