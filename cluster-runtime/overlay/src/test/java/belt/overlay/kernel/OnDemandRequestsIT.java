package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.core.probe.RequestProbe;
import belt.core.probe.TestRequest;
import belt.model.Network;
import belt.model.ServiceId;
import belt.overlay.diagnosis.NodeDiagnosis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OnDemandRequestsIT {
    private static final Network BACK =
            Tables.network("backbackbackbackbackbackb", 4098, false, "10.70.0.0/24");
    private static final String WEB_VIP = "10.70.0.100";
    private static final String SHELL_VIP = "10.70.0.101";

    @Test
    void aSecondServiceOnTheNodeRespondsButIsNoClient() throws Exception {
        var cluster = new TwoNodes();
        var processes = new ArrayList<Process>();
        try {
            KernelNetworks kernel = cluster.networks.getFirst();
            kernel.apply(twoServices()).get(10, TimeUnit.SECONDS);
            for (int number : List.of(11, 12)) {
                String address = "10.70.0." + number;
                var link = kernel.attach(BACK.id(), "b" + number + "0123456789", List.of(address));
                String container =
                        cluster.lab.container(
                                "b" + number,
                                cluster.nodes.getFirst(),
                                link,
                                List.of(address + "/24"),
                                "");
                Process process =
                        new ProcessBuilder(
                                        "ip",
                                        "netns",
                                        "exec",
                                        container,
                                        "setpriv",
                                        "--bounding-set=-net_admin",
                                        "sh",
                                        "-c",
                                        "echo ready; exec cat")
                                .start();
                processes.add(process);
                assertThat(process.inputReader().readLine()).isEqualTo("ready");
            }
            requestOtherService(new NodeDiagnosis(TwoNodes.host(1), kernel, () -> "").requests());
        } finally {
            processes.forEach(Process::destroy);
            cluster.end();
        }
    }

    private static void requestOtherService(RequestProbe probe) throws InterruptedException {
        var listeners =
                probe.open(
                                new RequestProbe.Round(
                                        1, 1, 4789, 1500, Map.of(2, "10.9.0.2"), List.of()))
                        .listeners();
        try {
            assertThat(listeners)
                    .extracting(RequestProbe.Endpoint::address)
                    .contains("10.70.0.11", "10.70.0.12");
            var clients = listeners.stream().filter(each -> each.network().equals("back")).toList();
            assertThat(clients).hasSize(1);
            String client = clients.getFirst().address();
            String target = client.equals("10.70.0.11") ? SHELL_VIP : WEB_VIP;
            var request =
                    new TestRequest(TestRequest.FIRST_ID, client, target, TestRequest.TASK_PORT);
            assertThat(probe.send(1, List.of(request), Duration.ofSeconds(10)))
                    .containsExactly(TestRequest.Result.COMPLETED);
        } finally {
            probe.close(1);
        }
    }

    private static NetworkUpdate twoServices() {
        NetworkUpdate all = TwoNodes.table();
        NetworkDelivery shop = all.networks().getFirst();
        Endpoint second = Tables.endpoint(BACK.id(), "b12", "10.9.0.1", "10.70.0.12");
        return new NetworkUpdate(
                true,
                2,
                List.of(
                        shop,
                        new NetworkDelivery(BACK, shop.port(), shop.mtu(), false, false, true),
                        all.networks().getLast()),
                List.of(),
                List.of(
                        Tables.endpoint(BACK.id(), "b11", "10.9.0.1", "10.70.0.11"),
                        new Endpoint(
                                second.key(),
                                0,
                                second.host(),
                                second.addresses(),
                                Tables.SHELL,
                                List.of(),
                                true)),
                List.of(),
                List.of(service(Tables.WEB, WEB_VIP), service(Tables.SHELL, SHELL_VIP)),
                List.of(),
                List.of(),
                List.of(),
                all.gateways(),
                List.of());
    }

    private static NetworkService service(ServiceId id, String address) {
        return new NetworkService(
                new ServiceKey(BACK.id(), id),
                List.of(id.value()),
                List.of(address),
                List.of(Tables.WEB, Tables.SHELL),
                List.of(),
                "");
    }
}
