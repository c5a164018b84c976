package belt.model.image;

import belt.core.testkit.Fuzz;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuildFuzzTest {
    @Test
    void anyTextIsADockerfile() throws InterruptedException {
        Fuzz.texts(
                        List.of(
                                "# syntax=docker/dockerfile:1\nARG A=a\nFROM ${A:-b} AS c\nRUN --mount=from=c \\\n <<E\nE\nCOPY --from=a [\"x\", \"y\"]"),
                        List.of(
                                "FROM ",
                                "ONBUILD ",
                                "<<",
                                "\\\n",
                                "${",
                                "\"",
                                "# escape=`\n",
                                "#!"))
                .read(text -> {
                    var file = Dockerfile.parse(text);
                    file.buildKitFeatures();
                    file.copiedPaths();
                    file.withoutOfficialFrontend();
                    file.images(Map.of(), "");
                    file.withImages(Map.of(), Map.of("a", "b"));
                });
    }

    @Test
    void damagedEntriesAreRefused() throws IOException, InterruptedException {
        var out = new ByteArrayOutputStream();
        BuildStream.write(
                out,
                new BuildStream.Item(
                        new ContextEntry(ContextEntry.Kind.LINK, "a", 0777, Instant.EPOCH, 0, "b"),
                        true));
        Fuzz.bytes(List.of(out.toByteArray()), IOException.class)
                .decode(bytes -> BuildStream.readItem(new ByteArrayInputStream(bytes)));
    }
}
