package belt.cli.fake;

import java.time.Instant;

/// What the nodes of {@link CannedApi} answer to `belt doctor`. They reach each other; on node2 a rule was changed,
/// until it is repaired.
final class CannedDiagnosis {
    private CannedDiagnosis() {}

    static String facts(int node, boolean repaired) {
        String differences =
                node == 2 && !repaired
                        ? """
                        {"Kind":"rule","Where":"overlay network shop","What":"chain ip pre"}\
                        """
                        : "";
        return """
        {"NodeID":"%s","DataPathAddr":"127.99.0.%d","Time":%d,"Port":4789,"MTU":1500,
        "Addresses":[{"Device":"eth0","Address":"127.99.0.%d/24","MTU":1500}],"Differences":[%s]}\
        """
                .formatted(
                        node == 3 ? "" : "n" + node,
                        node,
                        Instant.now().toEpochMilli(),
                        node,
                        differences);
    }

    /// The task of `web` runs on node1 and is on the network `shop`.
    static String forwarding() {
        return """
        {"Ports":[],"Networks":[{"ID":"shop","Name":"shop","VNI":4097,"Port":4789,
        "Virtual":[{"Address":"10.50.0.2","State":"present","Targets":["10.50.0.3"]}],
        "Endpoints":[{"Task":"t1","Address":"10.50.0.3","Node":"127.99.0.1","Here":true,"Serving":true,
        "State":"present","Answer":"pings"}]}]}\
        """;
    }

    static String paths() {
        return """
        {"Tunnel":"open","HearsDatagrams":true,"Peers":[
        {"Number":1,"Datagram":true,"Frame":1500,"Echo":true,"Stream":true},
        {"Number":2,"Datagram":true,"Frame":1500,"Echo":true,"Stream":true}]}\
        """;
    }
}
