package belt.operations.membership.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.operations.access.api.ManagerPlace;
import belt.operations.membership.join.SiteCheck.Part;
import belt.provider.Site;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SiteCheckTest {
    private static Part part(String name, String site, String range, boolean open) {
        return new Part(
                name,
                site.isEmpty() ? "generic" : "aws",
                name.startsWith("m"),
                true,
                new Site(site, List.of(range), open));
    }

    @Test
    void oneSiteNeedsNoPublicAddress() {
        assertThatCode(() ->
                        SiteCheck.require(
                                List.of(
                                        part("m1", "a", "10.0.0.0/16", false),
                                        part("w1", "a", "10.0.0.0/16", false))))
                .doesNotThrowAnyException();
    }

    @Test
    void theWorkersOfOneSiteMayLackPublicAddresses() {
        var parts =
                List.of(
                        part("m1", "a", "10.0.0.0/16", true),
                        part("w1", "b", "10.1.0.0/16", true),
                        part("w2", "", "192.168.1.2", false),
                        part("w3", "", "192.168.1.3", false));
        assertThatCode(() -> SiteCheck.require(parts)).doesNotThrowAnyException();
    }

    @Test
    void refusesAnAddressInsideAnotherSitesRange() {
        var parts =
                List.of(
                        part("m1", "a", "10.0.0.0/16", true),
                        part("m2", "a", "10.0.0.5", true),
                        part("w1", "", "10.0.9.9", true));
        assertThatThrownBy(() -> SiteCheck.require(parts))
                .hasMessage(
                        "site a (m1) has 10.0.0.0/16 and site default (w1) has 10.0.9.9/32: the addresses of two sites must not overlap")
                .isInstanceOfSatisfying(
                        BeltException.class, e -> assertThat(e.remedy()).contains("belt rm w1"));
    }

    @Test
    void refusesAManagerThatOtherSitesCannotReach() {
        assertThatThrownBy(() ->
                        SiteCheck.require(
                                List.of(
                                        part("m1", "", "192.168.1.2", false),
                                        part("w1", "a", "10.0.0.0/16", true))))
                .hasMessage(
                        "the manager m1 of site default has no public address, so site a (w1) cannot reach it")
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e ->
                                assertThat(e.remedy().orElseThrow())
                                        .contains("m1", "public-address="));
    }

    @Test
    void refusesTwoSitesWithoutPublicAddresses() {
        var parts =
                List.of(
                        part("m1", "a", "10.0.0.0/16", true),
                        part("w1", "a", "10.0.0.0/16", false),
                        part("w2", "", "192.168.1.2", false));
        assertThatThrownBy(() -> SiteCheck.require(parts))
                .hasMessageStartingWith(
                        "site a (w1) and site default (w2) both have nodes without a public address");
    }

    @Test
    void aJoinNamesThePrivateAddressInsideASiteAndThePublicOneFromAnother() {
        var managers =
                List.of(
                        new ManagerPlace("m1", "a", "10.0.0.1", Optional.of("203.0.113.1")),
                        new ManagerPlace("m2", "b", "10.1.0.1", Optional.of("203.0.113.2")),
                        new ManagerPlace("m3", "a", "10.0.0.3", Optional.empty()));
        assertThat(ManagerPlace.addressesFrom("b", managers))
                .containsExactly("10.1.0.1:2377", "203.0.113.1:2377");
        assertThat(new SilentManagers("", managers).words())
                .isEqualTo(
                        "m1 of site a at 203.0.113.1:2377/tcp, m2 of site b at 203.0.113.2:2377/tcp");
    }
}
