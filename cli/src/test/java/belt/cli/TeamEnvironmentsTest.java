package belt.cli;

import static belt.cli.HostedCluster.words;
import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ServiceSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.spec.json.SpecCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A team takes one repository through staging and production, which share a cluster. Every value of an environment contains
/// `of-ENVIRONMENT`, and each command is followed by a search for it in the other, and for retired passwords in new containers.
@Tag("slow")
class TeamEnvironmentsTest {
    private static final Map<String, String> PROJECTS =
            Map.of("staging", "shop-staging", "production", "shop");

    private static final String CLUSTER =
            """
            cluster: demo
            provider: hosted
            machines: [{name: node1, role: manager, size: 512mb}]
            project: .
            """;
    private static final Map<String, String> REPOSITORY =
            Map.of(
                    "belt.yaml",
                    CLUSTER
                            + """
                            variables: {RELEASE: "${RELEASE:-1}"}
                            environments:
                              staging:
                                project_name: shop-staging
                                compose_files: [compose.yaml, debug.yaml]
                                env_file: staging.env
                                variables: {SITE: site-of-staging}
                              production:
                                project_name: shop
                                env_file: .env
                                variables: {SITE: site-of-production}
                            """,
                    "compose.yaml",
                    """
                    services:
                      web:
                        image: hello
                        environment: {SITE: "${SITE}", KEY: "${KEY}", MAIL: "${MAIL:-none}", RELEASE: "${RELEASE:-1}", DB: "${DB}"}
                        deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}
                    """,
                    "debug.yaml",
                    "services: {web: {environment: {DEBUG: flag-of-staging}}}",
                    "staging.env",
                    "KEY=key-of-staging\nPASSWORD=first-of-staging\nDB=db://app:${PASSWORD}@db\n",
                    ".env",
                    "KEY=key-of-production\nMAIL=mail-of-production\nPASSWORD=first-of-production\nDB=db://app:${PASSWORD}@db\n");
    private static final Map<String, String> VARIABLE_FILES =
            Map.of("staging", "staging.env", "production", ".env");

    @TempDir private Path clones;
    private HostedCluster cluster;
    private BeltRun owner;
    private BeltRun ada;
    private BeltRun ci;

    /// The number of containers that had been created when the passwords were retired.
    private int retiredAfter = Integer.MAX_VALUE;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        cluster = HostedCluster.startAlone();
        checkOut(cluster.folder());
        owner = cluster.operator();
        ada = inClone("ada");
        ci = inClone("ci");
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void environmentsStayApartAndNoRetiredSecretReturns() throws IOException {
        deployBoth();
        releaseFromThePipeline();
        rollBack();
        letColleaguesJoin();
        keepStagingFromAStaleCheckout();
        storeSecrets();
        rotate();
        deployFromAStaleCheckout();
        rollBackAfterTheRotation();
        removeStaging();
    }

    private void deployBoth() {
        belt(owner, 2, "up");
        in("production", owner, "up");
        owner.env.put("KEY", "key-of-production");
        in("staging", owner, "up");
        owner.env.remove("KEY");

        assertThat(content("staging"))
                .contains("site-of-staging", "key-of-staging", "flag-of-staging");
        assertThat(content("production")).contains("site-of-production", "mail-of-production");
        for (String environment : PROJECTS.keySet()) {
            in(environment, owner, "up --plan --exit-code");
        }
    }

    private void releaseFromThePipeline() {

        ci.env.put("BELT_CREDENTIAL", credential("ci", "deploy"));
        ci.env.put("RELEASE", "2");
        belt(ci, 2, "compose up -d");
        in("staging", ci, "compose up -d");
        assertThat(content("production")).contains("RELEASE=1");
        in("production", ci, "compose up -d");
        assertThat(content("production")).contains("RELEASE=2");
    }

    private void rollBack() {
        in("staging", owner, "compose rollback -d");
        assertThat(content("staging")).contains("RELEASE=1");
        assertThat(content("production")).contains("RELEASE=2");
    }

    private void letColleaguesJoin() throws IOException {
        BeltRun bob = inClone("bob");
        belt(bob, 5, "-e staging compose ps");
        assertThat(bob.err).contains("belt use --import FILE");
        bob.in =
                new ByteArrayInputStream(
                        credential("bob", "deploy").getBytes(StandardCharsets.UTF_8));
        belt(bob, 0, "use --import -");
        bob.env.put("RELEASE", "3");
        in("staging", bob, "compose up -d");
        assertThat(content("staging")).contains("RELEASE=3");
        in("production", owner, "operator revoke bob");
        belt(bob, 4, "service ls");

        String secret = credential("ada", "admin");
        belt(ada, 2, "use --import " + secret);
        assertThat(ada.err).doesNotContain(secret);
        Path file = Files.writeString(clones.resolve("ada.credential"), "\ufeff" + secret + "\r\n");
        belt(owner, 6, "use --import " + file);
        for (int i = 0; i < 2; i++) {
            belt(ada, 0, "use --import " + file);
        }
        Path directory = clones.resolve("ada/.belt/demo");
        assertThat(directory.resolve("pki/ca-key.pem")).doesNotExist();
        assertThat(Files.readString(directory.resolve("id_ed25519")))
                .isNotEqualTo(Files.readString(cluster.folder().resolve(".belt/demo/id_ed25519")));
        in("staging", ada, "up");
        assertThat(content("staging")).contains("RELEASE=1");
        in("production", ada, "operator create eve --role read");
    }

    /// It predates the environments.
    private void keepStagingFromAStaleCheckout() throws IOException {
        Path file = cluster.folder().resolve("belt.yaml");
        String current = Files.readString(file);
        Files.writeString(
                file, CLUSTER + "project_name: shop\nvariables: {SITE: site-of-production}\n");
        for (String line :
                List.of(
                        "up",
                        "compose up -d",
                        "compose down",
                        "stack rm shop",
                        "stack rollback shop",
                        "secret import .env")) {
            belt(owner, 10, line);
            assertThat(owner.err)
                    .contains("shop belongs to environment production, but none is selected");
        }
        belt(owner, 0, "service update --label-rm belt.yaml.environment shop_web");
        belt(owner, 0, "up");
        Files.writeString(file, current);
        assertThat(content("staging")).contains("key-of-staging");
    }

    /// The commit that deletes the variable files does not reach Ada.
    private void storeSecrets() throws IOException {
        belt(owner, 2, "secret import .env");
        belt(owner, 2, "secret ls --stored");
        assertThat(owner.err).contains("no environment is selected");
        belt(owner, 10, "-e staging secret import .env");
        assertThat(owner.err).contains("cli.other-environment");
        VARIABLE_FILES.forEach((environment, file) -> {
            in(environment, owner, "secret import " + file);
            assertThat(owner.err).contains("DB is not stored");
        });
        for (Path checkout : List.of(cluster.folder(), clones.resolve("ci"))) {
            for (String file : VARIABLE_FILES.values()) {
                Files.delete(checkout.resolve(file));
            }
            Files.writeString(
                    checkout.resolve("belt.yaml"),
                    Files.readString(checkout.resolve("belt.yaml"))
                            .replaceAll(" *env_file: .*\n", "")
                            .replace(
                                    "{RELEASE: ",
                                    "{DB: 'db://app:${PASSWORD}@db', KEY: '${KEY}', RELEASE: "));
        }
        ci.env.put("RELEASE", "4");
        // Only production has stored it, so no file has its name any more.
        ci.env.put("MAIL", "mail-of-production");
        for (String environment : PROJECTS.keySet()) {
            in(environment, owner, "up");
            for (String line : List.of("compose config", "compose up -d --wait", "compose ps")) {
                in(environment, ci, line);
                assertThat(ci.out + ci.err).doesNotContain("key-of-", "first-of-");
            }
            assertThat(running(environment))
                    .contains(
                            "KEY=key-of-" + environment,
                            "DB=db://app:first-of-" + environment + "@db");
            assertThat(content(environment)).doesNotContain("key-of-", "first-of-");
        }
        assertThat(running("staging")).contains("MAIL=none");
    }

    private void rotate() {
        belt(
                owner,
                10,
                "-e staging secret set -p shop PASSWORD --from-command 'echo second-of-staging'");
        in("staging", ada, "secret set PASSWORD --from-command 'echo second-of-staging'");
        assertThat(running("production")).contains("DB=db://app:first-of-production@db");
        in("production", owner, "secret set PASSWORD --from-command 'echo second-of-production'");
        retiredAfter = cluster.hosts().nodes().tasks().all().size();
        PROJECTS.keySet().forEach(environment -> requireRotated(environment, 4));
    }

    private void deployFromAStaleCheckout() {
        ada.env.put("RELEASE", "5");
        VARIABLE_FILES.forEach((environment, file) -> {
            in(environment, ada, "up");
            requireRotated(environment, 5);
            belt(ada, 10, "-e " + environment + " secret import " + file);
            assertThat(ada.err).contains("PASSWORD would return to a value that was replaced");
        });
    }

    private void rollBackAfterTheRotation() {
        in("production", ci, "compose rollback");
        requireRotated("production", 4);
        requireRotated("staging", 5);
        in("production", ci, "compose rollback");
        requireRotated("production", 1);
        // The release before that has the first password in its spec.
        belt(ci, 10, "-e production compose rollback");
        assertThat(ci.err).contains("variable DB of shop_web would return");
    }

    private void requireRotated(String environment, int release) {
        assertThat(running(environment))
                .contains("DB=db://app:second-of-" + environment + "@db", "RELEASE=" + release);
    }

    private void removeStaging() {
        in("production", owner, "service update --label-add a=b shop_web");
        for (String line :
                List.of(
                        "down",
                        "rm @all",
                        "compose -p shop down",
                        "secret ls --stored -p shop",
                        "stack rm shop",
                        "service rm shop_web",
                        "exec shop_web true",
                        "op cancel service/shop_web",
                        "rebalance shop_web",
                        "undo")) {
            belt(owner, 10, "-e staging --accept-risk data-loss " + line);
            assertThat(owner.err).contains("cli.other-environment");
        }
        belt(owner, 10, "-c demo down");
        assertThat(owner.err).contains("staging, production");
        in("staging", owner, "compose down");
        assertThat(content("staging")).isEmpty();
        assertThat(running("production")).contains("KEY=key-of-production");
    }

    private static void checkOut(Path directory) throws IOException {
        for (var file : REPOSITORY.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }

    /// Someone else, with a new clone and no access yet.
    private BeltRun inClone(String name) throws IOException {
        Path clone = Files.createDirectory(clones.resolve(name));
        checkOut(clone);
        var run = new BeltRun(clone);
        run.env.put("HOME", Files.createDirectory(clones.resolve(name + "-home")).toString());
        cluster.operator().env.forEach(run.env::putIfAbsent);
        return run;
    }

    private String credential(String operator, String role) {
        in(
                "production",
                owner,
                "operator create %s --role %s --print-credential".formatted(operator, role));
        return owner.out.strip();
    }

    private void in(String environment, BeltRun who, String line) {
        belt(who, 0, "-e " + environment + " " + line);
        others(environment)
                .forEach(other -> assertThat(who.out + who.err).as(line).doesNotContain(other));
    }

    private void belt(BeltRun who, int exit, String line) {
        who.belt(exit, words(line));
        for (String environment : PROJECTS.keySet()) {
            others(environment)
                    .forEach(other ->
                            assertThat(content(environment) + received(environment, 0))
                                    .as("after %s", line)
                                    .doesNotContain(other));
            assertThat(received(environment, retiredAfter))
                    .as("after %s", line)
                    .doesNotContain("first-of-");
        }
    }

    private static List<String> others(String environment) {
        return PROJECTS.keySet().stream()
                .filter(each -> !each.equals(environment))
                .map(each -> "of-" + each)
                .toList();
    }

    /// The variables of all containers that an environment has had.
    ///
    /// @param skipped the number of the cluster's first containers to leave out
    private String received(String environment, int skipped) {
        return cluster.hosts().nodes().tasks().all().stream()
                .skip(skipped)
                .filter(FakeTask.ofService(PROJECTS.get(environment) + "_web"))
                .map(task -> task.container().env().toString())
                .collect(Collectors.joining("\n"));
    }

    private List<String> running(String environment) {
        return Await.until(
                        "one container in " + environment,
                        () ->
                                cluster.hosts().nodes().tasks().running().stream()
                                        .filter(
                                                FakeTask.ofService(
                                                        PROJECTS.get(environment) + "_web"))
                                        .toList(),
                        tasks -> tasks.size() == 1)
                .getFirst()
                .container()
                .env();
    }

    /// The specs of an environment.
    private String content(String environment) {
        return cluster.api().services().list().stream()
                .filter(service -> service.name().startsWith(PROJECTS.get(environment) + "_"))
                .map(ServiceSummary::spec)
                .map(spec -> SpecCodec.SERVICE.toJson(spec).toString())
                .collect(Collectors.joining("\n"));
    }
}
