package belt.cluster;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import java.io.IOException;
import java.util.List;

/// Plain processes answer at their published ports through every cloud machine, which has two addresses and a firewall.
final class PublishedProcessChecks {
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
            for _ in range(6):
                with socket.socket(type=socket.SOCK_DGRAM if sys.argv[1] == "udp" else socket.SOCK_STREAM) as s:
                    s.settimeout(5)
                    s.connect((sys.argv[2], int(sys.argv[3])))
                    if sys.argv[1] == "udp": s.send(b"?")
                    print(s.recv(99).decode())
            """;

    private final CloudClusterContract cluster;

    PublishedProcessChecks(CloudClusterContract cluster) {
        this.cluster = cluster;
    }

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

    /// Runs one service on the nodes' network and one on an overlay network.
    void check() throws IOException, InterruptedException {
        cluster.operator.file("client.py", CLIENT);
        cluster.ok("network", "create", "shop");
        cluster.describe(
                cluster.machines()
                        + "services:\n"
                        + service("plain", 7000, "")
                        + service("joined", 7001, "networks: [shop]"));
        cluster.ok("up", "-y");
        List<String> nodes = cluster.nodes();
        for (String node : nodes) {
            String address = cluster.address(node);
            for (String protocol : List.of("tcp", "udp")) {
                String ask = "python3 client.py %s %s ".formatted(protocol, address);
                Operator.becomes(
                        ask + 7000,
                        () -> said(ask + "7000 2>&1 | cut -d' ' -f1"),
                        String.join("\n", nodes));
                Operator.becomes(
                        ask + 7001,
                        () -> said(ask + "7001 2>&1"),
                        nodes.stream()
                                .map(each -> each + " " + CloudBed.OPERATOR)
                                .collect(joining("\n")));
            }
        }
        assertThat(cluster.ok("up", "-y")).startsWith("nothing to do");
        cluster.ok("doctor");

        cluster.ok("service", "rm", "-y", "plain", "joined");
        cluster.describe(cluster.machines());
    }

    private String said(String script) {
        return cluster.shell(script + " | sort -u").out().strip();
    }
}
