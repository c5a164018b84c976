package belt.operations.applications.stack.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.core.json.JsonObject;
import belt.model.NetworkAttachmentConfig;
import belt.model.ServiceSpec;
import belt.operations.SilentEnvironment;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.ServiceDefaults;
import belt.spec.json.SpecCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        return ProjectConverter.convert("shop", ComposeReader.read(List.of("-"), folder, io), io);
    }

    /// A cluster where a stack was deployed, with what managers add to it.
    private static LiveStack deployed(StackSpec wanted) {
        return new LiveStack(
                wanted.networks().values().stream()
                        .map(spec ->
                                NetworkSummary.of(
                                        JsonObject.of(SpecCodec.NETWORK.encode(spec))
                                                .put("id-" + spec.name(), "Id")
                                                .put("swarm", "Scope")))
                        .toList(),
                wanted.files().stream()
                        .map(spec ->
                                SharedFile.of(
                                        SharedFile.Kind.of(spec.kind()),
                                        stored(
                                                spec.name(),
                                                SpecCodec.file(spec.kind()).encode(spec))))
                        .toList(),
                wanted.services().values().stream().map(StackPlanTest::service).toList());
    }

    private static ServiceSummary service(ServiceSpec sent) {
        ServiceSpec spec =
                ServiceDefaults.insert(sent)
                        .forceUpdated()
                        .changeTask(task ->
                                task.withNetworks(
                                        task.networks().stream()
                                                .map(each ->
                                                        new NetworkAttachmentConfig(
                                                                "id-" + each.target(),
                                                                each.aliases(),
                                                                each.driverOptions()))
                                                .toList()));
        return ServiceSummary.of(stored(spec.name(), SpecCodec.SERVICE.encode(spec)));
    }

    private static JsonObject stored(String name, Map<?, ?> spec) {
        return JsonObject.empty().put("id-" + name, "ID").put(spec, "Spec");
    }

    private static List<String> plan(StackSpec wanted, LiveStack live) {
        return PlannedChange.lines(StackPlan.of(wanted, live, Leftovers.KEEP).planned());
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
        StackPlan plan = StackPlan.of(wanted(SHOP), deployed(wanted(SHOP)), Leftovers.KEEP);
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
                        "  - deploy.replicas: 2",
                        "  - environment: MODE=slow",
                        "  - deploy.update_config.order: start-first",
                        "  + deploy.replicas: 0",
                        "  + environment: MODE=fast",
                        "= service shop_migrate");
    }

    @Test
    void showsWhyANetworkIsReplaced() {
        String file =
                """
                services: {web: {image: hello, networks: [back]}}
                networks: {back: {%s}}
                """;
        LiveStack live = deployed(wanted(file.formatted("attachable: true")));
        StackSpec edited = wanted(file.formatted("internal: true, driver_opts: {encrypted: 'on'}"));

        List<String> lines =
                StackPlan.of(edited, live, Leftovers.KEEP).steps().getFirst().planned().lines();

        assertThat(lines.getFirst()).contains("~ network shop_back", "replace");
        assertThat(lines.stream().skip(1).map(String::strip))
                .containsExactly(
                        "- Attachable: true", "+ Internal: true", "+ Options.encrypted: on");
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
        assertThat(PlannedChange.lines(StackPlan.of(wanted(less), live, Leftovers.PRUNE).planned()))
                .contains("- service shop_migrate");
        assertThat(
                        PlannedChange.lines(
                                StackPlan.of(wanted(less), live, Leftovers.REMOVE_OWN).planned()))
                .contains("= service shop_migrate  stays: not in the file");
    }

    @Test
    void whatUpMadeUpTakesAway() {
        StackPlan first = StackPlan.of(wanted(SHOP), LiveStack.NOTHING, Leftovers.REMOVE_OWN);
        assertThat(first.steps())
                .filteredOn(ServiceStep.CreateService.class::isInstance)
                .allMatch(step ->
                        ((ServiceStep.CreateService) step)
                                .spec()
                                .labels()
                                .containsKey(StackSpec.UP_MARK));
        StackSpec marked =
                wanted(SHOP)
                        .withLabel(StackSpec.UP_MARK, "compose")
                        .withFiles(wanted(SHOP).files());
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
        StackSpec old =
                wanted(SHOP)
                        .withLabel(StackSpec.UP_MARK, "compose")
                        .withFiles(wanted(SHOP).files())
                        .mapServices(spec -> spec.withoutLabel(StackSpec.UP_MARK));
        List<String> lines =
                StackPlan.of(
                                wanted(
                                        "services: {web: {image: hello, networks: [new]}}\nnetworks: {new: }"),
                                deployed(old),
                                Leftovers.REMOVE_OWN)
                        .planned()
                        .stream()
                        .flatMap(each -> each.lines().stream())
                        .toList();
        assertThat(lines)
                .contains("= service shop_migrate  stays: not in the file")
                .noneMatch(line -> line.startsWith("-"));
    }

    @Test
    void refusesWhatTheClusterWouldRefuseHalfway() {
        LiveStack live = deployed(wanted(SHOP));
        LiveStack foreign = deployed(wanted(SHOP).withLabel(StackLabel.NAME, "other"));
        assertThatThrownBy(() ->
                        FileVersions.resolve(
                                wanted(SHOP), foreign, (file, _) -> file.name().equals("shop_pw")))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(
                        "the config shop_site already exists with different content and cannot be modified");
        assertThatThrownBy(() ->
                        plan(
                                wanted(
                                        "services: {a: {image: x}}\nnetworks: {default: {external: true, name: outer}}"),
                                live))
                .isInstanceOf(BeltException.NotFound.class)
                .hasMessage("the network outer is declared as external, but does not exist");
        String other = "services:\n  api: {image: x, ports: ['8080:1']}";
        var elsewhere = wanted(other);
        var moved =
                new StackSpec(
                        "blog", Map.of(), List.of(), elsewhere.services(), elsewhere.source());
        assertThat(moved.services()).containsOnlyKeys("shop_api");
        assertThatThrownBy(() -> plan(moved, live))
                .hasMessageEndingWith("port 8080/tcp is already published by shop_web");
    }

    @Test
    void contentIsLookedAtBeforeAnythingIsMade() throws IOException {
        String text = "services: {a: {image: x}}\nsecrets:\n  pw: {file: %s}";
        assertThatThrownBy(() -> wanted(text.formatted("none")))
                .hasMessage("-:3:7: " + folder.resolve("none") + " cannot be read: no such file");
        Files.write(folder.resolve("large"), new byte[512_000]);
        assertThatThrownBy(() -> wanted(text.formatted("large")))
                .hasMessage("-:3:7: pw has too many bytes, but must have 1 to 511999");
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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    dnsrr               | ports: [80], deploy: {endpoint_mode: dnsrr}       | ""
                    update config       | deploy: {mode: replicated-job, update_config: {}} | ""
                    cannot be changed   | deploy: {mode: global}                            | ""
                    credential_spec     | credential_spec: {file: a}                        | ""
                    type image          | volumes: [{type: image, source: a, target: /a}]   | ""
                    driver weave        | networks: [n]                                     | networks: {n: {driver: weave}}
                    driver macvlan      | networks: [n]                                     | networks: {n: {driver: macvlan}}
                    template driver erb | ""                                                | configs: {c: {content: a, template_driver: erb}}
                    """)
    void refusesWhatAManagerWouldRefuseAndNamesItsPlace(String message, String keys, String rest) {
        LiveStack live = deployed(wanted(SHOP));
        assertThatThrownBy(() ->
                        plan(
                                wanted("services: {web: {image: x, %s}}\n%s".formatted(keys, rest)),
                                live))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageMatching("-:\\d+:\\d+: .*" + message + ".*");
    }
}
