package belt.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.provider.testkit.FakeClock;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SurroundingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:secret@p:1", "http://me:secret@", "http://a b", "p:99999"})
    void refusesAnUnusableProxyWhereItAppliesWithoutShowingIt(String wrong) {
        var clock = new FakeClock();
        var environment = Map.of("HTTPS_PROXY", wrong, "NO_PROXY", "b.example");
        var around = new Surroundings(clock, clock, environment, Path.of("none"));
        assertThatThrownBy(() -> around.findProxy(URI.create("https://a.example")))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageContaining("HTTPS_PROXY")
                .hasMessageNotContaining("secret")
                .hasFieldOrPropertyWithValue("code", ProviderProblem.PROXY);
        assertThat(around.findProxy(URI.create("https://b.example"))).isEmpty();
    }
}
