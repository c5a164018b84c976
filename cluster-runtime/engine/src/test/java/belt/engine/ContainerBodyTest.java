package belt.engine;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.model.ContainerSpec;
import belt.model.Healthcheck;
import belt.model.LogDriver;
import belt.model.Mount;
import belt.model.PortConfig;
import belt.model.Privileges;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ContainerBodyTest {
    private static @Nullable Object json(String text) {
        return JsonReader.parse(text.replace('\'', '"'));
    }

    private static ContainerSpec spec(
            List<String> command,
            List<String> args,
            List<Mount> mounts,
            @Nullable Healthcheck health,
            List<String> hosts,
            List<String> ulimits) {
        return ContainerSpec.builder()
                .image("busybox")
                .command(command)
                .args(args)
                .stopSignal("SIGINT")
                .stopGracePeriod(Duration.ofMillis(1500))
                .hosts(hosts)
                .mounts(mounts)
                .healthcheck(health)
                .ulimits(ulimits)
                .build();
    }

    private static JsonObject body(ContainerSpec spec, NewContainer.Binding... ports) {
        return asSent(
                new NewContainer(
                        "web.1.x",
                        spec,
                        Map.of("a", "b"),
                        Resources.NONE,
                        null,
                        List.of(ports),
                        ""));
    }

    private static JsonObject asSent(NewContainer wanted) {
        return JsonObject.of(JsonReader.of(ContainerBody.of(wanted).bytes()).object());
    }

    @Test
    void leavesOutWhatWasNotSaid() {
        assertThat(
                        body(spec(List.of(), List.of(), List.of(), null, List.of(), List.of()))
                                .members())
                .isEqualTo(
                        json(
                                "{'Image':'busybox','StopSignal':'SIGINT','Labels':{'a':'b'},"
                                        + "'StopTimeout':2,'HostConfig':{}}"));
    }

    @Test
    void aCommandReplacesTheEntrypointAndArgumentsTheCommand() {
        JsonObject both =
                body(spec(List.of("sh"), List.of("-c"), List.of(), null, List.of(), List.of()));
        assertThat(both.find("Entrypoint")).isEqualTo(json("['sh']"));
        assertThat(both.find("Cmd")).isEqualTo(json("['-c']"));
    }

    @Test
    void turnsHostsAndUlimitsRound() {
        JsonObject host =
                body(spec(
                                List.of(),
                                List.of(),
                                List.of(),
                                null,
                                List.of("10.0.0.1 db other"),
                                List.of("nofile=10:20")))
                        .object("HostConfig");
        assertThat(host.members())
                .isEqualTo(
                        json(
                                "{'ExtraHosts':['db:10.0.0.1'],"
                                        + "'Ulimits':[{'Name':'nofile','Soft':10,'Hard':20}]}"));
    }

    @Test
    void writesMountsWithTheirOptions() {
        var bind = new Mount("bind", "/a", "/b", true, "", "rshared", true, false, null, null);
        var volume =
                new Mount(
                        "volume",
                        "data",
                        "/data",
                        false,
                        "",
                        "",
                        false,
                        false,
                        new Mount.VolumeOptions(true, Map.of(), "nfs", Map.of("o", "x"), ""),
                        null);
        JsonObject host =
                body(spec(List.of(), List.of(), List.of(bind, volume), null, List.of(), List.of()))
                        .object("HostConfig");
        assertThat(host.find("Mounts"))
                .isEqualTo(
                        json(
                                "[{'Type':'bind','Source':'/a','Target':'/b','ReadOnly':true,"
                                        + "'BindOptions':{'Propagation':'rshared','NonRecursive':true}},"
                                        + "{'Type':'volume','Source':'data','Target':'/data','VolumeOptions':"
                                        + "{'NoCopy':true,'DriverConfig':{'Name':'nfs','Options':{'o':'x'}}}}]"));
    }

    @Test
    void keepsTheOptionsOfAVolumeWithoutADriversName() {
        var nfs = Map.of("type", "nfs", "o", "addr=10.0.0.9", "device", ":/x");
        var volume =
                new Mount(
                        "volume",
                        "data",
                        "/data",
                        false,
                        "",
                        "",
                        false,
                        false,
                        new Mount.VolumeOptions(false, Map.of(), "", nfs, ""),
                        null);
        assertThat(
                        body(spec(
                                        List.of(),
                                        List.of(),
                                        List.of(volume),
                                        null,
                                        List.of(),
                                        List.of()))
                                .objects("HostConfig", "Mounts")
                                .getFirst()
                                .find("VolumeOptions"))
                .isEqualTo(
                        json(
                                "{'DriverConfig':{'Options':"
                                        + "{'type':'nfs','o':'addr=10.0.0.9','device':':/x'}}}"));
    }

    @Test
    void keepsTheOptionsOfALogDriverWithoutAName() {
        JsonObject body =
                asSent(
                        new NewContainer(
                                "x",
                                spec(List.of(), List.of(), List.of(), null, List.of(), List.of()),
                                Map.of(),
                                Resources.NONE,
                                new LogDriver("", Map.of("max-size", "10m")),
                                List.of(),
                                ""));
        assertThat(body.find("HostConfig", "LogConfig"))
                .isEqualTo(json("{'Config':{'max-size':'10m'}}"));
    }

    @Test
    void writesATmpfsWithFlagsAsEveryEngineTakesIt() {
        var flags = new Mount.TmpfsOptions(1 << 20, 0x1C0, List.of("exec", "uid=1000"));
        var tmpfs = new Mount("tmpfs", "", "/t", true, "", "", false, false, null, flags);
        assertThat(
                        body(spec(List.of(), List.of(), List.of(tmpfs), null, List.of(), List.of()))
                                .find("HostConfig"))
                .isEqualTo(json("{'Tmpfs':{'/t':'ro,mode=700,size=1048576,exec,uid=1000'}}"));
    }

    @Test
    void bindsPortsAndLetsTheEngineChooseWhereNoneIsGiven() {
        var ingress = new PortConfig("", Protocol.TCP, 80, 0, PublishMode.INGRESS);
        var host = new PortConfig("", Protocol.UDP, 53, 5353, PublishMode.HOST);
        JsonObject body =
                body(
                        spec(List.of(), List.of(), List.of(), null, List.of(), List.of()),
                        new NewContainer.Binding(ingress, "10.0.0.5"),
                        new NewContainer.Binding(host, ""));
        assertThat(body.find("ExposedPorts")).isEqualTo(json("{'80/tcp':{},'53/udp':{}}"));
        assertThat(body.find("HostConfig", "PortBindings"))
                .isEqualTo(
                        json(
                                "{'80/tcp':[{'HostIp':'10.0.0.5','HostPort':''}],"
                                        + "'53/udp':[{'HostIp':'','HostPort':'5353'}]}"));
    }

    @Test
    void writesLimitsLoggingAndHealthInTheEnginesUnits() {
        var health =
                new Healthcheck(
                        List.of("CMD", "true"),
                        Duration.ofSeconds(1),
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        3);
        JsonObject body =
                asSent(
                        new NewContainer(
                                "x",
                                spec(List.of(), List.of(), List.of(), health, List.of(), List.of()),
                                Map.of(),
                                new Resources(500_000_000L, 1 << 20, 7, List.of()),
                                new LogDriver("json-file", Map.of("max-size", "1m")),
                                List.of(),
                                "host"));
        assertThat(body.find("Healthcheck"))
                .isEqualTo(json("{'Test':['CMD','true'],'Interval':1000000000,'Retries':3}"));
        assertThat(body.find("HostConfig"))
                .isEqualTo(
                        json(
                                "{'NetworkMode':'host','Memory':1048576,'NanoCpus':500000000,"
                                        + "'PidsLimit':7,'LogConfig':{'Type':'json-file','Config':{'max-size':'1m'}}}"));
    }

    @Test
    void confinesItAsTheSpecSays() {
        var selinux = new Privileges.SelinuxContext(false, "u", "", "", "s0");
        var privileges = new Privileges(true, "custom", "{\"a\":1}", "disabled", selinux);

        assertThat(privileges.securityOptions())
                .containsExactly(
                        "label=user:u",
                        "label=level:s0",
                        "seccomp={\"a\":1}",
                        "apparmor=unconfined",
                        "no-new-privileges=true");
        assertThat(Privileges.NONE.securityOptions()).isEmpty();
    }
}
