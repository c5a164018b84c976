package belt.cli;

import static belt.cli.HostedCluster.words;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.CommandLines.Kind;
import belt.cli.CommandLines.Row;
import belt.cli.command.Spec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How commands select an environment. No cluster exists; {@link TeamEnvironmentsTest} deploys.
class EnvironmentsTest {
    private static final String FILE =
            """
            cluster: shop-${BELT_ENVIRONMENT}
            provider: fake
            machines: [{name: "node[1:${NODES:-1}]", role: manager}]
            project: .
            environments:
              staging: {env_file: staging.env, variables: {TAG: "${TAG:-latest}"}}
              production: {env_file: .env, variables: {NODES: 3}}
            """;
    private static final String SHARED =
            FILE.replace("shop-${BELT_ENVIRONMENT}", "shop\nproject_name: shop-${BELT_ENVIRONMENT}")
                    .replace(", variables: {NODES: 3}", "");

    @TempDir private Path folder;
    private BeltRun run;

    @BeforeEach
    void writeProject() throws IOException {
        run = new BeltRun(folder);
        write("belt.yaml", FILE);
        write(
                "compose.yaml",
                """
                name: shop
                include: [jobs.yaml]
                services:
                  web: {image: "hello:${TAG:-1}", x-belt: {routes: ["${DOMAIN}"]}}
                """);
        write("jobs.yaml", "services: {job: {image: hello, environment: {KEY: '${KEY:-none}'}}}");
        write(".env", "DOMAIN=production.test\nKEY=production\n");
        write("staging.env", "DOMAIN=staging.test\n");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private void belt(int exit, String line) {
        run.belt(exit, words(line));
    }

    @Test
    void aPlanNamesTheEnvironmentItsVariablesAndItsHostnames() {
        run.env.put("TAG", "7");
        run.env.put("DOMAIN", "production.test");
        belt(0, "-e staging up --plan");

        assertThat(run.out)
                .startsWith(
                        """
                        environment: staging
                        variables: belt.yaml, staging.env, the shell (TAG)
                        hostnames: staging.test
                        """)
                .contains("shop-staging", "hello:7")
                .doesNotContain("production", "node3");
        assertThat(run.err).contains("overrides the shell's DOMAIN");
        belt(0, "-c shop-production up --plan");
        assertThat(run.out).contains("environment: production", "node3");
    }

    @Test
    void composeAndStackGetOnlyTheSelectedValues() throws IOException {
        run.env.put("COMPOSE_ENV_FILES", ".env");
        for (String line :
                List.of(
                        "-e staging compose config",
                        "compose -e staging config",
                        "stack config -e staging")) {
            belt(0, line);
            assertThat(run.out).contains("staging.test").doesNotContain("production");
        }
        belt(2, "-e staging compose --env-file .env config");
        write("jobs.yaml", "services: {job: {image: hello, env_file: .env}}");
        belt(0, "-e production compose config");
        belt(2, "-e staging compose config");
        assertThat(run.err).contains(".env has the variables of environment production");
    }

    @Test
    void upRefusesEnvironmentsThatOtherCommandsCannotFind() throws IOException {
        Files.createDirectory(folder.resolve("deploy"));
        for (String name : List.of("cluster.yaml", "deploy/belt.yaml")) {
            write(name, FILE.replace("env_file: staging.env, ", ""));
            belt(2, "-e staging up --plan " + name);
            assertThat(run.err).contains("would not find it");
            belt(0, "-e staging up --render " + name);
        }
    }

    @Test
    void anotherEnvironmentsFileCannotBeNamed() throws IOException {
        Files.createSymbolicLink(folder.resolve("link.env"), Path.of(".env"));
        for (String rest :
                List.of(
                        "env_file: link.env}}",
                        "volumes: ['./.env:/app/.env']}}",
                        "volumes: ['./link.env:/app/.env:ro']}}",
                        "configs: [a]}}\nconfigs: {a: {file: .env}}",
                        "secrets: [a]}}\nsecrets: {a: {file: link.env}}")) {
            write("jobs.yaml", "services: {job: {image: hello, " + rest);
            belt(2, "-e staging up --plan");
            assertThat(run.err).contains("has the variables of environment production");
        }
        belt(0, "-e production up --plan");
    }

    @Test
    void buildsAndMountedDirectoriesLeaveOutAnotherEnvironmentsFile() throws IOException {
        Files.createDirectory(folder.resolve("secrets"));
        write("secrets/production.env", "KEY=production");
        write("secrets/other", "a");
        write(
                "belt.yaml",
                FILE.replace("env_file: .env", "env_file: [.env, secrets/production.env]"));
        for (String mode : List.of("ro", "rw")) {
            write(
                    "jobs.yaml",
                    "services: {job: {image: hello, volumes: ['./secrets:/s:" + mode + "']}}");
            belt(0, "-e staging up --plan");
            assertThat(run.err)
                    .contains(
                            "not shipped as another environment's variable file: ./secrets/production.env");
        }

        write("jobs.yaml", "services: {job: {build: .}}");
        write("Dockerfile", "FROM hello\nCOPY . /app");
        write(".dockerignore", "home\n!.env");
        belt(0, "-e staging up --plan");
        String plan = run.out;
        write(".env", "KEY=changed");
        belt(0, "-e staging up --plan");
        assertThat(run.out).isEqualTo(plan);
        write("secrets/other", "changed");
        belt(0, "-e staging up --plan");
        assertThat(run.out).isNotEqualTo(plan);
    }

    @Test
    void theShellSuppliesOnlyWhatTheFileAsksFor() throws IOException {
        write(".env", "DOMAIN=production.test");
        run.env.putAll(Map.of("KEY", "production", "NODES", "3"));
        belt(0, "-e staging compose config");
        assertThat(run.out).doesNotContain("production");
        assertThat(run.err)
                .containsOnlyOnce(
                        "ignores the shell's KEY; to use it, add KEY: ${KEY} under variables");
        belt(0, "-e staging up --plan");
        assertThat(run.out).doesNotContain("node3");
        assertThat(run.err).contains("ignores the shell's NODES");

        write(
                "jobs.yaml",
                "services: {job: {image: hello, secrets: [a]}}\nsecrets: {a: {environment: KEY}}");
        belt(2, "-e staging up --plan");
        assertThat(run.err)
                .contains(
                        "ignores the shell's KEY",
                        "not set",
                        "belt secret set",
                        "belt use --import");
        write("belt.yaml", FILE.replace("{TAG: ", "{KEY: '${KEY}', TAG: "));
        belt(0, "-e staging up --plan");
        assertThat(run.out).contains("the shell (KEY)");

        write("jobs.yaml", "services: {job: {image: hello, environment: [URL]}}");
        write("belt.yaml", FILE + "variables: {URL: 'db://${KEY:-none}'}");
        belt(0, "-e staging compose config");
        assertThat(run.out).contains("db://none");
    }

    @Test
    void commonAndOwnFilesReferToEachOther() throws IOException {
        write("belt.yaml", SHARED + "env_file: common.env\n");
        write(
                "common.env",
                "NODES=1\nBASE=test\nURL=https://${DOMAIN}\nURL=${URL}/'a'\nHASH='$a$$'\n");
        write("staging.env", "DOMAIN=staging.${BASE}\nKEY=${URL} ${HASH}\n");
        run.env.put("DOMAIN", "production.test");
        belt(0, "-e staging compose config");
        assertThat(run.out).contains("https://staging.test/").doesNotContain("production");
        belt(0, "-e staging up --plan");

        write("common.env", "BASE=test\nNODES=${DOMAIN:+1}\n");
        belt(2, "-e staging up --plan");
        assertThat(run.err).contains("share cluster shop");
    }

    @Test
    void composesOwnVariablesFollowTheSameRules() throws IOException {
        write(
                "jobs.yaml",
                "services: {a: {image: hello, profiles: [a]}, b: {image: hello, profiles: [b]}}");
        write(
                "staging.env",
                "DOMAIN=a.test\nCOMPOSE_PROJECT_NAME=own\nCOMPOSE_PROFILES=a\nCOMPOSE_FILE=compose.yaml");
        run.env.putAll(
                Map.of(
                        "COMPOSE_PROJECT_NAME",
                        "other",
                        "COMPOSE_PROFILES",
                        "b",
                        "COMPOSE_FILE",
                        "jobs.yaml"));
        belt(0, "-e staging up --plan");
        assertThat(run.out).contains("own_web", "own_a").doesNotContain("own_b", "other");
        belt(0, "-e staging compose -p given --profile b config");
        assertThat(run.out).contains("name: given", "  b:").doesNotContain("  a:");

        write("staging.env", "DOMAIN=a.test");
        belt(0, "-e staging up --plan");
        assertThat(run.out).contains("shop_web").doesNotContain("other");

        write(
                "belt.yaml",
                FILE
                        + "variables:\n  COMPOSE_FILE:\n  COMPOSE_PROFILES:\n  COMPOSE_PROJECT_NAME:\n");
        belt(0, "-e staging up --plan");
        assertThat(run.out)
                .contains(
                        "the shell (COMPOSE_FILE, COMPOSE_PROFILES, COMPOSE_PROJECT_NAME)",
                        "other_b");
    }

    @Test
    void aMissingFileDoesNotChangeTheProjectsName() throws IOException {
        Files.delete(folder.resolve("staging.env"));
        belt(2, "-e staging compose down --volumes");
        assertThat(run.err).contains("staging.env does not exist");
        belt(5, "-e staging compose logs");
        assertThat(run.err).doesNotContain("staging.env");
    }

    @Test
    void aSeparateClusterFileHasItsOwnVariablesForComposeToo() throws IOException {
        write(
                "belt.yaml",
                "cluster: production\nmachines: [{name: a, role: manager}]\nproject: .\n");
        write(
                "staging.yaml",
                "cluster: staging\nmachines: [{name: a, role: manager}]\nproject: .\nenv_file: staging.env");
        belt(0, "-c staging compose config");
        assertThat(run.out).contains("staging.test").doesNotContain("production");
        belt(0, "-c production compose config");
        assertThat(run.out).contains("production.test");
        belt(2, "-e staging up --plan");
    }

    @Test
    void noCommandThatChangesSomethingGuesses() throws IOException {
        belt(0, "cluster new --driver fake shop-production");
        belt(0, "use shop-production");
        var guessing = new ArrayList<String>();
        for (Row row : CommandLines.ROWS) {
            Spec spec = run.tree.find(row.command()).orElseThrow().spec();
            // These change only the local directory, or run commands that are checked themselves.
            if (row.kind() != Kind.READS
                    && spec.target().usesCurrentCluster()
                    && !row.line().contains("--context")
                    && !List.of("ls", "active", "shell", "apply").contains(row.command())
                    && (run.run(row.words()) == 0
                            || !run.err.contains("no environment is selected"))) {
                guessing.add(row.line() + ": " + run.err);
            }
        }
        assertThat(guessing).isEmpty();
        belt(2, "up -y");
        belt(2, "down -y --accept-risk data-loss");
        belt(2, "-e stagin up");
        belt(2, "-e staging -c shop-production service rm web");

        write("belt.yaml", "environments: [");
        belt(0, "ls");
    }

    @Test
    void aSavedPlanKeepsItsEnvironment() {
        run.env.put("BELT_ENVIRONMENT", "staging");
        belt(0, "plan --save up.plan up");
        run.env.put("BELT_ENVIRONMENT", "production");
        belt(2, "apply up.plan --plan");
        run.env.remove("BELT_ENVIRONMENT");
        belt(0, "apply up.plan --plan");
        assertThat(run.out).contains("environment: staging");
    }

    @Test
    void environmentsOnOneClusterMustAgreeOnIt() throws IOException {
        write("belt.yaml", SHARED);
        belt(0, "-e staging up --plan");
        assertThat(run.out).contains("shop-staging_web");
        belt(2, "-c shop up --plan");

        for (String different :
                List.of(
                        SHARED.replace("TAG: ", "NODES: 1, TAG: "),
                        SHARED.replace("staging: {", "staging: {proxy: {access_log: true}, "),
                        SHARED.replace("node[", "${BELT_ENVIRONMENT}["),
                        SHARED.replace("node[", "${DOMAIN}["),
                        SHARED.replace("-${BELT_ENVIRONMENT}", ""))) {
            write("belt.yaml", different);
            for (String environment : List.of("staging", "production")) {
                belt(2, "-e " + environment + " up --plan");
                assertThat(run.err).contains("share cluster shop");
            }
        }
    }

    @Test
    void aPlainFileBesideATemplateIsRefused() throws IOException {
        write("belt.yaml.peb", FILE);
        belt(2, "-e staging up --render");
        assertThat(run.err).contains("has both belt.yaml and belt.yaml.peb", "remove or rename");
    }

    @Test
    void onlyUpNeedsATemplateToRender() throws IOException {
        Files.delete(folder.resolve("belt.yaml"));
        write(
                "belt.yaml.peb",
                FILE
                        + "variables: {VERSION: $VERSION}\nservices: {own: {image: hello:{{ VERSION }} } }\n");
        belt(0, "-e staging compose config");
        belt(2, "-e staging up --plan");
        run.env.put("VERSION", "2");
        belt(0, "-e production up --render");
        assertThat(run.out)
                .contains("cluster: shop-production", "node[1:3]", "hello:2")
                .doesNotContain("staging");
    }
}
