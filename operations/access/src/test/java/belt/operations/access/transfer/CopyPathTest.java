package belt.operations.access.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provider.Machine;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyPathTest {
    private static List<String> words(String text) throws InterruptedException {
        return CopyPath.parse(
                        chosen -> List.of(Machine.named(chosen, "1", "fake", "demo").build()), text)
                .stream()
                .map(copyPath -> copyPath.user() + "|" + copyPath.word())
                .toList();
    }

    @Test
    void aSelectorStandsWhereAMachineMay() throws InterruptedException {
        assertThat(words("node1:/etc/x")).containsExactly("|node1:/etc/x");
        assertThat(words("@all:/etc/x")).containsExactly("|@all:/etc/x");
        assertThat(words("root@@all:x")).containsExactly("root|@all:x");
        assertThat(words("root@node1:")).containsExactly("root|node1:.");
        assertThat(words("node1,@workers:x")).containsExactly("|node1,@workers:x");
        assertThat(words("node[1:3]:~/x")).containsExactly("|node[1:3]:x");
        assertThat(words("tier=web:/x")).containsExactly("|tier=web:/x");
        assertThat(words("./a:b")).containsExactly("|./a:b");
    }
}
