package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.JsonObject;
import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.SharedFile.Kind;
import belt.core.BeltException;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.SilentEnvironment;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.plan.PlannedChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StackPlanTest {
    private static final String SHOP =
            """
            services:
              web:
                image: hello
                ports: ["8080:80"]
                environment: {MODE: slow}
                configs: [site]
                secrets: [pw]
                deploy: {replicas: 2, update_config: {order: start-first}}
              migrate:
                image: hello
                deploy: {mode: replicated-job}
            configs: {site: {file: site.conf}}
            secrets: {pw: {file: pw.txt}}
            """;

    @TempDir private Path folder;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(folder.resolve("site.conf"), "port 80\n");
        Files.writeString(folder.resolve("pw.txt"), "geheim");
    }

    private StackSpec wanted(String text) {
        Environment io = SilentEnvironment.of(folder, Map.of(), text);
        return StackSpec.of("shop", ComposeReader.read(List.of("-"), folder, io), io);
    }

    /// A cluster where a stack was deployed, with what managers add to it.
    private static LiveStack deployed(StackSpec wanted) {
        var networks = new ArrayList<NetworkSummary>();
        wanted.networks()
                .forEach((name, body) ->
                        networks.add(
                                new NetworkSummary(
                                        "id-" + name,
                                        name,
                                        "swarm",
                                        "overlay",
                                        body.textMap("Labels"),
                                        body)));
        var services = new ArrayList<ServiceSummary>();
        wanted.services()
                .forEach((name, spec) -> {
                    JsonObject stored = JsonObject.of(spec.members());
                    stored.put("container", "TaskTemplate", "Runtime");
                    stored.put("default", "TaskTemplate", "ContainerSpec", "Isolation");
                    stored.put("vip", "EndpointSpec", "Mode");
                    stored.put(3L, "TaskTemplate", "ForceUpdate");
                    List<JsonObject> attachments = stored.objects("TaskTemplate", "Networks");
                    attachments.forEach(each -> each.put("id-" + each.text("Target"), "Target"));
                    stored.put(attachments, "TaskTemplate", "Networks");
                    if (stored.has("UpdateConfig")) {
                        stored.put("pause", "UpdateConfig", "FailureAction");
                    }
                    if (stored.has("Mode", "Replicated")
                            && !stored.has("Mode", "Replicated", "Replicas")) {
                        stored.put(1L, "Mode", "Replicated", "Replicas");
                    }
                    services.add(service(name, stored));
                });
        return new LiveStack(
                networks,
                Map.of(
                        Kind.SECRET,
                        files(Kind.SECRET, wanted),
                        Kind.CONFIG,
                        files(Kind.CONFIG, wanted)),
                services);
    }

    private static ServiceSummary service(String name, JsonObject spec) {
        return new ServiceSummary(
                "id-" + name,
                1,
                name,
                "replicated",
                "hello",
                1,
                1,
                List.of(),
                JsonObject.empty().put(spec, "Spec"));
    }

    private static List<SharedFile> files(Kind kind, StackSpec wanted) {
        return wanted.files().getOrDefault(kind, Map.of()).entrySet().stream()
                .map(each ->
                        new SharedFile(
                                kind,
                                "id-" + each.getKey(),
                                1,
                                each.getKey(),
                                each.getValue().textMap("Labels"),
                                kind == Kind.CONFIG ? each.getValue().text("Data") : "",
                                JsonObject.empty()))
                .toList();
    }

    private static List<String> plan(StackSpec wanted, LiveStack live) {
        return PlannedChange.lines(StackPlan.of(wanted, live, StackPlan.Leftovers.KEEP).planned());
    }

    @Test
    void makesAStackFromNothing() {
        assertThat(plan(wanted(SHOP), LiveStack.NOTHING))
                .containsExactly(
                        "+ network shop_default  overlay",
                        "+ secret shop_pw",
                        "+ config shop_site",
                        "+ service shop_web  hello, 2 replicas, 8080:80/tcp",
                        "+ service shop_migrate  hello, a job, 1 run");
    }

    @Test
    void findsNothingToDoTheSecondTime() {
        StackPlan plan =
                StackPlan.of(wanted(SHOP), deployed(wanted(SHOP)), StackPlan.Leftovers.KEEP);
        assertThat(PlannedChange.lines(plan.planned()))
                .containsExactly(
                        "= network shop_default",
                        "= secret shop_pw",
                        "= config shop_site",
                        "= service shop_web",
                        "= service shop_migrate");
        assertThat(plan.changes()).isFalse();
    }

    @Test
    void showsWhatDiffers() {
        String changed =
                SHOP.replace("MODE: slow", "MODE: fast")
                        .replace("replicas: 2", "replicas: 0")
                        .replace("order: start-first", "order: stop-first");
        assertThat(plan(wanted(changed), deployed(wanted(SHOP))))
                .contains(
                        "~ service shop_web",
                        "  - Mode.Replicas: 2",
                        "  - TaskTemplate.ContainerSpec.Env: MODE=slow",
                        "  - UpdateConfig.Order: start-first",
                        "  + Mode.Replicas: 0",
                        "  + TaskTemplate.ContainerSpec.Env: MODE=fast",
                        "= service shop_migrate");
    }

    @Test
    void tellsWhatANetworkWillNotBecome() {
        String file =
                """
                services: {web: {image: hello, networks: [back]}}
                networks: {back: {%s}}
                """;
        LiveStack live = deployed(wanted(file.formatted("")));

        assertThat(
                        StackPlan.of(
                                        wanted(file.formatted("internal: true, enable_ipv6: true")),
                                        live,
                                        StackPlan.Leftovers.KEEP)
                                .steps()
                                .getFirst()
                                .planned()
                                .lines())
                .containsExactly(
                        "= network shop_back",
                        "  the file says internal: true, enable_ipv6: true, and a network does not change: remove the"
                                + " stack, or name another network");
    }

    @Test
    void leftoversStayUnlessPruned() {
        String less =
                SHOP.substring(0, SHOP.indexOf("  migrate"))
                        + SHOP.substring(SHOP.indexOf("configs: {site"));
        LiveStack live = deployed(wanted(SHOP));
        assertThat(plan(wanted(less), live))
                .contains(
                        "= service shop_migrate  stays: not in the file, and --prune would remove it");
        assertThat(
                        PlannedChange.lines(
                                StackPlan.of(wanted(less), live, StackPlan.Leftovers.PRUNE)
                                        .planned()))
                .contains("- service shop_migrate");
        assertThat(
                        PlannedChange.lines(
                                StackPlan.of(wanted(less), live, StackPlan.Leftovers.REMOVE_OWN)
                                        .planned()))
                .contains("= service shop_migrate  stays: not in the file");
    }

    @Test
    void whatUpMadeUpTakesAway() {
        StackPlan first =
                StackPlan.of(wanted(SHOP), LiveStack.NOTHING, StackPlan.Leftovers.REMOVE_OWN);
        assertThat(first.steps())
                .filteredOn(StackStep.CreateService.class::isInstance)
                .allMatch(step ->
                        ((StackStep.CreateService) step).spec().has("Labels", StackPlan.MARK));
        StackSpec marked = wanted(SHOP);
        marked.services().values().forEach(spec -> spec.put("compose", "Labels", StackPlan.MARK));
        marked.networks().values().forEach(body -> body.put("compose", "Labels", StackPlan.MARK));
        LiveStack live = deployed(marked);
        assertThat(plan(wanted(SHOP), live)).allMatch(line -> line.startsWith("= "));
        assertThat(StackPlan.abandoned(live, "shop")).isEmpty();
        assertThat(PlannedChange.lines(StackPlan.abandoned(live, "").getFirst().planned()))
                .containsExactly(
                        "- service shop_web", "- service shop_migrate", "- network shop_default");
    }

    /// The docker client drops labels that it does not know, so `up` does not remove its services.
    @Test
    void whatAnotherServiceUsesStays() {
        StackSpec old = wanted(SHOP);
        old.networks().values().forEach(body -> body.put("compose", "Labels", StackPlan.MARK));
        List<String> lines =
                StackPlan.of(
                                wanted(
                                        "services: {web: {image: hello, networks: [new]}}\nnetworks: {new: }"),
                                deployed(old),
                                StackPlan.Leftovers.REMOVE_OWN)
                        .planned()
                        .stream()
                        .flatMap(each -> each.lines().stream())
                        .toList();
        assertThat(lines)
                .contains("= service shop_migrate  stays: not in the file")
                .noneMatch(line -> line.startsWith("-"));
    }

    @Test
    void refusesWhatTheClusterWouldRefuseHalfway() throws IOException {
        LiveStack live = deployed(wanted(SHOP));
        Files.writeString(folder.resolve("site.conf"), "port 81\n");
        assertThatThrownBy(() -> plan(wanted(SHOP), live))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(
                        "the config shop_site has other content in the cluster, where it never changes");
        assertThatThrownBy(() ->
                        plan(
                                wanted(
                                        "services: {a: {image: x}}\nnetworks: {default: {external: true, name: outer}}"),
                                live))
                .isInstanceOf(BeltException.NotFound.class)
                .hasMessage("the file calls the network outer external, and there is none");
        String other = "services:\n  api: {image: x, ports: ['8080:1']}";
        var elsewhere = wanted(other);
        var moved =
                new StackSpec(
                        "blog", elsewhere.compose(), Map.of(), Map.of(), elsewhere.services());
        assertThat(moved.services()).containsOnlyKeys("shop_api");
        assertThatThrownBy(() -> plan(moved, live))
                .hasMessageEndingWith("port 8080/tcp is published by shop_web already");
    }

    @Test
    void contentIsLookedAtBeforeAnythingIsMade() throws IOException {
        String text = "services: {a: {image: x}}\nsecrets:\n  pw: {file: %s}";
        assertThatThrownBy(() -> wanted(text.formatted("none")))
                .hasMessage(
                        "-:3:7: "
                                + folder.resolve("none")
                                + " cannot be read: there is no such file");
        Files.write(folder.resolve("large"), new byte[512_000]);
        assertThatThrownBy(() -> wanted(text.formatted("large")))
                .hasMessage("-:3:7: pw has 512000 bytes, and may have 1 to 511999");
        Files.write(folder.resolve("nothing"), new byte[0]);
        assertThatThrownBy(() -> wanted(text.formatted("nothing")))
                .hasMessageContaining("pw has 0 bytes");
    }

    @Test
    void aPortMovesInTwoSteps() {
        String before = "services: {a: {image: x}, b: {image: x, ports: ['80:80']}}";
        String after = "services: {a: {image: x, ports: ['80:80']}, b: {image: x}}";
        assertThat(plan(wanted(after), deployed(wanted(before))))
                .filteredOn(line -> line.startsWith("~"))
                .containsExactly("~ service shop_b", "~ service shop_a");
    }
}
