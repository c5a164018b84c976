package belt.playbooks;

import belt.core.BeltException;
import belt.core.testkit.Fuzz;
import belt.playbooks.inventory.HostPattern;
import belt.playbooks.inventory.Inventory;
import belt.playbooks.parse.Playbook;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlaybookFuzzTest {
    private static final Path EXAMPLES = Path.of("../examples/playbooks");

    @Test
    void playbooks() throws Exception {
        Fuzz.texts(
                        List.of(
                                Files.readString(EXAMPLES.resolve("harden.yaml")),
                                Files.readString(EXAMPLES.resolve("certificates.yaml"))),
                        List.of(
                                "{{", "}}", "{%", "%}", "(", "[", " not ", "|", "~", "- ",
                                "when: "),
                        BeltException.class)
                .read(text -> Playbook.parse("x.yaml", text, EXAMPLES));
    }

    @Test
    void hosts() throws Exception {
        Fuzz.texts(
                        List.of("web:&staging:!web[1:3]", "db*,all"),
                        List.of("*", "?", "!", "&", ":", ",", "[", "]", "\\E", "(", "*a"),
                        BeltException.InvalidInput.class)
                .read(text -> HostPattern.of(text).matching(Inventory.of(List.of("web1", "db2"))));
    }
}
