package belt.operations.workspace.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provider.MachineProvider;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadOnlyProviderTest {
    /// An inherited default would answer without the wrapped provider, or change something.
    @Test
    void decidesAboutEveryMethodOfTheContract() {
        assertThat(signatures(ReadOnlyProvider.class))
                .containsAll(signatures(MachineProvider.class).toList());
    }

    private static Stream<String> signatures(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> !method.isSynthetic())
                .map(ReadOnlyProviderTest::signature);
    }

    private static String signature(Method method) {
        return method.getName() + Arrays.toString(method.getParameterTypes());
    }
}
