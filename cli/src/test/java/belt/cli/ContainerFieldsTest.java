package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import belt.core.codec.RecordCodec;
import belt.engine.NewContainer;
import belt.model.ContainerFeatures;
import belt.model.ContainerSpec;
import belt.model.ContainerSpecBuilder;
import belt.model.Device;
import belt.model.DeviceRequest;
import belt.model.FileReference;
import belt.model.Healthcheck;
import belt.model.Mount;
import belt.model.PrivatePort;
import belt.model.Privileges;
import belt.model.ProjectMount;
import belt.model.Protocol;
import belt.model.Resources;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import belt.spec.ServiceDefaults;
import belt.spec.ServiceField;
import belt.spec.SpecChanges;
import belt.spec.json.SpecCodec;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Follows each component of {@link ContainerSpec} from a compose file and a flag to the engine. A failure names every
/// class that lacks the component.
class ContainerFieldsTest {
    /// @param value not the default
    /// @param compose the key that sets this value; null if there is deliberately none
    /// @param flags the words of `service create` that set it; null if there are deliberately none
    private record Sample(
            String component, Object value, @Nullable String compose, @Nullable String flags) {}

    private static final FileReference FILE = new FileReference("", "key", "key", "0", "0", 0444);

    /// In the order of the components, which is the stored format.
    private static final List<Sample> SAMPLES =
            List.of(
                    new Sample("image", "hello", "", ""),
                    new Sample(
                            "labels", Map.of("a", "b"), "labels: {a: b}", "--container-label a=b"),
                    new Sample("command", List.of("sh"), "entrypoint: [sh]", "--entrypoint sh"),
                    new Sample("args", List.of("serve"), "command: [serve]", "hello serve"),
                    new Sample("hostname", "box", "hostname: box", "--hostname box"),
                    new Sample("env", List.of("A=1"), "environment: [A=1]", "--env A=1"),
                    new Sample("dir", "/srv", "working_dir: /srv", "--workdir /srv"),
                    new Sample("user", "app", "user: app", "--user app"),
                    new Sample("groups", List.of("audio"), "group_add: [audio]", "--group audio"),
                    new Sample("tty", true, "tty: true", "--tty"),
                    new Sample("openStdin", true, "stdin_open: true", null),
                    new Sample("readOnly", true, "read_only: true", "--read-only"),
                    new Sample(
                            "stopSignal", "SIGINT", "stop_signal: SIGINT", "--stop-signal SIGINT"),
                    new Sample(
                            "stopGracePeriod",
                            Duration.ofSeconds(3),
                            "stop_grace_period: 3s",
                            "--stop-grace-period 3s"),
                    new Sample("init", true, "init: true", "--init"),
                    new Sample(
                            "hosts",
                            List.of("192.0.2.7 db"),
                            "extra_hosts: ['db:192.0.2.7']",
                            "--add-host db:192.0.2.7"),
                    new Sample(
                            "mounts",
                            List.of(Mount.of("tmpfs", "", "/tmp", false)),
                            "volumes: [{type: tmpfs, target: /tmp}]",
                            "--mount type=tmpfs,target=/tmp"),
                    new Sample(
                            "secrets",
                            List.of(FILE),
                            "secrets: [{source: key, target: key}]",
                            "--secret key"),
                    new Sample(
                            "configs",
                            List.of(FILE),
                            "configs: [{source: key, target: key}]",
                            "--config key"),
                    new Sample(
                            "healthcheck",
                            new Healthcheck(
                                    List.of("NONE"),
                                    Duration.ZERO,
                                    Duration.ZERO,
                                    Duration.ZERO,
                                    Duration.ZERO,
                                    0),
                            "healthcheck: {disable: true}",
                            "--no-healthcheck"),
                    new Sample(
                            "dns",
                            new ContainerSpec.Dns(List.of("192.0.2.1"), List.of(), List.of()),
                            "dns: 192.0.2.1",
                            "--dns 192.0.2.1"),
                    new Sample(
                            "sysctls",
                            Map.of("net.core.somaxconn", "9"),
                            "sysctls: {net.core.somaxconn: 9}",
                            "--sysctl net.core.somaxconn=9"),
                    new Sample(
                            "capabilityAdd",
                            List.of("CAP_KILL"),
                            "cap_add: [KILL]",
                            "--cap-add KILL"),
                    new Sample(
                            "capabilityDrop",
                            List.of("CAP_CHOWN"),
                            "cap_drop: [CHOWN]",
                            "--cap-drop CHOWN"),
                    new Sample(
                            "ulimits",
                            List.of("nofile=9:9"),
                            "ulimits: {nofile: 9}",
                            "--ulimit nofile=9"),
                    // A plan rejects every value but the default, because Linux has no other.
                    new Sample("isolation", "process", null, null),
                    new Sample("oomScoreAdj", 5L, "oom_score_adj: 5", "--oom-score-adj 5"),
                    new Sample(
                            "privileges",
                            new Privileges(true, "", "", "", Privileges.NONE.selinux()),
                            "security_opt: ['no-new-privileges:true']",
                            null),
                    new Sample("domainname", "lan", "domainname: lan", "--domainname lan"),
                    new Sample("privileged", true, "privileged: true", "--privileged"),
                    new Sample("pidMode", "host", "pid: host", "--pid host"),
                    new Sample("ipcMode", "host", "ipc: host", "--ipc host"),
                    new Sample(
                            "devices",
                            List.of(new Device("/dev/a", "/dev/a", "r")),
                            "devices: ['/dev/a:r']",
                            "--device /dev/a:r"),
                    new Sample(
                            "deviceRequests",
                            List.of(DeviceRequest.gpus(DeviceRequest.ALL)),
                            "gpus: all",
                            "--gpus all"),
                    new Sample("ociRuntime", "nvidia", "runtime: nvidia", "--oci-runtime nvidia"),
                    new Sample(
                            "selinuxRelabel",
                            Map.of("/data", "Z"),
                            "volumes: ['/etc/ssl:/data:Z']",
                            null),
                    new Sample(
                            "projectMounts",
                            List.of(new ProjectMount("./html", "files", true)),
                            null,
                            null),
                    new Sample(
                            "privatePorts",
                            List.of(new PrivatePort("::1", 8080, 80, Protocol.UDP)),
                            "ports: ['[::1]:8080:80/udp']",
                            "-p [::1]:8080:80/udp"),
                    new Sample("taskOptions", List.of("resume"), null, null),
                    new Sample("imageVolumes", List.of("/data"), null, null),
                    new Sample("inheritedPorts", true, null, null),
                    new Sample("networkService", "vpn", null, null));

    /// belt implements these itself, or passes them to the engine as labels and mounts.
    private static final Set<String> CONVERTED_BY_AGENT =
            Set.of(
                    "labels",
                    "secrets",
                    "configs",
                    "projectMounts",
                    "privatePorts",
                    "taskOptions",
                    "imageVolumes",
                    "inheritedPorts",
                    "networkService");

    private static final List<RecordComponent> COMPONENTS =
            List.of(ContainerSpec.class.getRecordComponents());
    private static final ServiceSpec BLANK = ServiceSpec.ofImage("web", "");

    @TempDir private Path folder;

    @Test
    void everyComponentWorksEndToEnd() throws Exception {
        assertThat(COMPONENTS)
                .extracting(RecordComponent::getName)
                .as(
                        "add a new component at the end of ContainerSpec, and at the end of SAMPLES in this test")
                .isEqualTo(SAMPLES.stream().map(Sample::component).toList());
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
            Files.writeString(folder.resolve("key"), "content");
            world.run().belt(0, "secret", "create", "key", "key");
            world.run().belt(0, "config", "create", "key", "key");
            var checks = new ArrayList<Executable>();
            for (Sample sample : SAMPLES) {
                ContainerSpec spec = withOnly(sample);
                ServiceSpec service = BLANK.withTask(TaskSpec.of(spec));
                var places = new LinkedHashMap<String, Executable>();
                places.put("ContainerSpecBuilder", () -> builder(sample, spec));
                places.put(
                        "ContainerSpecJson",
                        () ->
                                assertThat(
                                                SpecCodec.SERVICE.parse(
                                                        SpecCodec.SERVICE.encode(service)))
                                        .isEqualTo(service));
                places.put(
                        "the store (see RecordCodec for its types and defaults)",
                        () -> store(spec));
                if (!ContainerFeatures.CURRENT.requiredBy(spec).isEmpty()) {
                    String member =
                            Character.toUpperCase(sample.component().charAt(0))
                                    + sample.component().substring(1);
                    places.put(
                            "ContainerSpecJson under the name "
                                    + member
                                    + ", which PreservedSettings expects",
                            () ->
                                    assertThat(SpecCodec.SERVICE.toJson(service))
                                            .contains('"' + member + '"'));
                    places.put(
                            "container-spec.md",
                            () ->
                                    assertThat(Path.of("../docs/reference/container-spec.md"))
                                            .content()
                                            .contains('`' + member + '`'));
                }
                places.put("ServiceField", () -> diff(service));
                places.put(
                        "ServiceKeys, ComposeOnlyKeys or ContainerConverter",
                        () -> compose(world, sample));
                places.put("ServiceFlags or ServiceLists", () -> flags(world, sample));
                if (!CONVERTED_BY_AGENT.contains(sample.component())) {
                    places.put(
                            "ContainerBody",
                            () ->
                                    assertThat(engineBody(spec))
                                            .isNotEqualTo(engineBody(BLANK.container())));
                }
                places.forEach((place, check) ->
                        checks.add(() ->
                                assertAll(sample.component() + " is missing in " + place, check)));
            }
            assertAll(checks);
        }
    }

    private static ContainerSpec withOnly(Sample sample) throws ReflectiveOperationException {
        var values = new ArrayList<Object>();
        for (RecordComponent component : COMPONENTS) {
            values.add(
                    component.getName().equals(sample.component())
                            ? sample.value()
                            : component.getAccessor().invoke(BLANK.container()));
        }
        return ContainerSpec.class
                .getConstructor(
                        COMPONENTS.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                .newInstance(values.toArray());
    }

    private static void builder(Sample sample, ContainerSpec spec)
            throws ReflectiveOperationException {
        ContainerSpecBuilder builder = ContainerSpec.builder();
        Class<?> type = ContainerSpec.class.getMethod(sample.component()).getReturnType();
        ContainerSpecBuilder.class
                .getMethod(sample.component(), type)
                .invoke(builder, sample.value());
        assertThat(builder.build()).isEqualTo(spec);
        assertThat(spec.change().build()).isEqualTo(spec);
    }

    private static void store(ContainerSpec spec) {
        var codec = RecordCodec.of(ContainerSpec.class);
        assertThat(codec.decode(codec.encode(spec))).isEqualTo(spec);
        assertThat(codec.decode(new byte[0]))
                .as("a spec stored by an older version")
                .isEqualTo(BLANK.container());
    }

    private static void diff(ServiceSpec service) {
        assertThat(SpecChanges.between(BLANK, service).added()).isNotEmpty();
        assertThat(ServiceField.values())
                .filteredOn(field -> field.copy(service, BLANK).equals(service))
                .hasSize(1);
    }

    private void compose(ServedWorld world, Sample sample) throws Exception {
        if (sample.compose() == null) {
            return;
        }
        Files.writeString(
                folder.resolve("app.yaml"),
                """
                secrets: {key: {external: true}}
                configs: {key: {external: true}}
                services:
                  %s:
                    image: hello
                    deploy: {replicas: 0}
                    %s
                """
                        .formatted(sample.component(), sample.compose()));
        String command =
                Set.of("labels", "mounts", "secrets", "configs").contains(sample.component())
                        ? "stack deploy -d -c app.yaml app" // Compose adds its own defaults to
                        // these
                        : "compose up -d -f app.yaml -p app";
        world.run().belt(0, command.split(" "));
        assertStored(world, "app_" + sample.component(), sample);
    }

    private static void flags(ServedWorld world, Sample sample)
            throws ReflectiveOperationException {
        String flags = sample.flags();
        if (flags == null) {
            return;
        }
        String line =
                "service create -d --replicas 0 --name %s %s %s"
                        .formatted(
                                sample.component(), flags, flags.contains("hello") ? "" : "hello");
        world.run().belt(0, line.split(" +"));
        assertStored(world, sample.component(), sample);
    }

    private static void assertStored(ServedWorld world, String service, Sample sample)
            throws ReflectiveOperationException {
        ContainerSpec stored =
                ServiceDefaults.normalize(
                                world.served().nodes().api().services().require(service).spec())
                        .container();
        var labels = new HashMap<>(stored.labels());
        labels.remove("com.docker.stack.namespace");
        ContainerSpec own =
                stored.change().labels(labels).image(stored.image().replace(":latest", "")).build();
        assertThat(ContainerSpec.class.getMethod(sample.component()).invoke(own))
                .isEqualTo(sample.value());
    }

    /// `ContainerBody` is internal to its module.
    private static String engineBody(ContainerSpec spec) throws ReflectiveOperationException {
        var of =
                Class.forName("belt.engine.ContainerBody")
                        .getDeclaredMethod("of", NewContainer.class);
        of.setAccessible(true);
        // Some components only modify a mount.
        ContainerSpec mounted =
                spec.mounts().isEmpty()
                        ? spec.change()
                                .mounts(List.of(Mount.of("bind", "/srv", "/data", false)))
                                .build()
                        : spec;
        return String.valueOf(
                of.invoke(
                        null,
                        new NewContainer(
                                "web.1.x",
                                mounted,
                                Map.of(),
                                Resources.NONE,
                                null,
                                List.of(),
                                "")));
    }
}
