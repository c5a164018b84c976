package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.NetworkBed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plain processes answer at their published ports through every droplet, which has two addresses and a firewall.
@Tag("full")
class PublishedProcessesIT {
    private static final String MACHINES =
            """
            cluster: sky
            provider: digitalocean
            machines: [{name: manager1, role: manager}, {name: worker1}]
            """;

    /// An ordinary server, bound to all addresses: it answers with its node and the client's address.
    private static final String SERVER =
            """
            import os, socket, socketserver, threading
            def said(client): return (os.environ["BELT_NODE"] + " " + client[0]).encode()
            class Tcp(socketserver.BaseRequestHandler):
                def handle(self): self.request.sendall(said(self.client_address))
            threading.Thread(target=socketserver.TCPServer(("", int(os.environ["PORT_80"])), Tcp).serve_forever).start()
            udp = socket.socket(type=socket.SOCK_DGRAM)
            udp.bind(("", int(os.environ["PORT_53"])))
            while True:
                client = udp.recvfrom(9)[1]
                udp.sendto(said(client), client)
            """;

    private static final String CLIENT =
            """
            import socket, sys
            for _ in range(4):
                with socket.socket(type=socket.SOCK_DGRAM if sys.argv[1] == "udp" else socket.SOCK_STREAM) as s:
                    s.settimeout(5)
                    s.connect((sys.argv[2], int(sys.argv[3])))
                    if sys.argv[1] == "udp": s.send(b"?")
                    print(s.recv(99).decode())
            """;

    @AutoClose private @Nullable CloudBed bed;

    private static String service(String name, int port, String more) {
        return """
          %s:
            runtime: exec
            mode: global
            ports: ["%d:80", "%<d:53/udp"]
            %s
            command:
              - python3
              - -c
              - |
        """
                        .formatted(name, port, more)
                + SERVER.indent(8);
    }

    @Test
    void onTheNodesNetworkAndOnOneOfTheCluster(@TempDir Path folder) throws Exception {
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        bed = CloudBed.start(Operator.CLONE, folder.resolve("disks"));
        Operator operator = new Operator(Operator.CLONE, folder).with(bed.environment());
        operator.file("client.py", CLIENT);
        operator.file("belt.yaml", MACHINES);
        try {
            operator.belt("up", "-y", "--accept-risk", "cost").succeeds();
            operator.belt("network", "create", "shop").succeeds();
            operator.file(
                    "belt.yaml",
                    MACHINES
                            + "services:\n"
                            + service("plain", 7000, "")
                            + service("joined", 7001, "networks: [shop]"));
            operator.belt("up", "-y").succeeds();
            for (String node : List.of("manager1", "worker1")) {
                String address = operator.belt("ip", node).succeeds().out().strip();
                for (String protocol : List.of("tcp", "udp")) {
                    String ask = "python3 client.py %s %s ".formatted(protocol, address);
                    Operator.becomes(
                            ask + 7000,
                            () -> said(operator, ask + "7000 2>&1 | cut -d' ' -f1"),
                            "manager1\nworker1");
                    Operator.becomes(
                            ask + 7001,
                            () -> said(operator, ask + "7001 2>&1"),
                            "manager1 %1$s\nworker1 %1$s".formatted(CloudBed.OPERATOR));
                }
            }
            assertThat(operator.belt("up", "-y").succeeds().out()).startsWith("nothing to do");
            operator.belt("doctor").succeeds();
        } finally {
            operator.belt("down", "-y", "--accept-risk", "data-loss");
        }
    }

    private static String said(Operator operator, String script) {
        try {
            return operator.run(List.of("bash", "-c", script + " | sort -u")).out().strip();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
