package belt.operations.applications.stack.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ClaimSummary;
import belt.core.BeltException;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.placement.HostFacts;
import belt.operations.SilentEnvironment;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.VolumeState;
import belt.operations.applications.stack.plan.ClaimStep;
import belt.operations.workspace.invocation.Environment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimPlanTest {
    private static final List<PlannedNode> NODES =
            List.of(
                    PlannedNode.joining("n1", true, Map.of(), HostFacts.unknown(true)),
                    PlannedNode.joining("n2", false, Map.of(), HostFacts.unknown(true)));
    private static final VolumeState NEW = VolumeState.EMPTY.withJoining(NODES);

    @TempDir private Path folder;

    private StackSpec wanted(String text) {
        Environment io = SilentEnvironment.of(folder, Map.of(), text);
        return ProjectConverter.convert("shop", ComposeReader.read(List.of("-"), folder, io), io);
    }

    private StackSpec stack(String services, String volume) {
        return wanted(
                "services: {%s}\nvolumes: {data: {%s}}"
                        .formatted(
                                services.replace("DATA", "image: x, volumes: ['data:/data']"),
                                volume));
    }

    private ClaimPlan plan(String services, String volume, VolumeState state) {
        return ClaimPlan.of(stack(services, volume), state, Leftovers.KEEP, List.of(), Set.of());
    }

    private static VolumeState running(Map<String, ServiceSpec> specs, String... copies) {
        return new VolumeState(
                NODES,
                specs.values().stream().map(ServiceVolumes::new).toList(),
                Map.of(),
                Map.of(),
                Map.of("shop_data", Set.of(copies)),
                Set.of());
    }

    private static List<String> claimed(ClaimPlan plan) {
        return plan.specs().values().stream()
                .flatMap(spec -> new ServiceVolumes(spec).listed().stream())
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    true  | a: {DATA}                                           | ""
                    true  | a: {DATA, deploy: {replicas: 0}}                    | driver: local
                    true  | a: {DATA, deploy: {mode: replicated-job}}           | ""
                    true  | a: {DATA, deploy: {replicas: 3}}, b: {DATA}         | ""
                    true  | a: {DATA, deploy: {replicas: 3}}                    | name: 'd{{ .Task.Slot }}'
                    false | a: {DATA, deploy: {replicas: 3}}                    | ""
                    false | a: {DATA, x-belt: {autoscale: {max: 3, cpus: 0.5}}} | ""
                    false | a: {DATA, deploy: {mode: global}}                   | ""
                    false | a: {DATA, deploy: {mode: global}}, b: {DATA}        | ""
                    false | a: {image: x, volumes: ['data:/data:ro', /tmp]}     | ""
                    false | a: {DATA}                                           | x-belt: {claim: false}
                    false | a: {DATA}                                           | name: '{{.Service.Name}}', x-belt: {claim: false}
                    false | a: {DATA}                                           | name: 'd{{.Node.ID}}'
                    false | a: {DATA}                                           | driver: rexray
                    false | a: {DATA}                                           | driver_opts: {type: nfs}
                    false | a: {DATA}                                           | driver_opts: {type: tmpfs}
                    false | a: {DATA}                                           | external: true
                    false | a: {DATA, deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}}, b: {DATA} | ""
                    """)
    void claimsOnlyDataVolumes(boolean expected, String services, String volume) {
        assertThat(claimed(plan(services, volume, NEW))).hasSize(expected ? 1 : 0);
    }

    private ClaimPlan project(String services, String volume, VolumeState state) {
        return ClaimPlan.of(
                stack(services, volume).mapServices(spec -> spec.withDialect(Dialect.COMPOSE)),
                state,
                Leftovers.KEEP,
                List.of(),
                Set.of());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    claimed | a: {DATA, deploy: {replicas: 3}}                    | ""
                    claimed | a: {DATA, deploy: {replicas: 3}}, b: {DATA}         | ""
                    claimed | a: {DATA, x-belt: {autoscale: {max: 3, cpus: 0.5}}} | ""
                    claimed | a: {DATA, deploy: {replicas: 2}}                    | driver_opts: {o: bind, type: none, device: /srv/a}
                    claimed | a: {DATA, deploy: {replicas: 2, placement: {max_replicas_per_node: 2}}} | ""
                    claimed | a: {DATA, deploy: {mode: global}}, b: {DATA}        | x-belt: {claim: true}
                    free    | a: {DATA, deploy: {replicas: 3}}                    | x-belt: {claim: false}
                    free    | a: {DATA, deploy: {replicas: 3}}                    | driver_opts: {type: nfs}
                    free    | a: {DATA, deploy: {mode: global}}                   | x-belt: {claim: false}
                    free    | a: {image: x, volumes: ['data:/data:ro'], deploy: {mode: global}} | ""
                    refused | a: {DATA, deploy: {mode: global}}                   | ""
                    refused | a: {DATA, deploy: {mode: global}}                   | x-belt: {claim: true}
                    refused | a: {image: x, volumes: ['data:/data:ro'], deploy: {mode: global}}, b: {DATA} | ""
                    refused | a: {DATA, deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}} | ""
                    refused | a: {DATA, deploy: {replicas: 2}}                    | external: true
                    refused | a: {DATA, deploy: {placement: {constraints: [node.role==manager]}}}, b: {DATA, deploy: {placement: {constraints: [node.role==worker]}}} | ""
                    """)
    void aProjectNeverSplitsAVolumeUnasked(String outcome, String services, String volume) {
        if (outcome.equals("refused")) {
            assertThatThrownBy(() -> project(services, volume, NEW))
                    .isInstanceOfSatisfying(
                            BeltException.Refused.class,
                            e -> assertThat(e.code()).isEqualTo(StackProblem.SPLIT_VOLUME));
        } else {
            ClaimPlan plan = project(services, volume, NEW);
            assertThat(claimed(plan)).hasSize(outcome.equals("claimed") ? 1 : 0);
            assertThat(plan.notices()).isEmpty();
            assertThat(project(services, volume, running(plan.specs())).specs())
                    .isEqualTo(plan.specs());
        }
    }

    @Test
    void aProjectClaimsTheOnlyCopyThatItsReplicasHaveUsed() {
        String replicas = "a: {DATA, deploy: {replicas: 2}}";
        Map<String, ServiceSpec> old = stack(replicas, "").services();
        assertThat(claimed(project(replicas, "", running(old, "n2")))).containsExactly("shop_data");
        for (String services : List.of(replicas, "a: {DATA}")) {
            assertThatThrownBy(() -> project(services, "", running(old, "n1", "n2")))
                    .hasMessageContaining("copies on n1, n2");
        }
    }

    @Test
    void aNewStackClaimsLaterVolumesAndKeepsClaimsWhenItScales() {
        ClaimPlan second =
                plan(
                        "a: {image: x}, b: {DATA}",
                        "",
                        running(plan("a: {image: x}", "", NEW).specs()));
        assertThat(claimed(second)).containsExactly("shop_data");
        assertThat(
                        claimed(
                                plan(
                                        "b: {DATA, deploy: {replicas: 3}}",
                                        "x-belt: {overlap: true}",
                                        running(second.specs()))))
                .containsExactly("shop_data");
        assertThatThrownBy(
                        () -> plan("b: {DATA, deploy: {replicas: 3}}", "", running(second.specs())))
                .hasMessageContaining("several replicas of shop_b");
    }

    @Test
    void aTmpfsCannotBeClaimed() {
        assertThatThrownBy(() ->
                        plan("a: {DATA}", "driver_opts: {type: tmpfs}, x-belt: {claim: true}", NEW))
                .hasMessageContaining("it is a tmpfs");
    }

    @Test
    void anExistingStackIsLeftAsItIsWithANotice() {
        Map<String, ServiceSpec> old = stack("a: {DATA}", "").services();
        ClaimPlan plan = plan("a: {DATA}", "", running(old));
        assertThat(plan.specs()).isEqualTo(old);
        assertThat(plan.notices())
                .singleElement()
                .asString()
                .contains("shop_data", "x-belt: {claim: true}");
        assertThat(plan("a: {DATA}", "x-belt: {claim: false}", running(old)).notices()).isEmpty();
    }

    @Test
    void severalCopiesBlockANewStackButNotACacheThatScalesDown() {
        assertThatThrownBy(() -> plan("a: {DATA}", "", running(Map.of(), "n1", "n2")))
                .hasMessageContaining("copies on n1, n2");
        assertThat(
                        claimed(
                                plan(
                                        "a: {DATA}",
                                        "",
                                        running(
                                                plan("a: {DATA, deploy: {replicas: 2}}", "", NEW)
                                                        .specs(),
                                                "n1",
                                                "n2"))))
                .isEmpty();
    }

    @Test
    void constraintsMustAllowTheOnlyCopy() {
        assertThatThrownBy(() ->
                        plan(
                                "a: {DATA, deploy: {placement: {constraints: [node.hostname==n2]}}}",
                                "",
                                running(Map.of(), "n1")))
                .hasMessageContaining("has its data on n1");
    }

    @Test
    void aRenamedServiceNeedsPrune() {
        VolumeState state = running(plan("a: {DATA}", "", NEW).specs());
        assertThatThrownBy(() -> plan("b: {DATA}", "", state))
                .hasMessageContaining("together with shop_a");
        assertThat(
                        claimed(
                                ClaimPlan.of(
                                        stack("b: {DATA}", ""),
                                        state,
                                        Leftovers.PRUNE,
                                        List.of(),
                                        Set.of())))
                .containsExactly("shop_data");
    }

    @Test
    void startFirstNeedsOverlap() {
        String service = "a: {DATA, deploy: {update_config: {order: start-first}}}";
        var order = new ClaimStep.StopFirst("shop_a", "shop_data");
        assertThat(plan(service, "", NEW).steps()).contains(order);
        assertThat(plan(service, "x-belt: {overlap: true}", NEW).steps()).doesNotContain(order);
    }

    @Test
    void aSharedVolumeCannotJoinSlotsOnDifferentNodes() {
        var state =
                new VolumeState(
                        NODES,
                        List.of(),
                        Map.of(),
                        Map.of(
                                "d1",
                                new ClaimSummary("d1", 1, "n1", "n1", false, null, false),
                                "d2",
                                new ClaimSummary("d2", 1, "n2", "n2", false, null, false)),
                        Map.of(),
                        Set.of());
        StackSpec stack =
                wanted(
                        """
                        services:
                          a: {image: x, volumes: ['data:/data', 'dumps:/dumps'], deploy: {replicas: 2}}
                          b: {image: x, volumes: ['dumps:/dumps']}
                        volumes: {data: {name: 'd{{.Task.Slot}}'}, dumps: {}}
                        """);
        assertThatThrownBy(() -> ClaimPlan.of(stack, state, Leftovers.KEEP, List.of(), Set.of()))
                .hasMessageContainingAll("d1 is on n1", "d2 is on n2");
    }
}
