package belt.engine;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.model.ComposeContainer;
import belt.model.ContainerSettings;
import belt.model.NetworkAttachmentConfig;
import belt.model.ServiceSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InspectedSettingsTest {
    private static final String IMAGE =
            """
            {"Config": {"Cmd": ["serve"], "User": "app", "Labels": {"vendor": "x"}}}
            """;
    private static final String CONTAINER =
            """
            {"Id": "0123456789abcdef", "State": {"Status": "running"},
             "Config": {"Hostname": "0123456789ab", "Cmd": ["serve"], "Entrypoint": null, "User": "USER",
                        "Labels": {"vendor": "x", "com.docker.compose.project": "shop"}},
             "HostConfig": {"IpcMode": "private", "Runtime": "runc", "ShmSize": 67108864, "CpuShares": 0, "PidsLimit": null,
                            "OomKillDisable": null, "RestartPolicy": {"Name": "unless-stopped"},
                            "LogConfig": {"Type": "json-file", "Config": {"max-size": "10m"}},
                            "PortBindings": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "81"}, {"HostIp": "::", "HostPort": "81"}],
                                             "53/udp": [{"HostIp": "127.0.0.1", "HostPort": ""}],
                                             "99/tcp": [{"HostIp": "", "HostPort": "99"}]}MORE},
             "NetworkSettings": {"Networks": {"shop_default": {}, "barrier": {}},
                                 "Ports": {"80/tcp": [{}], "53/udp": [{}], "99/tcp": null}}}
            """;
    private static final ServiceSpec PLAIN = ServiceSpec.ofImage("shop_web", "web");

    private static ComposeContainer inspect(String user, String hostConfig) throws IOException {
        var inspected =
                new InspectedSettings(
                        JsonObject.parse(
                                CONTAINER.replace("USER", user).replace("MORE", hostConfig)),
                        JsonObject.parse(IMAGE),
                        JsonObject.parse(
                                "{\"DefaultRuntime\": \"runc\", \"LoggingDriver\": \"json-file\"}"));
        return new ComposeContainer(
                "0123456789abcdef",
                "shop-web-1",
                "shop",
                "web",
                1,
                "web",
                "",
                "running",
                List.of(),
                List.of(),
                List.of(),
                inspected.settings("shop", "barrier"),
                inspected.ports(),
                Map.of());
    }

    private static List<String> changes(ComposeContainer old, ServiceSpec service) {
        return old.changedSettings(ContainerSettings.of(service, "shop"));
    }

    @Test
    void defaultsOfTheImageAndTheEngineAreNoDifference() throws IOException {
        ComposeContainer old = inspect("app", "");
        assertThat(changes(old, PLAIN)).isEmpty();
        assertThat(changes(old, PLAIN.changeContainer(each -> each.args(List.of("serve")))))
                .isEmpty();
        assertThat(changes(old, PLAIN.changeContainer(each -> each.args(List.of("debug")))))
                .containsExactly("command");
        assertThat(old.ports()).hasToString("[0.0.0.0:81:80/tcp, 127.0.0.1::53/udp]");
    }

    @Test
    void aSharedNetworkStackIsNoDifference() throws IOException {
        var none = new NetworkAttachmentConfig("none", List.of(), Map.of());
        ServiceSpec sidecar =
                PLAIN.changeContainer(each -> each.networkService("shop_vpn"))
                        .changeTask(task -> task.withNetworks(List.of(none)));
        assertThat(changes(inspect("app", ", \"NetworkMode\": \"container:fedcba\""), sidecar))
                .isEmpty();
    }

    @Test
    void comparesMeaningsRatherThanSpellings() throws IOException {
        ComposeContainer old =
                inspect(
                        "70",
                        """
                        , "CapAdd": ["net_admin"], "ExtraHosts": ["db:192.0.2.1"], "CpusetCpus": "1",
                        "Privileged": true, "SecurityOpt": ["label=disable"]
                        """);
        assertThat(changes(old, PLAIN))
                .containsExactly("cap_add", "cpuset", "extra_hosts", "privileged", "user");
        ServiceSpec same =
                PLAIN.changeContainer(each ->
                        each.user("70")
                                .privileged(true)
                                .capabilityAdd(List.of("CAP_NET_ADMIN"))
                                .hosts(List.of("192.0.2.1 db")));
        assertThat(changes(old, same)).containsExactly("cpuset");
    }
}
