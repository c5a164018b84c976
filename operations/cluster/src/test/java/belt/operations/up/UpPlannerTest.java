package belt.operations.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.Availability;
import belt.model.NodeSettings;
import belt.model.ServiceSpec;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.merge.SpecHash;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import belt.provider.MachineSize;
import belt.provider.MachineState;
import belt.spec.json.SpecCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpPlannerTest {
    private static final String FILE =
            """
            cluster: c
            machines:
              - {name: 'm[1:3]', role: manager, size: 1gb}
              - {name: 'w[1:2]', size: 512mb, labels: {tier: web}}
            services:
              web: {image: hello, replicas: 4, ports: ['8080:80']}
            """;

    private static ClusterFile file(String text) {
        return ClusterFileReader.parse("f", text);
    }

    private static Machine machine(String name, String size, MachineState state) {
        return Machine.named(name, name, "local", "c")
                .region("local")
                .size(new MachineSize(size, 0, 1))
                .addresses(List.of("10.0.0.1"))
                .state(state)
                .build();
    }

    static CurrentState asWished(ClusterFile file) {
        var machines = new HashMap<String, Machine>();
        var nodes = new HashMap<String, CurrentState.PresentNode>();
        for (ClusterFile.Machines group : file.machines()) {
            for (String name : group.names()) {
                machines.put(name, machine(name, group.size(), MachineState.ACTIVE));
                nodes.put(
                        name,
                        new CurrentState.PresentNode(
                                "id-" + name,
                                group.manager(),
                                true,
                                Availability.ACTIVE,
                                new NodeSettings(
                                                new AppliedNode(
                                                                group.manager(),
                                                                group.labels().keySet())
                                                        .writtenTo(group.labels()))
                                        .withEngineOptions(group.engineOptions()),
                                false));
            }
        }
        var services = new HashMap<String, CurrentState.PresentService>();
        file.services()
                .forEach(spec ->
                        services.put(
                                spec.name(),
                                new CurrentState.PresentService(
                                        "id-" + spec.name(),
                                        spec.ownership().initial(spec.wanted()),
                                        1,
                                        1)));
        return new CurrentState(
                machines,
                machines.keySet(),
                List.copyOf(machines.keySet()),
                List.of(),
                nodes,
                services);
    }

    private static List<String> lines(List<UpStep> steps) {
        return steps.stream()
                .flatMap(step -> step.lines().stream())
                .map(each -> each.aligned().line())
                .toList();
    }

    @Test
    void makesEverythingFromNothing() {
        assertThat(lines(plan(file(FILE), CurrentState.NOTHING)))
                .containsExactly(
                        "+ machine  m1, m2, m3  local 1gb",
                        "+ machine  w1, w2  local 512mb",
                        "+ node     m1, m2, m3  engine, beltd",
                        "+ node     w1, w2  engine, beltd",
                        "+ cluster  c  begins on m1",
                        "+ join     m2, m3  as managers",
                        "+ join     w1, w2  as workers",
                        "~ node     w1  labels {tier=web}",
                        "~ node     w2  labels {tier=web}",
                        "+ service  web  hello, 4 replicas, 8080:80/tcp");
    }

    @Test
    void hasNothingToDoWhereAllIsAsWished() {
        ClusterFile file = file(FILE);
        assertThat(plan(file, asWished(file))).isEmpty();
    }

    @Test
    void doesOnlyWhatDiffers() {
        ClusterFile before = file(FILE);
        ClusterFile after =
                file(
                        FILE.replace("w[1:2]", "w[1:3]")
                                .replace(
                                        "m[1:3]', role: manager, size: 1gb}",
                                        "m1', role: manager, size: 1gb}\n  - {name: m2, size: 1gb}")
                                .replace("replicas: 4", "replicas: 6"));
        assertThat(lines(plan(after, asWished(before))))
                .containsExactly(
                        "+ machine  w3  local 512mb",
                        "+ node     w3  engine, beltd",
                        "+ join     w3  as workers",
                        "~ node     m2  demote to worker",
                        "~ node     w3  labels {tier=web}",
                        "~ service  web  replicas 4 → 6",
                        "- node     m3  demote, drain, remove",
                        "- machine  m3");
    }

    @Test
    void startsWhatStandsStill() {
        ClusterFile file = file(FILE);
        CurrentState currentState = asWished(file);
        var machines = new HashMap<>(currentState.machines());
        machines.put("w2", machine("w2", "512mb", MachineState.STOPPED));
        assertThat(lines(plan(file, with(currentState, machines, currentState.nodes()))))
                .containsExactly("~ machine  w2  start");
    }

    @Test
    void repairsNodesThatDoNotAnswer() {
        ClusterFile file = file(FILE);
        CurrentState currentState = asWished(file);
        var nodes = new HashMap<>(currentState.nodes());
        nodes.put(
                "w1",
                new CurrentState.PresentNode(
                        "w1",
                        false,
                        false,
                        Availability.ACTIVE,
                        new NodeSettings(Map.of("tier", "web")),
                        false));
        assertThat(lines(plan(file, with(currentState, currentState.machines(), nodes))))
                .containsExactly("~ node     w1  repair: does not answer");
    }

    @Test
    void bringsTheManagersBackBeforeItCompares() {
        ClusterFile file = file(FILE);
        CurrentState currentState = asWished(file);
        var machines = new HashMap<>(currentState.machines());
        machines.put("m1", machine("m1", "1gb", MachineState.STOPPED));
        var unseen =
                new CurrentState(
                        machines,
                        currentState.made(),
                        List.of("w1", "w2"),
                        List.of(),
                        Map.of(),
                        Map.of());
        assertThat(UpPlanner.isOutOfSight(file, unseen)).isTrue();
        assertThat(lines(plan(file, unseen)))
                .containsExactly("~ machine  m1  start", "+ node     m2, m3  engine, beltd");
        assertThat(UpPlanner.isOutOfSight(file, CurrentState.NOTHING)).isFalse();
    }

    @Test
    void aPortIsGivenUpBeforeAnotherServiceHasIt() {
        String services =
                "  a: {image: hello, ports: ['80:80']}\n  b: {image: hello, ports: ['81:80']}\n";
        String before = FILE.substring(0, FILE.indexOf("  web:")) + services;
        String after = before.replace("'80:80'", "'82:80'").replace("'81:80'", "'80:80'");
        assertThat(lines(plan(file(after), asWished(file(before)))))
                .containsExactly(
                        "~ service  a  gives up 80/tcp",
                        "~ service  a  ports -80:80/tcp +82:80/tcp",
                        "~ service  b  ports -81:80/tcp +80:80/tcp");
    }

    @Test
    void loadsAnImageThatIsMissing() {
        ClusterFile file = file(FILE);
        CurrentState currentState = asWished(file);
        var lacking =
                new CurrentState(
                        currentState.machines(),
                        currentState.made(),
                        currentState.provisioned(),
                        List.of("m1", "w2"),
                        currentState.nodes(),
                        currentState.services());
        assertThat(lines(plan(file, lacking))).containsExactly("+ image    hello  on m1, w2");
    }

    @Test
    void leavesAloneWhatOthersMade() {
        ClusterFile file = file(FILE);
        CurrentState currentState = asWished(file);
        var machines = new HashMap<>(currentState.machines());
        machines.put("extra", machine("extra", "1gb", MachineState.ACTIVE));
        var nodes = new HashMap<>(currentState.nodes());
        nodes.put("extra", node("extra", false, Availability.ACTIVE, Map.of()));
        nodes.put("w1", node("w1", true, Availability.DRAIN, Map.of("tier", "web", "kept", "yes")));
        var services = new HashMap<>(currentState.services());
        services.put("mine", new CurrentState.PresentService("x", draft("mine", Map.of()), 1, 1));
        var seen =
                new CurrentState(
                        machines,
                        currentState.made(),
                        currentState.provisioned(),
                        List.of(),
                        nodes,
                        services);
        assertThat(plan(file, seen)).isEmpty();
        assertThat(PlannedChange.lines(UnmanagedObjects.planned(file, seen)))
                .containsExactly(
                        "= machine  extra  stays: not from this file",
                        "= node     w1  keeps role manager, availability drain, labels {kept=yes}",
                        "= service  mine  stays: not from this file");
    }

    @Test
    void takesBackWhatAFileSet() {
        ClusterFile before = file(FILE);
        CurrentState currentState = asWished(before);
        var services = new HashMap<>(currentState.services());
        services.put(
                "old",
                new CurrentState.PresentService(
                        "y", draft("old", Map.of(SpecHash.LABEL, "abc")), 1, 1));
        var nodes = new HashMap<>(currentState.nodes());
        nodes.put(
                "w1",
                node(
                        "w1",
                        false,
                        Availability.ACTIVE,
                        new AppliedNode(false, Set.of("tier"))
                                .writtenTo(Map.of("tier", "web", "kept", "yes"))));
        ClusterFile after =
                file(
                        FILE.replace(", labels: {tier: web}", "")
                                .replace("name: 'm[1:3]', role: manager", "name: m1, role: manager")
                                .replace(
                                        "size: 1gb}",
                                        "size: 1gb}\n  - {name: 'm[2:3]', size: 1gb}"));
        var seen =
                new CurrentState(
                        currentState.machines(),
                        currentState.made(),
                        currentState.provisioned(),
                        List.of(),
                        nodes,
                        services);
        assertThat(lines(plan(after, seen)))
                .containsExactly(
                        "~ node     m2  demote to worker",
                        "~ node     m3  demote to worker",
                        "~ node     w1  labels {}, without tier",
                        "~ node     w2  labels {}, without tier",
                        "- service  old");
    }

    private static CurrentState with(
            CurrentState currentState,
            Map<String, Machine> machines,
            Map<String, CurrentState.PresentNode> nodes) {
        return new CurrentState(
                machines,
                currentState.made(),
                currentState.provisioned(),
                currentState.withoutHello(),
                nodes,
                currentState.services());
    }

    private static CurrentState.PresentNode node(
            String name, boolean manager, Availability availability, Map<String, String> labels) {
        return new CurrentState.PresentNode(
                "id-" + name, manager, true, availability, new NodeSettings(labels), false);
    }

    private static ServiceSpec draft(String name, Map<String, String> labels) {
        return ServiceSpec.ofImage(name, "hello").withLabels(labels);
    }

    @Test
    void looksAtOwnServersBeforeItPaysForMachines() {
        ClusterFile file =
                file(
                        """
                        cluster: c
                        machines:
                          - {name: m, role: manager, provider: aws}
                          - {name: home, provider: generic, options: {address: 192.0.2.7}}
                        """);

        assertThat(lines(plan(file, CurrentState.NOTHING)))
                .startsWith(
                        "+ machine  home  generic 1gb",
                        "+ node     home  engine, beltd",
                        "~ node     home  check addresses and site before other machines are made",
                        "+ machine  m  aws 1gb",
                        "+ node     m  engine, beltd");
    }

    @Test
    void asksOnceForMachinesThatAreAlike() {
        ClusterFile file =
                file(
                        """
                        cluster: c
                        machines:
                          - {name: a, role: manager, provider: generic, options: {address.a: 10.0.0.1, ssh-user: x}}
                          - {name: b, provider: generic, labels: {x: y}, options: {address.b: 10.0.0.2, ssh-user: x}}
                          - {name: c, provider: generic, options: {address.c: 10.0.0.3}}
                        """);
        List<UpStep> steps = plan(file, CurrentState.NOTHING);
        assertThat(lines(steps))
                .startsWith("+ machine  a, b  generic 1gb", "+ machine  c  generic 1gb");
        assertThat(((UpStep.MakeMachines) steps.getFirst()).group().options())
                .containsKeys("address.a", "address.b", "ssh-user");
    }

    @Test
    void refusesToRebuildAMachine() {
        ClusterFile file = file(FILE);
        assertThatThrownBy(() -> plan(file(FILE.replace("512mb", "2gb")), asWished(file)))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage("f:4:5: machine w1 uses 512mb, but the file specifies 2gb");
    }

    @Test
    void plansChangedEngineOptions() {
        String shared = "engine: {registry-mirrors: 'https://a', options: {mtu: 1400}}\n" + FILE;
        assertThat(plan(file(shared), asWished(file(shared)))).isEmpty();
        assertThat(plan(file(FILE), asWished(file(shared)))).hasSize(2);

        String own = shared.replace("512mb,", "512mb, engine: {registry-mirrors: ['https://b']},");
        assertThat(plan(file(own), asWished(file(shared))))
                .singleElement()
                .extracting(UpStep::planned)
                .asString()
                .contains(
                        "w1, w2",
                        "- registry-mirrors: [\"https://a\"]",
                        "+ registry-mirrors: [\"https://b\"]")
                .doesNotContain("mtu");
    }

    @Test
    void rejectsAFirewallBackendThatWouldNotSurviveAReboot() {
        String engine = "engine: {options: {firewall-backend: %s}}\n";
        assertThat(file(engine.formatted("iptables") + FILE).machines().getFirst().engineOptions())
                .contains("iptables");
        assertThatThrownBy(() -> file(engine.formatted("nftables") + FILE))
                .hasMessageContaining("forwarding");
    }

    @Test
    void rejectsEngineOptionsWithALogin() {
        for (String option :
                List.of(
                        "env: {HTTP_PROXY: 'http://a:hidden@b'}",
                        "registry-mirrors: 'http://a:hidden@b'")) {
            assertThatThrownBy(() -> file("engine: {" + option + "}\n" + FILE))
                    .hasMessageContaining("a login")
                    .hasMessageNotContaining("hidden");
        }
    }

    private static List<UpStep> plan(ClusterFile file, CurrentState state) {
        List<ServiceSummary> services =
                state.services().values().stream()
                        .map(each ->
                                ServiceSummary.of(
                                        JsonObject.empty()
                                                .put(each.id(), "ID")
                                                .put(
                                                        SpecCodec.SERVICE.encode(each.live()),
                                                        "Spec")))
                        .toList();
        return UpPlanner.plan(
                file,
                state,
                Set.of(),
                StackPlan.of(
                        FileServices.convert(file),
                        new LiveStack(List.of(), List.of(), services),
                        Leftovers.PRUNE));
    }

    @Test
    void drainsNewManagersBeforeWorkersJoin() {
        assertThat(
                        lines(
                                plan(
                                        file(
                                                FILE.replace(
                                                        "role: manager",
                                                        "role: manager, availability: drain")),
                                        CurrentState.NOTHING)))
                .containsSequence(
                        "+ join     m2, m3  as managers",
                        "~ node     m1, m2, m3  availability drain",
                        "+ join     w1, w2  as workers");
    }

    @Test
    void drainsExistingNodesAfterNewOnesHaveJoined() {
        ClusterFile after =
                file(
                        FILE.replace("role: manager", "role: manager, availability: drain")
                                .replace("w[1:2]", "w[1:3]"));
        assertThat(lines(plan(after, asWished(file(FILE)))))
                .endsWith(
                        "~ node     w3  labels {tier=web}",
                        "~ node     m1, m2, m3  availability drain");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "machines: [{name: m, role: manager, availability: off}] | active, pause or drain",
                "machines: [{name: m, role: manager}, {name: w, max: 1, availability: pause}] | min or max",
                "machines: [{name: m, role: manager, availability: drain}], services: {a: {image: a}} | every node is drained",
                "machines: [{name: m, role: manager, availability: drain}, {name: w}], services: {a: {image: a, constraints: [node.role==manager]}} | no node meets",
                "provider: aws, machines: [{name: m, role: manager, availability: drain}, {name: w, max: 1}], autoscale: {controller: service, budget: none} | every manager"
            })
    void rejectsAnAvailabilityThatCannotWork(String keys, String reason) {
        assertThatThrownBy(() ->
                        Feasibility.check(file("{cluster: c, " + keys + "}"), CurrentState.NOTHING))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageContaining(reason);
    }

    @Test
    @SuppressWarnings("NullAway") // planning does not use the service
    void onlyAControllerWithGroupsIsSaidToBuyMachines() {
        assertThat(new UpStep.RunController(null, List.of(), true).planned().detail().text())
                .contains("buys");
        assertThat(new UpStep.RunController(null, List.of(), false).planned().detail().text())
                .doesNotContain("buys");
    }
}
