package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.help.ManualPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ReferenceTablesTest {
    private static final Pattern TABLE =
            Pattern.compile("(<!-- generated: (\\S+) -->\n)(?:\\|.*\n)*");

    /// `-Dgolden.update` rewrites the table below each marker.
    @Test
    void everyTableAppearsOnceAndMatchesItsDefinitions() throws IOException {
        Map<String, String> tables = ReferenceTables.all();
        var markers = new ArrayList<String>();
        try (var pages = Files.newDirectoryStream(Path.of("../docs/reference"), "*.md")) {
            for (Path page : pages) {
                String text = Files.readString(page);
                String expected =
                        TABLE.matcher(text)
                                .replaceAll(marker -> {
                                    markers.add(marker.group(2));
                                    String table = tables.getOrDefault(marker.group(2), "");
                                    return Matcher.quoteReplacement(
                                            marker.group(1)
                                                    + table.replace(
                                                            "(" + page.getFileName() + "#", "(#"));
                                });
                if (System.getProperty("golden.update") != null && !text.equals(expected)) {
                    Files.writeString(page, expected);
                }
                assertThat(Files.readString(page))
                        .as("%s is stale: run this test with -Dgolden.update", page)
                        .isEqualTo(expected);
            }
        }
        assertThat(markers)
                .as("the lines <!-- generated: NAME --> in the reference pages")
                .containsExactlyInAnyOrderElementsOf(tables.keySet());
    }

    @Test
    void helpHidesTheMarkers() {
        assertThat(new ManualPages().find("belt.yaml", 100).orElseThrow())
                .doesNotContain("<!--", "\n\n\n");
    }
}
