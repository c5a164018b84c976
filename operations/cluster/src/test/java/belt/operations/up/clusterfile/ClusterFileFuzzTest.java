package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.testkit.Fuzz;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterFileFuzzTest {
    @Test
    void files() throws Exception {
        Fuzz.texts(
                        List.of(
                                Files.readString(Path.of("../../examples/quickstart.yaml")),
                                Files.readString(Path.of("../../examples/shop/belt.yaml"))),
                        List.of(
                                "~",
                                "[]",
                                "{}",
                                "- ",
                                "-1",
                                "99999999999",
                                "[1:9999]",
                                "${A:-",
                                "&a ",
                                "*a"),
                        BeltException.InvalidInput.class)
                .read(text -> ClusterFileReader.parse("belt.yaml", text));
    }
}
