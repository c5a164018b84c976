package belt.operations.membership.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.net.Cidr;
import belt.operations.workspace.cluster.PoolRequest;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolChoiceTest {
    private static PoolChoice choice(String known, String others) {
        return new PoolChoice(
                UsedRange.of(List.of(known.split(" ")), "a route"),
                UsedRange.of(List.of(others.split(" ")), "the VPC"));
    }

    private static PoolRequest named(String range) {
        return new PoolRequest(List.of(Cidr.parse(range)), OptionalInt.empty());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "local machines, 10.77.1.0/24 172.17.0.0/16, 10.77.1.1 10.77.1.254, ''",
        "the default VPC of EC2, 172.31.0.0/20, 172.31.0.0/16 203.0.113.7, ''",
        "a VPC beyond the routes, 10.0.1.0/24, 10.0.0.0/16, 10.192.0.0/12",
        "an operator behind a router, 192.168.1.0/24, 10.200.3.4, 10.208.0.0/12",
        "a VPN that routes all of it, 10.0.0.0/8 172.17.0.0/16, '', 172.16.0.0/16",
        "and the next private range, 10.0.0.0/8 172.16.0.0/12, '', 198.18.0.0/16"
    })
    void thePoolIsNarrowedOnlyWhereBeltdsWouldCollide(
            String what, String known, String others, String pool) {
        assertThat(choice(known, others).choose(PoolRequest.NONE, free -> free))
                .as(what)
                .hasToString(pool);
    }

    @Test
    void aNamedPoolIsTakenIfItIsFree() {
        assertThat(choice("10.0.1.0/24", "10.0.0.0/16").choose(named("10.9.0.0/16"), free -> free))
                .isEqualTo(named("10.9.0.0/16"));
    }

    @Test
    void oneInUseIsRefusedWithItsUser() {
        assertThatThrownBy(
                        () -> choice("10.9.0.2/32", "").choose(named("10.9.0.0/16"), free -> free))
                .isInstanceOf(BeltException.Conflict.class)
                .hasMessage("the address pool 10.9.0.0/16 overlaps 10.9.0.2, a route");
    }

    @Test
    void whereNothingIsFreeTheOperatorMustChoose() {
        assertThatThrownBy(() ->
                        choice("0.0.0.0/1 128.0.0.0/1", "").choose(PoolRequest.NONE, free -> free))
                .hasMessageStartingWith("no default address pool is free");
    }
}
