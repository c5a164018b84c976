package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ScriptedNode.Answer;
import belt.model.Availability;
import belt.model.NodeState;
import belt.model.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Managers that are newer or older than this client, or leave out members.
class NewerManagerTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"[]", "null"})
    void mayHaveNothing(String nothing) throws Exception {
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.of(200, nothing));
                ClusterClient client = node.client()) {
            assertThat(client.nodes().list()).isEmpty();
            assertThat(client.services().list()).isEmpty();
            assertThat(client.tasks().list(Map.of())).isEmpty();
            assertThat(client.networks().list()).isEmpty();
            assertThat(client.files().list(SharedFile.Kind.SECRET)).isEmpty();
            assertThat(client.membership().waiting()).isEmpty();
        }
    }

    @Test
    void needNotLendImagesIfTheyLackTheRoute() throws Exception {
        try (ScriptedNode node =
                        ScriptedNode.start(
                                folder, _ -> Answer.of(404, "{\"message\":\"page not found\"}"));
                ClusterClient client = node.client()) {
            client.images().lend("n1", "d1");
            assertThat(node.requests()).last().asString().contains("/images/lend?node=n1");
        }
    }

    @Test
    void getBackWhatOnlyTheyKnow() throws Exception {
        String spec =
                "\"Role\":\"worker\",\"Zones\":[{\"A\":1.5,\"B\":null}],\"Big\":18446744073709551615";
        String document =
                "{\"ID\":\"n1\",\"Version\":{\"Index\":7,\"Epoch\":2},\"Spec\":{"
                        + spec
                        + "},\"Status\":{\"State\":\"hibernating\"},\"Moon\":true}";
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.of(200, document));
                ClusterClient client = node.client()) {
            NodeSummary before =
                    client.nodes().change("n1", live -> live.withAvailability(Availability.DRAIN));
            assertThat(before.stateText()).isEqualTo("hibernating");
            assertThat(before.ready()).isFalse();
            assertThat(node.requests())
                    .last()
                    .isEqualTo(
                            "POST /nodes/n1/update?version=7 {"
                                    + spec
                                    + ",\"Availability\":\"drain\",\"BeltComplete\":true}");
        }
    }

    /// A missing member counts as empty, one of another type as missing.
    @Test
    void mayLeaveThingsOut() throws Exception {
        String services = "[{\"ID\":\"s1\",\"Spec\":{\"Name\":\"web\",\"Mode\":3}},{}]";
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.of(200, services));
                ClusterClient client = node.client()) {
            assertThat(client.services().list())
                    .extracting(ServiceSummary::name)
                    .containsExactly("web", "");
            assertThat(client.services().list().getFirst().mode()).isEqualTo("replicated");
            assertThat(client.services().list().getFirst().ports()).isEmpty();
        }
    }

    @Test
    void sayInPassingHowTheyStand() throws Exception {
        String head = "HTTP/1.1 200 OK\r\nSWARM: active/manager\r\nContent-Length: 2\r\n";
        String leaderless = "belt-leader:none\r\nBelt-Version: 9.9\r\nX-New: 1\r\n\r\nOK";
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.last(head + leaderless));
                ClusterClient client = node.client()) {
            assertThat(client.ping())
                    .isEqualTo(new ClusterClient.Standing("active/manager", true, "9.9"));
        }
        try (ScriptedNode old = ScriptedNode.start(folder, _ -> Answer.last(head + "\r\nOK"));
                ClusterClient client = old.client()) {
            assertThat(client.ping())
                    .isEqualTo(new ClusterClient.Standing("active/manager", false, ""));
        }
    }

    @Test
    void anOlderLeaderIsNotSentSettingsThatItWouldIgnore() throws Exception {
        try (ScriptedNode node =
                        ScriptedNode.start(
                                folder, _ -> Answer.of(200, "{\"Features\":[\"container.a\"]}"));
                ClusterClient client = node.client()) {
            client.services().requireSupport(ServiceSpec.ofImage("web", "hello"));
            assertThat(node.requests()).isEmpty();
            assertThatThrownBy(() ->
                            client.services()
                                    .requireFeatures("web", List.of("container.a", "container.b")))
                    .hasMessageContaining("uses container.b,");
        }
    }

    @Test
    void unknownValuesAreListedAsSentAndReadCautiously() throws Exception {
        String objects =
                """
                [{"Spec":{"Role":"witness","Availability":"cordon"},"DesiredState":"frozen",
                  "Status":{"State":"freezing"},"ManagerStatus":{"Reachability":"lagging"}}]
                """;
        try (ScriptedNode manager = ScriptedNode.start(folder, _ -> Answer.of(200, objects));
                ClusterClient client = manager.client()) {
            NodeSummary node = client.nodes().list().getFirst();
            assertThat(node.reported())
                    .isEqualTo(
                            new NodeSummary.Reported("witness", "cordon", "freezing", "lagging"));
            assertThat(node.state()).isEqualTo(NodeState.UNKNOWN);
            assertThat(node.availability()).isEqualTo(Availability.PAUSE);
            assertThat(node.reachable()).isFalse();

            TaskSummary task = client.tasks().list(Map.of()).getFirst();
            assertThat(task.stateText()).isEqualTo("freezing");
            assertThat(task.desiredText()).isEqualTo("frozen");
            assertThat(task.running()).isFalse();
            assertThat(task.state().terminal()).isFalse();
        }
    }

    @Test
    void aLabelChangeKeepsUnknownValuesOfNodeAndCluster() throws Exception {
        String spec = "\"Availability\":\"cordon\",\"Raft\":{\"Witnesses\":2}";
        try (ScriptedNode node =
                        ScriptedNode.start(
                                folder, _ -> Answer.of(200, "{\"Spec\":{" + spec + "}}"));
                ClusterClient client = node.client()) {
            client.nodes().change("n1", live -> live.withLabel("a", "b"));
            client.cluster().setLabel("a", "b");
            assertThat(node.requests())
                    .filteredOn(request -> request.startsWith("POST"))
                    .hasSize(2)
                    .allMatch(request ->
                            request.endsWith(
                                    spec + ",\"Labels\":{\"a\":\"b\"},\"BeltComplete\":true}"));
        }
    }

    /// The leader that receives the update may have another version than the one that was read.
    @ParameterizedTest
    @ValueSource(strings = {"", ",\"belt.yaml.complete\":\"true\""})
    void aRemovalIsTheSameWhicheverLeaderWasRead(String marker) throws Exception {
        String document = "{\"Spec\":{\"Labels\":{\"belt.upgrading\":\"x\"" + marker + "}}}";
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.of(200, document));
                ClusterClient client = node.client()) {
            client.nodes().change("n1", live -> live.withoutLabel("belt.upgrading"));
            assertThat(node.requests().getLast())
                    .endsWith(" {\"Labels\":{},\"BeltComplete\":true}");
        }
    }
}
