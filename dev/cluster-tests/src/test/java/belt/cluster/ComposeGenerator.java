package belt.cluster;

import java.util.List;
import java.util.SplittableRandom;

/// Generates projects of three services that combine keys and mounts at random. In the templates, `@` is the service's name.
final class ComposeGenerator {
    private static final List<List<String>> KEYS =
            List.of(
                    List.of("user: app", "user: '1234:33'"),
                    List.of("restart: always", "restart: on-failure", "restart: 'no'"),
                    List.of("container_name: @-alias", "hostname: @-alias"),
                    List.of(
                            "networks: [back]",
                            "networks: [default, back]",
                            "networks: {back: {aliases: [@-alias]}}"),
                    List.of("env_file: values.env", "env_file: [{path: values.env, format: raw}]"),
                    List.of(
                            "group_add: ['50']",
                            "cap_drop: [CHOWN]",
                            "security_opt: [no-new-privileges]"),
                    List.of(
                            "read_only: true",
                            "init: true",
                            "tmpfs: /run",
                            "shm_size: 8m",
                            "working_dir: /app/@"),
                    List.of(
                            "healthcheck: {test: 'nc @ 80 </dev/null', interval: 4s, retries: 20}"));
    private static final List<String> SHIPPED =
            List.of(
                    "./@/app.conf:/etc/app.conf:ro",
                    "./@/app.conf:/etc/app.conf",
                    "./@:/etc/app:ro,z",
                    "./@/:/etc/app");
    private static final List<String> DATA = List.of("shared", "./data", "./data/@", "./@-data");
    private static final List<String> SERVICES = List.of("alpha", "beta", "gamma");

    private final SplittableRandom random;
    private final int seed;

    ComposeGenerator(int seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    ComposeProject generate() {
        var text =
                new StringBuilder(
                        """
                        ports 80
                        edit echo VERSION=two >.env; echo two >alpha/app.conf
                        first beta.1 env VERSION = one
                        edited beta.1 env VERSION = two
                        again beta.1 env VERSION = two
                        allowed LOCAL_EDITS alpha.1 container: Compose kept, belt new
                        """);
        var files =
                new StringBuilder(
                        """
                        -- .env
                        VERSION=one
                        -- values.env
                        QUOTED="a b" # comment
                        LITERAL='$HOME'
                        """);
        var compose =
                new StringBuilder(
                        """
                        -- compose.yaml
                        networks: {back: {driver: bridge}}
                        volumes: {shared: {}}
                        services:
                        """);
        int port = 10_000 + Math.floorMod(seed, 5_000) * SERVICES.size();
        for (String name : SERVICES) {
            text.append("names %1$s %1$s-alias\npublished %2$d\n".formatted(name, port));
            for (String phase : List.of("first", "edited", "again")) {
                text.append("%1$s %2$s.1 reaches %2$s:80 = yes\n".formatted(phase, name));
            }
            files.append(
                    "-- %s/app.conf %s\none\n".formatted(name, pick(List.of("644", "600", "755"))));
            compose.append(("@:\n" + service(name, port++).indent(2)).indent(2).replace("@", name));
        }
        // Container names are unique per engine, and several projects run at once.
        String project = text.append(files).append(compose).toString();
        return new ComposeProject("seed" + seed, project.replace("-alias", "-alias" + seed));
    }

    private String service(String name, int port) {
        var text =
                new StringBuilder(
                        """
                        image: 127.0.0.1:5000/python
                        command: [sh, -c, "touch /data/@$$VERSION; exec serve 80 'echo @'"]
                        volumes: ["%s", "%s:/data"]
                        ports: [%s]
                        environment: [%s]
                        """
                                .formatted(
                                        pick(SHIPPED),
                                        pick(DATA),
                                        pick(
                                                List.of(
                                                        "",
                                                        "'" + port + ":80'",
                                                        "'127.0.0.1:" + port + ":80'")),
                                        name.equals("beta") ? "VERSION" : ""));
        for (List<String> choices : KEYS) {
            if (random.nextBoolean()) {
                text.append(pick(choices)).append('\n');
            }
        }
        return text.toString();
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
