package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.client.ClusterClient;
import belt.core.Sha256;
import belt.core.json.Json;
import belt.core.tar.TarOutput;
import belt.daemon.testkit.FakeMachine;
import belt.operations.diagnosis.doctor.DataFindings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Releases whose images contain secrets, as `COPY . .` used to make them.
class ImageSecretsTest {
    private static final String FILE =
            """
            name: blog
            services:
              web:
                image: belt.internal/blog:$TAG
                environment: {DATABASE: "postgres://blog:$DB_PASSWORD@db"}
                secrets: [mail]
                deploy: {update_config: {monitor: 1ms}}
            secrets:
              mail: {file: mail.txt}
            """;

    @TempDir private Path folder;

    @Test
    void aRollbackAsksAndTheDoctorReportsUntilTheSecretsAreReplaced() throws Exception {
        Files.writeString(folder.resolve("compose.yaml"), FILE);
        String variables = "DB_PASSWORD='tin-whistle'\nSITE_KEY=public-anyway\n";
        Files.writeString(folder.resolve(".env"), variables);
        Files.writeString(folder.resolve("mail.txt"), "brass-horn\n");
        try (ServedWorld world =
                ServedWorld.in(
                        folder, 1, ServedCluster.settings().machines(FakeMachine::keepingImages))) {
            BeltRun run = world.run();
            ClusterClient api = world.served().nodes().api();
            deploy(run, "a", Map.of("app/mail.txt", "brass-horn\n", "app/.env", variables));
            deploy(run, "b", Map.of("app/same-size.txt", "other text\n"));

            for (String line :
                    List.of(
                            "compose rollback -y -d",
                            "service rollback -y -d blog_web",
                            "undo -y")) {
                assertThat(run.run(line.split(" "))).as(line).isNotZero();
                assertThat(run.err)
                        .contains("in app/mail.txt", "variable DB_PASSWORD in app/.env", "expose")
                        .doesNotContain("SITE_KEY", "brass-horn", "tin-whistle");
            }
            assertThat(api.services().require("blog_web").image()).contains(tag("b"));
            assertThat(evidence(api)).hasSize(2);

            run.belt(0, "compose rollback -y -d --accept-risk expose".split(" "));
            assertThat(api.services().require("blog_web").image()).contains(tag("a"));

            Files.writeString(folder.resolve("mail.txt"), "steel-drum\n");
            deploy(run, "c", Map.of("app/index.html", "one"));
            assertThat(evidence(api))
                    .containsExactly(
                            "an earlier image of blog_web contains variable DB_PASSWORD in app/.env");
            Files.writeString(folder.resolve(".env"), "DB_PASSWORD=pan-flute");
            deploy(run, "d", Map.of("app/index.html", "two"));
            assertThat(evidence(api)).isEmpty();
            run.env.put("BELT_ACCEPT_RISK", "config-change"); // the password goes back and forth
            run.belt(0, "compose rollback -y -d".split(" "));

            // A file that every release has is there on purpose.
            deploy(run, "e", Map.of("app/mail.txt", "steel-drum\n"));
            deploy(run, "f", Map.of("app/mail.txt", "steel-drum\n", "app/index.html", "three"));
            run.belt(0, "compose rollback -y -d".split(" "));
        }
    }

    @Test
    void aServiceNeedsConsentToLoseTheVariablesInItsImage() throws Exception {
        String variables = "DB_PASSWORD=tin-whistle\nexport THEME=dark\n";
        Path context = Files.createDirectory(folder.resolve("app"));
        Files.writeString(context.resolve("Dockerfile"), "FROM scratch\nCOPY . /app\n");
        Files.createSymbolicLink(
                folder.resolve(".env"), Files.writeString(context.resolve(".env"), variables));
        Files.writeString(folder.resolve("mail.txt"), "brass-horn\n");
        Path file = Files.writeString(folder.resolve("compose.yaml"), FILE);
        String built = FILE.replace("image: belt.internal/blog:$TAG", "build: app");
        try (ServedWorld world =
                ServedWorld.in(
                        folder, 1, ServedCluster.settings().machines(FakeMachine::keepingImages))) {
            BeltRun run = world.run();
            ClusterClient api = world.served().nodes().api();
            deploy(run, "b", Map.of("app/index.html", "one"));
            String without = api.services().require("blog_web").image().split("@", -1)[1];
            deploy(run, "a", Map.of("app/.env", variables));

            Files.writeString(file, built.replace("build: app", "build: app\n    env_file: .env"));
            StoredBuilds.name(api.images(), without, "blog", folder, run.env);
            run.belt(0, "compose up -d --dry-run".split(" "));
            assertThat(run.err).doesNotContain("config-change");

            Files.writeString(file, built);
            run.belt(10, "compose up -d -y".split(" "));
            assertThat(run.err).contains("config-change", "its variables THEME;");
            run.belt(0, "compose up -d -y --accept-risk config-change".split(" "));

            Files.writeString(context.resolve("index.html"), "two");
            StoredBuilds.name(api.images(), without, "blog", folder, run.env);
            run.belt(0, "compose up -d -y".split(" "));
        }
    }

    private static List<String> evidence(ClusterClient api) {
        return DataFindings.read(api).findings().stream()
                .flatMap(finding -> finding.evidence().stream())
                .toList();
    }

    /// A tag like that of a build.
    private static String tag(String digit) {
        return digit.repeat(16);
    }

    private void deploy(BeltRun run, String digit, Map<String, String> files) throws IOException {
        var layer = new ByteArrayOutputStream();
        var content = new TarOutput(layer);
        for (Map.Entry<String, String> file : files.entrySet()) {
            content.file(file.getKey(), bytes(file.getValue()));
        }
        content.finish();
        Map<String, Object> config =
                Map.of(
                        "architecture",
                        "amd64",
                        "history",
                        List.of(
                                Map.of("created_by", "WORKDIR /app", "empty_layer", true),
                                Map.of("created_by", "/bin/sh -c #(nop) COPY dir:5f in /app ")),
                        "rootfs",
                        Map.of(
                                "diff_ids",
                                List.of("sha256:" + Sha256.ofBytes(layer.toByteArray()))));
        try (OutputStream out = Files.newOutputStream(folder.resolve("image.tar"))) {
            var tar = new TarOutput(out);
            tar.file("0/layer.tar", layer.toByteArray());
            tar.file("config.json", bytes(Json.compact(config)));
            tar.file("manifest.json", bytes("[{\"Config\":\"config.json\"}]"));
            tar.finish();
        }
        run.belt(0, "image", "push", "--archive", "image.tar", "blog:" + tag(digit));
        run.env.put("TAG", tag(digit));
        run.belt(0, "compose up -d -y".split(" "));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
