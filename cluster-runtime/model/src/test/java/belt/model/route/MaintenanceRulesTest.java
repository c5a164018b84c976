package belt.model.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import belt.model.state.Maintenance;
import belt.model.state.Maintenance.Coverage;
import belt.model.state.Maintenance.Response;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MaintenanceRulesTest {
    private static List<RoutePrefix> product(String hosts, String paths) {
        return Stream.of(hosts.split(" "))
                .flatMap(host ->
                        Stream.of(paths.split(" ")).map(path -> new RoutePrefix(host, path)))
                .toList();
    }

    @Test
    void aPrefixContainsWholeSegmentsAndOneSubdomainLevel() {
        RoutePrefix prefix = RoutePrefix.parse("https://*.Shop.test/api/");

        assertThat(product("a.shop.test *.shop.test", "/api /api/v1")).allMatch(prefix::contains);
        assertThat(product("shop.test a.b.shop.test", "/api")).noneMatch(prefix::overlaps);
        assertThat(product("a.shop.test", "/ /apis")).noneMatch(prefix::contains);
    }

    @Test
    void aClosedPathLeavesTheRouteAboveItOpen() {
        Route root = Route.of(Map.of("belt.route.1.host", "a.test")).getFirst();
        List<RoutePrefix> api = List.of(RoutePrefix.parse("a.test/api"));

        assertThat(Maintenance.OFF.switched(true, api).closes(root)).isFalse();
        assertThat(Maintenance.OFF.switched(true, List.of()).switched(false, api).closes(root))
                .isTrue();
    }

    /// Compares the rules with a set of addresses that is switched directly.
    @Test
    void theLastCommandThatNamesAnAddressDecides() {
        List<RoutePrefix> prefixes = product("a.x.test b.x.test *.x.test y.test", "/ /p /p/q /r");
        List<RoutePrefix> addresses =
                product("a.x.test b.x.test c.x.test y.test", "/z /p/z /p/q/z /r/z");
        for (int seed = 0; seed < Integer.getInteger("seeds", 30); seed++) {
            var random = new Random(seed);
            Maintenance state = Maintenance.OFF;
            var closed = new HashSet<RoutePrefix>();
            for (int step = 0; step < 15; step++) {
                boolean on = random.nextBoolean();
                List<RoutePrefix> named =
                        random.ints(random.nextInt(3), 0, prefixes.size())
                                .mapToObj(prefixes::get)
                                .toList();
                state = state.switched(on, named);
                assertThat(state.switched(on, named)).as("seed " + seed).isEqualTo(state);
                for (RoutePrefix address : addresses) {
                    if (named.isEmpty()
                            || named.stream().anyMatch(each -> each.contains(address))) {
                        var _ = on ? closed.add(address) : closed.remove(address);
                    }
                }
                for (RoutePrefix prefix :
                        Stream.concat(prefixes.stream(), addresses.stream()).toList()) {
                    List<Boolean> states =
                            addresses.stream()
                                    .filter(prefix::contains)
                                    .map(closed::contains)
                                    .distinct()
                                    .toList();
                    Coverage coverage = state.coverage(prefix);
                    if (coverage != Coverage.SOME || addresses.contains(prefix)) {
                        assertThat(states)
                                .as("seed %d, %s", seed, prefix)
                                .containsExactly(coverage == Coverage.ALL);
                    }
                }
            }
        }
    }

    @Test
    void refusesWhatTheProxyCouldNotServe() {
        Duration minute = Duration.ofMinutes(1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Response("ä".repeat(32_769), minute, List.of()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Response("", minute, List.of("10.0.0.1\nbind :22")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Response("", minute, List.of("00001::1")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Response("", minute.negated(), List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> RoutePrefix.parse("a.test/a }"));
    }
}
