package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.link.UserAgent;
import belt.core.json.JsonObject;
import belt.daemon.testkit.TestCluster;
import belt.http.testkit.TlsCaller;
import belt.pki.Credentials;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.pki.tls.TlsContexts;
import belt.spec.json.EchoMarkers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Generated updates with generated headers: only the body can remove belt's settings. `-Dbelt.seeds` runs more of them.
class UpdateIntentTest {
    private static final List<String> AGENTS =
            List.of(
                    "",
                    "belt/2",
                    "Docker-Client/28.2.2 (linux)",
                    "docker-sdk-python/7.1",
                    "curl/8");
    private static final List<Map<String, String>> SETTINGS =
            List.of(
                    Map.of("belt.route.1.host", "shop.test", "belt.route.1.https", "false"),
                    Map.of("belt.route.api.host", "api.test", "belt.route.api.https", "false"),
                    Map.of("belt.claims", "data", "belt.claims.default", "data"),
                    Map.of("belt.autoscale.max", "4", "belt.autoscale.cpus", "0.5"),
                    Map.of("belt.backup-of", "data", "belt.backup.repository", "/backups"));
    private static final String[] CONTAINER = {"TaskTemplate", "ContainerSpec"};

    @AutoClose private final TestCluster cluster = TestCluster.start(1, 0);
    @AutoClose private final TlsCaller admin;
    private final Random random = new Random(1);

    UpdateIntentTest() throws Exception {
        KeyPair keys = OperatorCa.newKeyPair();
        String certificate =
                cluster.operatorCa()
                        .client(
                                keys.getPublic(),
                                new Operator("ada", OperatorRole.ADMIN),
                                Duration.ofDays(1))
                        .pem();
        admin =
                TlsCaller.connect(
                        TlsContexts.client(
                                Credentials.of(certificate, Pem.of(keys.getPrivate())),
                                List.of(cluster.operatorCa().root())),
                        cluster.node("node1").apiAddress());
    }

    @Test
    void aServiceLosesOnlyWhatItsClientSawAndRemoved() throws IOException {
        create("/networks", "{'Name':'net','Driver':'overlay'}");
        create(
                "/services",
                "{'Name':'web','Mode':{'Replicated':{'Replicas':0}},'TaskTemplate':{'ContainerSpec':{'Image':'x'},'Networks':[{'Target':'net'}]}}");
        for (int seed = 0; seed < Integer.getInteger("belt.seeds", 30); seed++) {
            random.setSeed(seed);
            var all = new HashMap<String, String>();
            var omitted = new HashMap<String, String>();
            for (Map<String, String> setting : SETTINGS) {
                int fate = random.nextInt(3);
                all.putAll(fate > 0 ? setting : Map.of());
                omitted.putAll(fate > 1 ? setting : Map.of());
            }
            update(
                    "/services/web",
                    spec ->
                            spec.put(all, "Labels")
                                    .put("true", "Labels", EchoMarkers.LABEL)
                                    .put(Map.of("Image", "x", "Domainname", "lan"), CONTAINER));
            var sent = new HashMap<>(all);
            sent.keySet().removeAll(omitted.keySet());
            boolean editsLabels = random.nextBoolean();
            boolean editsContainer = random.nextBoolean();

            String response =
                    update(
                            "/services/web",
                            spec -> {
                                if (editsLabels) {
                                    omitted.keySet().forEach(label -> spec.remove("Labels", label));
                                } else {
                                    spec.put(sent, "Labels");
                                }
                                if (editsContainer) {
                                    spec.remove("TaskTemplate", "ContainerSpec", "Domainname");
                                } else {
                                    spec.put(Map.of("Image", "y"), CONTAINER);
                                }
                                if (random.nextBoolean()) {
                                    spec.remove("TaskTemplate", "Runtime");
                                }
                            });

            assertThat(labels("/services/web"))
                    .as("seed %d", seed)
                    .isEqualTo(editsLabels ? sent : all);
            assertThat(get("/services/web").object("Spec").object(CONTAINER).text("Domainname"))
                    .as("seed %d", seed)
                    .isEqualTo(editsContainer ? "" : "lan");
            assertThat(omitted.keySet())
                    .as("seed %d: %s", seed, response)
                    .allMatch(label -> response.contains(label) != editsLabels);
        }
        assertThat(
                        admin.ask(
                                        "GET",
                                        "/services?filters=%7B%22label%22:%5B%22"
                                                + EchoMarkers.LABEL
                                                + "%22%5D%7D",
                                        "")
                                .body())
                .startsWith("[]");
    }

    @Test
    void aClientThatDoesNotKnowTheDialectCanTurnAProjectIntoAStack() throws IOException {
        create(
                "/services",
                "{'Name':'web','TaskTemplate':{'ContainerSpec':{'Image':'x','TaskOptions':['keep-unhealthy']}}}");
        update("/services/web", spec -> spec.put(Map.of("Image", "y"), CONTAINER));
        assertThat(get("/services/web").object("Spec").text("Dialect")).isEqualTo("compose");

        update(
                "/services/web",
                spec -> spec.remove("TaskTemplate", "ContainerSpec", "TaskOptions"));
        assertThat(get("/services/web").object("Spec").has("Dialect")).isFalse();
    }

    @Test
    void onlyItsDefiningLabelReplacesASetting() throws IOException {
        create(
                "/services",
                "{'Name':'job','Labels':{'belt.schedule':'0 3 29 2 *'},'Mode':{'ReplicatedJob':{}},'TaskTemplate':{'ContainerSpec':{'Image':'x'}}}");

        update(
                "/services/job",
                spec -> spec.put(Map.of("belt.schedule.overlap", "wait"), "Labels"));
        assertThat(labels("/services/job"))
                .containsOnlyKeys("belt.schedule", "belt.schedule.overlap");

        update("/services/job", spec -> spec.put(Map.of("belt.schedule", "0 4 29 2 *"), "Labels"));
        assertThat(labels("/services/job")).containsOnlyKeys("belt.schedule");
    }

    @Test
    void nodesConfigsAndTheClusterFollowTheSameRule() throws IOException {
        create("/configs", "{'Name':'c','Data':'eA=='}");
        for (String path : List.of("/nodes/node1", "/configs/c", "/swarm")) {
            for (int i = 0; i < 6; i++) {
                update(
                        path,
                        spec -> spec.put(Map.of("belt.builder", "true", "old", "1"), "Labels"));
                update(path, spec -> spec.put(Map.of("team", "a"), "Labels"));
                assertThat(labels(path)).as(path).containsOnlyKeys("team", "belt.builder");

                update(path, spec -> spec.remove("Labels", "belt.builder"));
                assertThat(get(path).textMap("Spec", "Labels")).as(path).containsOnlyKeys("team");
            }
        }
    }

    @Test
    void theMemberThatMarksACompleteUpdateAlsoRemovesSettings() throws IOException {
        createInStack("db", "");
        update("/services/db", spec -> spec.put("data", "Labels", "belt.claims"));
        update("/services/db", spec -> spec.remove("Labels").put(true, EchoMarkers.MEMBER));
        assertThat(labels("/services/db")).doesNotContainKey("belt.claims");
    }

    @Test
    void refusesAnOutdatedBelt() throws IOException {
        createInStack("db", "");
        for (String agent : List.of("belt", "belt/0.3.0")) {
            var refusal = admin.ask("DELETE", "/services/db", header(agent), "");
            assertThat(refusal.status()).as(agent).isEqualTo(400);
            assertThat(refusal.body()).contains("install belt 0.4.0 or later");
        }
        for (String agent : List.of("belt/2", "belt/0.4.0", "belt/0.10.0", UserAgent.TEXT)) {
            assertThat(admin.ask("GET", "/services/db", header(agent), "").status())
                    .as(agent)
                    .isEqualTo(200);
        }
    }

    @Test
    void noClientPrunesABackupJob() throws IOException {
        String list =
                "/services?filters=%7B%22label%22:%5B%22com.docker.stack.namespace=shop%22%5D%7D";
        createInStack("job", ",'belt.backup-of':'data','belt.backup.repository':'/backups'");
        for (String agent : AGENTS) {
            createInStack("db", "");
            String listed = admin.ask("GET", list, header(agent), "").body();
            for (JsonObject each : JsonObject.parseList(listed.getBytes(StandardCharsets.UTF_8))) {
                admin.ask("DELETE", "/services/" + each.text("ID"), header(agent), "");
            }
            assertThat(admin.ask("GET", "/services/db", "").status()).as(agent).isEqualTo(404);
            assertThat(admin.ask("GET", "/services/job", "").status()).as(agent).isEqualTo(200);
        }

        // Only `docker stack rm` goes on to remove the networks.
        for (String agent : List.of("belt/2", "")) {
            assertThat(admin.ask("GET", "/services/job", "").status()).isEqualTo(200);
            create(
                    "/networks",
                    "{'Name':'net','Driver':'overlay','Labels':{'com.docker.stack.namespace':'shop'}}");
            admin.ask("DELETE", "/networks/" + get("/networks/net").text("Id"), header(agent), "");
        }
        assertThat(admin.ask("GET", "/services/job", "").status()).isEqualTo(404);
    }

    private static String header(String agent) {
        return agent.isEmpty() ? "" : "User-Agent: " + agent + "\r\n";
    }

    private void createInStack(String name, String moreLabels) throws IOException {
        create(
                "/services",
                "{'Name':'%s','Labels':{'com.docker.stack.namespace':'shop'%s},'Mode':{'Replicated':{'Replicas':0}},'TaskTemplate':{'ContainerSpec':{'Image':'x'}}}"
                        .formatted(name, moreLabels));
    }

    private void create(String path, String body) throws IOException {
        TlsCaller.Answer answer =
                admin.ask(
                        "POST",
                        path + "/create",
                        "Content-Type: application/json\r\n",
                        body.replace('\'', '"'));
        assertThat(answer.status()).as(answer.body()).isEqualTo(201);
    }

    private String update(String path, Consumer<JsonObject> change) throws IOException {
        return update(path, AGENTS.get(random.nextInt(AGENTS.size())), change);
    }

    /// Repeats the request if a control loop has changed the object since it was read.
    private String update(String path, String agent, Consumer<JsonObject> change)
            throws IOException {
        while (true) {
            JsonObject seen = get(path);
            JsonObject spec = seen.object("Spec");
            change.accept(spec);
            TlsCaller.Answer answer =
                    admin.ask(
                            "POST",
                            path
                                    + "/update?version="
                                    + seen.number("Version", "Index")
                                    + (random.nextBoolean() ? "&registryAuthFrom=spec" : ""),
                            "Content-Type: application/json\r\n"
                                    + header(agent)
                                    + (random.nextBoolean() ? "X-Registry-Auth: e30=\r\n" : ""),
                            spec.toString());
            if (!answer.body().contains("out of sequence")) {
                assertThat(answer.status()).as(answer.body()).isEqualTo(200);
                return answer.body();
            }
        }
    }

    private Map<String, String> labels(String path) throws IOException {
        return EchoMarkers.unmark(get(path).textMap("Spec", "Labels"));
    }

    private JsonObject get(String path) throws IOException {
        return JsonObject.parse(admin.ask("GET", path, "").body().getBytes(StandardCharsets.UTF_8));
    }
}
