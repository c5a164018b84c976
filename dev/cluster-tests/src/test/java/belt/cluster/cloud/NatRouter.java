package belt.cluster.cloud;

/// The router of a home or an office: it masquerades with ports of its own choice, and lets nothing in.
///
/// @param namespace where it is; its link `lan` is made by the caller
record NatRouter(Namespace namespace) {
    static NatRouter create(Internet internet, String name, String publicAddress)
            throws InterruptedException {
        Namespace namespace = Namespace.create(name);
        internet.plug(namespace, "wan", Internet.PUBLIC, publicAddress, Internet.MTU);
        namespace.ip("addr add " + publicAddress + "/32 dev wan\n" + Internet.ROUTES);
        namespace.set("ipv4.ip_forward=1");
        namespace.nft(
                """
                table ip router {
                    chain forwarded { type nat hook prerouting priority dstnat; }
                    chain leaving { type nat hook postrouting priority srcnat; oifname wan masquerade random; }
                    chain own { type filter hook input priority filter; iifname wan drop; }
                    chain passing {
                        type filter hook forward priority filter; policy drop;
                        iifname lan accept
                        ct state established,related accept
                        ct status dnat accept
                    }
                }
                """);
        return new NatRouter(namespace);
    }

    /// Forwards one TCP port, for one client.
    ///
    /// @param to `ADDRESS:PORT`
    void forward(String client, int port, String to) throws InterruptedException {
        namespace.nft(
                "add rule ip router forwarded iifname wan ip saddr %s tcp dport %d dnat to %s\n"
                        .formatted(client, port, to));
    }
}
