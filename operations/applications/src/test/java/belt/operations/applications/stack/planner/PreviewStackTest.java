package belt.operations.applications.stack.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.model.NetworkAttachmentConfig;
import belt.model.ServiceSpec;
import belt.model.deploy.TimeLimit;
import belt.model.project.Confinement;
import belt.model.route.Route;
import belt.model.state.PreviewRequest;
import belt.operations.applications.compose.InlineProject;
import belt.operations.applications.stack.PreviewNames;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.planner.PreviewStack.Login;
import belt.operations.workspace.plan.PlannedChange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreviewStackTest {
    private static final String FILE =
            """
            services:
              web:
                image: hello
                ports: ["8080:80", "127.0.0.1:9000:90"]
                networks: [default, edge, back]
                secrets: [key]
                labels: {traefik.enable: "true", team: shop}
                x-belt:
                  routes:
                    - {host: example.com, certificate: chain}
                    - {host: www.example.com, redirect: example.com}
                    - {host: old.example.com, redirect: example.org}
                    - {host: "*.example.com", path: /admin, https: false, basic_auth: staff}
              db: {image: hello, volumes: ["rows:/rows", "files:/files"]}
              agent: {image: hello, network_mode: host}
              mail: {image: hello, x-belt: {schedule: "@daily"}}
            networks:
              edge: {external: true}
              back: {name: shop_back, ipam: {config: [{subnet: 10.9.0.0/24}]}}
            volumes:
              rows: {name: rows, x-belt: {backup: {repository: /backups, password: restic}}}
              files: {external: true}
            secrets:
              key: {name: shop_key, content: a}
              chain: {content: b}
              staff: {content: c}
              restic: {content: d}
            """;

    @TempDir private Path folder;

    private PreviewStack preview(boolean closed, boolean release) {
        var request =
                new PreviewRequest(
                        "abcdefgh",
                        "shop-x",
                        "shop",
                        closed,
                        closed,
                        release,
                        Duration.ofDays(1),
                        new TimeLimit(Duration.ofMinutes(1), true));
        return new PreviewStack(
                request,
                InlineProject.of("shop-x", folder, Map.of(), FILE),
                closed && !release ? Login.of("shop-x", "hash") : Login.NONE);
    }

    private static ServiceSpec web(StackSpec stack) {
        return Objects.requireNonNull(stack.services().get("shop-x_web"));
    }

    @Test
    void nothingKeepsANameOrPortOfTheSource() {
        for (boolean closed : List.of(false, true)) {
            PreviewStack preview = preview(closed, false);
            StackSpec stack = preview.confine(preview.spec());
            var names = new ArrayList<>(stack.networks().keySet());
            stack.files().forEach(file -> names.add(file.name()));
            for (ServiceSpec service : stack.services().values()) {
                assertThat(service.ports()).isEmpty();
                assertThat(service.privatePorts()).isEmpty();
                assertThat(service.container().labels()).doesNotContainKey("traefik.enable");
                assertThat(new Confinement("shop-x", "shop", closed).confine(service).dropped())
                        .isEmpty();
                service.container().mounts().forEach(mount -> names.add(mount.source()));
                service.container().files().forEach(file -> names.add(file.name()));
                service.task().networks().stream()
                        .map(NetworkAttachmentConfig::target)
                        .filter(each -> !each.equals("none"))
                        .forEach(names::add);
            }
            assertThat(names)
                    .contains("shop-x_shared-rows", "shop-x_key")
                    .doesNotContain("shop-x_restic")
                    .allMatch(name -> name.startsWith("shop-x_"));
            assertThat(stack.networks().keySet())
                    .containsExactlyInAnyOrder(
                            "shop-x_default", "shop-x_back", "shop-x_shared-edge");
            assertThat(stack.source().external()).isEmpty();
            assertThat(stack.services().containsKey("shop-x_mail")).isEqualTo(!closed);
            assertThat(web(stack).task().networks())
                    .allMatch(
                            each -> each.aliases().containsAll(List.of("shop_web", "shop-web-1")));
        }
    }

    @Test
    void routesMoveToSubdomainsAndAClosedPreviewNeedsItsLogin() {
        List<Route> open = web(preview(false, false).spec()).routes();
        assertThat(open)
                .extracting(Route::host)
                .containsExactly(
                        "shop-x.preview.example.com",
                        "shop-x.preview.www.example.com",
                        "shop-x.preview.old.example.com",
                        "*.shop-x.preview.example.com");
        assertThat(open)
                .extracting(Route::redirect)
                .containsExactly("", "shop-x.preview.example.com", "example.org", "");
        assertThat(open).extracting(Route::certificate).containsOnly("");
        assertThat(open)
                .extracting(route -> route.protection().basicAuth())
                .containsExactly("", "", "", "shop-x_staff");
        assertThat(web(preview(true, false).spec()).routes())
                .hasSize(4)
                .extracting(route -> route.protection().basicAuth())
                .containsOnly("shop-x_preview-login");
        assertThat(web(preview(true, true).spec()).routes()).isEmpty();
    }

    @Test
    void thePlanListsWhatWasDropped() {
        PreviewStack preview = preview(true, false);
        var _ = preview.confine(preview.spec());
        assertThat(
                        String.join(
                                "\n",
                                PlannedChange.lines(
                                        preview.addTo(new StackPlan("shop-x", List.of()))
                                                .planned())))
                .contains(
                        "the published port 80",
                        "the published port 90",
                        "the certificate of example.com",
                        "shop-x_mail  a scheduled job",
                        "the backup of rows",
                        "shop-x_default  outbound traffic",
                        "the shared volume files",
                        "shop-x_agent  the network host");
    }

    @Test
    void everyBranchGivesAValidName() {
        assertThat(PreviewNames.ofPreview("My_Shop", "Fix/Cart--2"))
                .isEqualTo("my-shop-fix-cart-2");
        for (int length = 20; length < 60; length++) {
            String start = "a".repeat(length);
            assertThat(PreviewNames.ofPreview("shop", start + "/first-part"))
                    .matches(PreviewRequest::isName)
                    .isNotEqualTo(PreviewNames.ofPreview("shop", start + "/first-party"));
            assertThat(PreviewNames.ofRehearsal(start + "_b", "abcdefgh"))
                    .matches(PreviewRequest::isName)
                    .endsWith("-rehearsal-abcdef");
        }
        assertThatThrownBy(() -> PreviewNames.ofPreview("shop", "/"))
                .isInstanceOf(BeltException.InvalidInput.class);
    }
}
