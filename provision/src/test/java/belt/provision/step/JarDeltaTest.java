package belt.provision.step;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provision.FakeBundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JarDeltaTest {
    private static final List<Integer> CLASSES = IntStream.range(0, 100).boxed().toList();

    @Test
    void hasOneChangedClassAndTheDirectory() throws IOException {
        var changed = new ArrayList<>(CLASSES);
        changed.set(40, 1000);
        byte[] former = FakeBundle.jar(CLASSES);
        byte[] wanted = FakeBundle.jar(changed);

        JarDelta delta = JarDelta.between(former, wanted);

        assertThat(apply(delta, former)).isEqualTo(wanted);
        assertThat(delta.added().toArray().length).isLessThan(wanted.length / 20);
        assertThat(delta.ranges()).hasSizeLessThan(8);
    }

    @Test
    void givesTheWantedBytesWhateverChanged() throws IOException {
        var random = new Random(1);
        byte[] former = FakeBundle.jar(CLASSES);
        for (int round = 0; round < 50; round++) {
            var changed = new ArrayList<>(CLASSES);
            changed.removeIf(_ -> random.nextInt(10) == 0);
            changed.replaceAll(each -> random.nextInt(10) == 0 ? each + 1000 : each);
            Collections.swap(changed, random.nextInt(50), random.nextInt(50));
            byte[] wanted = FakeBundle.jar(changed);
            assertThat(apply(JarDelta.between(former, wanted), former))
                    .as("round %s", round)
                    .isEqualTo(wanted);
        }
    }

    @Test
    void takesFilesThatAreNoJars() {
        byte[] text = {'P', 'K', 3};
        assertThat(apply(JarDelta.between(new byte[0], text), new byte[0])).isEqualTo(text);
        assertThat(apply(JarDelta.between(text, new byte[0]), text)).isEmpty();
    }

    private static byte[] apply(JarDelta delta, byte[] former) {
        var out = new ByteArrayOutputStream();
        byte[] added = delta.added().toArray();
        delta.ranges()
                .forEach(range ->
                        out.write(range.former() ? former : added, range.offset(), range.length()));
        return out.toByteArray();
    }
}
