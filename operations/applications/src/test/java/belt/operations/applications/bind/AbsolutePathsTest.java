package belt.operations.applications.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.operations.applications.compose.InlineProject;
import belt.operations.applications.stack.StackSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which absolute paths of a Compose project belong to its checkout, and which to the nodes.
class AbsolutePathsTest {
    @TempDir private Path temporary;
    private Path checkout;
    private Path project;
    private Path home = Path.of("/home/op");
    private BindState state = BindState.EMPTY;

    @BeforeEach
    void createCheckout() throws IOException {
        checkout = temporary.resolve("wiki");
        project = Files.createDirectories(checkout.resolve("deploy"));
        Files.createDirectory(checkout.resolve(".git"));
        Files.writeString(checkout.resolve("site.toml"), "title");
    }

    private BindPlan plan(String volumes, String deploy) {
        StackSpec stack =
                InlineProject.of(
                        "wiki",
                        project,
                        Map.of("HOME", home.toString(), "PWD", checkout.toString()),
                        "services: {app: {image: hello, volumes: [%s], deploy: {%s}}}"
                                .formatted(volumes, deploy));
        return BindPlan.of("wiki", Map.of(), stack.services(), stack.source().binds(), state);
    }

    private ServiceSpec service(String volume) {
        return plan("'" + volume + "'", "").services().values().iterator().next();
    }

    private Mount mount(String volume) {
        return service(volume).container().mounts().getFirst();
    }

    private void assertRefused(String volumes, String deploy, BindProblem problem) {
        assertThatThrownBy(() -> plan(volumes, deploy))
                .isInstanceOfSatisfying(
                        BeltException.Refused.class, e -> assertThat(e.code()).isEqualTo(problem));
    }

    @Test
    void everySpellingOfAPathInTheCheckoutIsTheRelativePath() throws IOException {
        Path link = Files.createSymbolicLink(temporary.resolve("current"), checkout);
        for (String rest : List.of("/site.toml:/site.toml:ro", "/pages:/pages", "/deploy/db:/db")) {
            Mount relative = mount(".." + rest);
            assertThat(relative.source()).doesNotStartWith("/");
            for (Object root : List.of(checkout, project + "/..", "${PWD}", link)) {
                assertThat(mount(root + rest)).as(root + rest).isEqualTo(relative);
            }
        }
    }

    @Test
    void aProjectThatIsReachedThroughALinkKeepsItsCheckout() throws IOException {
        Mount relative = mount("../pages:/pages");
        project =
                Files.createSymbolicLink(temporary.resolve("current"), checkout).resolve("deploy");
        assertThat(mount(checkout + "/pages:/pages")).isEqualTo(relative);
    }

    @Test
    void aRepositoryOfDotfilesIsNoCheckoutButTheWorkingDirectoryIsLocal() {
        home = checkout;
        assertThat(mount(checkout + "/pages:/pages:ro").createMountpoint()).isTrue();
        assertThat(mount("${PWD}/pages:/pages").type()).isEqualTo("volume");
    }

    @Test
    void aFileNeverBecomesADirectory() throws IOException {
        Path key = Files.writeString(temporary.resolve("key.pem"), "key");
        assertRefused("'" + key + ":/key.pem:ro'", "", BindProblem.LOCAL_FILE);
        plan("{type: bind, source: " + key + ", target: /key.pem, x-belt: {bind: host}}", "");
        assertThat(mount("/etc/passwd:/etc/passwd:ro"))
                .isEqualTo(Mount.of("bind", "/etc/passwd", "/etc/passwd", true));
    }

    @Test
    void dataIsNotPlacedInTheTemporaryDirectory() {
        assertRefused("'/tmp/wiki-db:/db'", "", BindProblem.TEMPORARY);
        plan("'/tmp:/tmp', '/tmp/.X11-unix:/tmp/.X11-unix'", "");
    }

    @Test
    void dataThatIsOnANodeUnderAPathOfTheCheckoutStaysInUse() {
        project = Path.of("/srv/wiki");
        String claim = Bind.claimOfNodePath("wiki", "/srv/wiki/pages");
        state = new BindState(Map.of(), Set.of(claim), Set.of(), Set.of("/srv/wiki/pages"));

        ServiceSpec spec = service("/srv/wiki/pages:/pages");

        assertThat(spec.claims().volumes()).containsExactly(claim);
        assertThat(spec.container().mounts().getFirst().createMountpoint()).isTrue();
        assertThat(plan("'/srv/wiki/pages:/pages'", "").notices())
                .anyMatch(
                        text -> text.contains("belt compose cp SERVICE:/pages/. /srv/wiki/pages"));
    }

    @Test
    void aFileThatANodeHasMadeADirectoryIsShipped() {
        String file = checkout + "/site.toml";
        state =
                new BindState(
                        Map.of(),
                        Set.of(Bind.claimOfNodePath("wiki", file)),
                        Set.of(),
                        Set.of(file));
        assertThat(mount(file + ":/site.toml").type()).isEqualTo("volume");
    }

    @Test
    void aWritableMountIsNotSplitUnasked() {
        String spread = "replicas: 2, placement: {max_replicas_per_node: 1}";
        assertRefused("'./pages:/pages'", "mode: global", BindProblem.SPLIT);
        assertRefused("'./pages:/pages'", spread, BindProblem.SPLIT);
        assertRefused("'/srv/pages:/pages'", spread, BindProblem.SPLIT);
        plan("'./pages:/pages:ro', '/srv/spool:/spool'", "mode: global");
        plan("{type: bind, source: ./pages, target: /pages, x-belt: {bind: data}}", spread);
    }
}
