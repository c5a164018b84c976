package belt.model.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteTest {
    @Test
    void fillsInDefaultsAndNormalizes() {
        assertThat(
                        Route.of(
                                Map.of(
                                        "belt.route.b.host",
                                        "Shop.Test",
                                        "belt.route.b.path",
                                        "/api/",
                                        "belt.route.a.host",
                                        "shop.test",
                                        "x",
                                        "y")))
                .containsExactly(
                        new Route(
                                "shop.test",
                                "/",
                                80,
                                "",
                                true,
                                "",
                                "",
                                BackendProtocol.HTTP,
                                Protection.NONE),
                        new Route(
                                "shop.test",
                                "/api",
                                80,
                                "",
                                true,
                                "",
                                "",
                                BackendProtocol.HTTP,
                                Protection.NONE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a.test\n",
                "a.test\nbind :22",
                "a}.test",
                "{a",
                "a b",
                "-f",
                "a..test",
                "a.test.",
                "*.*.test",
                "a*.test",
                "10.0.0.1",
                "a.test:80",
                "a#b",
                "${A}",
                "%[src]",
                "\u212Aa.test",
                "https://a.test"
            })
    void refusesWhatIsNoHostName(String text) {
        assertThatThrownBy(() -> Route.of(Map.of("belt.route.1.host", text)))
                .hasMessageStartingWith("the label belt.route.1.host is '")
                .hasMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "path|api|not a path",
                "path|/a b|not a path",
                "path|/a}|not a path",
                "path|/a//b|not a path",
                "port|0|not a port",
                "port|65536|not a port",
                "port|80 ssl|not a port",
                "redirect|b.test/%[src]|not a host name",
                "redirect|A.test|redirects to itself",
                "https|no|neither true nor false",
                "key|k|a key but no certificate",
                "hots|a|is unknown: expected"
            })
    void refusesOtherWrongLabels(String key, String value, String words) {
        assertThatThrownBy(() ->
                        Route.of(
                                Map.of(
                                        "belt.route.1.host",
                                        "a.test",
                                        "belt.route.1." + key,
                                        value)))
                .hasMessageContaining(words);
    }

    @Test
    void theDefaultCaIsNotAskedForReservedNames() {
        assertThat(List.of("shop", "shop.test", "shop.example.com", "example.org", "a.b.localhost"))
                .allMatch(Acme.of(Map.of())::refuses);
        assertThat(Acme.of(Map.of()).refuses("myexample.com")).isFalse();
        assertThat(Acme.of(Map.of(Acme.DIRECTORY, "https://ca.test/dir")).refuses("shop.test"))
                .isFalse();
    }
}
