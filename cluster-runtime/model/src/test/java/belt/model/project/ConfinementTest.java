package belt.model.project;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StackLabel;
import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.model.setting.Claims;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ConfinementTest {
    private final Confinement preview = new Confinement("pr", "shop", true);

    /// Also checks that a second application changes nothing.
    private ServiceSpec confined(ServiceSpec spec) {
        ServiceSpec once = Objects.requireNonNull(preview.confine(spec).spec());
        assertThat(preview.confine(once)).isEqualTo(new Confined<>(once, List.of()));
        return once;
    }

    private static ServiceSpec mounting(Mount... mounts) {
        return ServiceSpec.ofImage("pr_db", "db:1")
                .changeContainer(container -> container.mounts(List.of(mounts)));
    }

    @Test
    void everyVolumeBecomesOneOfItsOwnAndTheClaimsFollow() {
        ServiceSpec spec =
                confined(
                        mounting(
                                        Mount.of("volume", "shop_data-{{.Task.Slot}}", "/a", false),
                                        Mount.of("volume", "data", "/b", false),
                                        Mount.of("volume", "{{.Service.Name}}-wal", "/c", false),
                                        Mount.of("bind", "/srv/media", "/d", false),
                                        Mount.of("bind", "/srv/app.db", "/e", false),
                                        Mount.of("bind", "/etc/localtime", "/f", true))
                                .withClaims(
                                        Claims.NONE.withVolumes(
                                                List.of(
                                                        "data",
                                                        "pr_bind-host-srv__media",
                                                        "pr_bind-host-srv__app.db"))));

        assertThat(spec.container().mounts())
                .extracting(Mount::source)
                .containsExactly(
                        "pr_data-{{.Task.Slot}}",
                        "pr_shared-data",
                        "{{.Service.Name}}-wal",
                        "pr_path-srv__media");
        assertThat(spec.claims().volumes()).containsExactly("pr_shared-data", "pr_path-srv__media");
    }

    @Test
    void aVolumeLosesTheOptionsThatLeadToOtherData() {
        Mount share =
                Mount.of("volume", "pr_files", "/files", false)
                        .withVolume(
                                new Mount.VolumeOptions(
                                        false, Map.of(), "local", Map.of("device", ":/shop"), ""));

        assertThat(confined(mounting(share)).container().mounts())
                .containsExactly(
                        share.withVolume(
                                new Mount.VolumeOptions(
                                        false, Map.of(StackLabel.NAME, "pr"), "", Map.of(), "")));
    }

    @Test
    void onlyRoutesWithALoginStayAndNoOtherProxyFindsTheService() {
        ServiceSpec spec =
                mounting()
                        .withLabels(
                                Map.of(
                                        "belt.route.1.host", "a.test",
                                        "belt.route.1.allow", "192.0.2.1",
                                        "belt.route.10.host", "b.test",
                                        "belt.route.10.basic_auth", "pr_login",
                                        "traefik.enable", "true"));

        assertThat(confined(spec).labels())
                .containsOnlyKeys("belt.route.10.host", "belt.route.10.basic_auth");
        assertThat(preview.confine(spec).dropped())
                .contains("the route a.test without basic_auth", "the labels for Traefik or Caddy");
    }
}
