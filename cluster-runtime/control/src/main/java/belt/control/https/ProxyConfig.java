package belt.control.https;

import belt.model.FileKind;
import belt.model.route.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/// HAProxy's configuration. The same routes give the same text. Of what operators wrote only the components of {@link Route} get here.
///
/// @param certificates the names of the secrets by host name
/// @param thumbprint of the ACME account's key; empty if there is none
/// @param ipv6 whether published ports arrive by IPv6 too
record ProxyConfig(
        RouteTable table, SortedMap<String, String> certificates, String thumbprint, boolean ipv6) {
    static final String FILE = "/haproxy.cfg";
    static final String LIST = "/certificates.list";
    static final String CHALLENGES = "/.well-known/acme-challenge/";

    private static final String START =
            """
            global
                uid 65534
                gid 65534
                maxconn 20000
                no strict-limits
                ssl-default-bind-options ssl-min-ver TLSv1.2

            defaults
                mode http
                option idle-close-on-response
                retries 3
                timeout connect 2s
                timeout http-request 20s
                timeout http-keep-alive 30s
                timeout client 1m
                timeout server 5m
                timeout tunnel 1h

            backend unknown
                http-request return status 404 content-type text/plain string "no route for this host name and path\\n"

            backend uncertified
                http-request return status 503 content-type text/plain string "this host name has no certificate yet\\n"

            backend secure
                http-request redirect code 308 prefix https://%[var(txn.host)]
            """;

    String text() {
        var text = new StringBuilder(START);
        List<RouteTable.Entry> entries = table.entries();
        for (int i = 0; i < entries.size(); i++) {
            text.append(backends("route" + i, entries.get(i)));
        }
        // port 80 comes last: a task counts as running once that is open
        if (!certificates.isEmpty()) {
            text.append(frontend(true));
        }
        return text.append(frontend(false)).toString();
    }

    /// Which certificate is shown for which name.
    String list() {
        var text = new StringBuilder("# certificate, host name\n");
        certificates.forEach((host, secret) ->
                text.append(FileKind.SECRET.path(secret)).append(' ').append(host).append('\n'));
        return text.toString();
    }

    private static String backends(String name, RouteTable.Entry entry) {
        Route route = entry.route();
        if (route.redirect().isEmpty()) {
            return pools(name, entry.address() + ":" + route.port());
        }
        return "\nbackend %s\n    http-request redirect code 308 prefix %s://%s\n"
                .formatted(name, route.https() ? "https" : "http", route.redirect());
    }

    /// A task that is to stop gets no new connections for a second before its signal, but requests would still reach it on open ones.
    /// HAProxy cannot limit a connection's age. So six pools take turns for half a second each, and lose their connections in between.
    private static String pools(String name, String server) {
        return """

        backend %s
            http-reuse always
            use-server pool%%[date(0,ms),div(500),mod(6),add(1)] if TRUE
            server-template pool 6 %s pool-purge-delay 50ms
        """
                .formatted(name, server);
    }

    private String frontend(boolean tls) {
        String scheme = tls ? "https" : "http";
        String port =
                tls
                        ? "443 ssl strict-sni alpn h2,http/1.1 crt-list \"${BELT_FILES}"
                                + LIST
                                + "\""
                        : "80";
        var lines = new ArrayList<String>();
        if (ipv6) {
            lines.add("bind :::" + port + " v6only");
        }
        lines.add("bind :" + port);
        if (!thumbprint.isEmpty()) {
            // the answer to a challenge is its token and the account's thumbprint, so no node needs
            // to be told of one
            lines.add(
                    "http-request return status 200 content-type text/plain lf-string \"%[path,field(-1,/)]."
                            + thumbprint
                            + "\" if { path_beg "
                            + CHALLENGES
                            + " } { path_reg ^"
                            + CHALLENGES
                            + "[A-Za-z0-9_-]+$ }");
        }
        lines.add("http-request set-var(txn.host) req.hdr(host),field(1,:),lower");
        lines.add("http-request del-header Forwarded");
        lines.add("http-request del-header X-Forwarded-Host");
        lines.add("http-request del-header X-Real-IP");
        lines.add("http-request set-header X-Forwarded-For %[src]");
        lines.add("http-request set-header X-Forwarded-Proto " + scheme);

        for (int i = 0; i < table.entries().size(); i++) {
            lines.addAll(rules("route" + i, table.entries().get(i).route(), tls));
        }
        lines.add("default_backend unknown");
        return lines.stream()
                .collect(Collectors.joining("\n    ", "\nfrontend " + scheme + "\n    ", "\n"));
    }

    private List<String> rules(String name, Route route, boolean tls) {
        var lines = new ArrayList<String>();
        String condition = " if { var(txn.host) -m str " + route.host() + " }";
        if (!route.path().equals("/")) {
            lines.add("acl " + name + " path " + route.path());
            lines.add("acl " + name + " path_beg " + route.path() + "/");
            condition += " " + name;
        }
        if (route.https() && !tls && route.redirect().isEmpty()) {
            lines.add(
                    "use_backend "
                            + (certificates.containsKey(route.host()) ? "secure" : "uncertified")
                            + condition);
        } else {
            lines.add("use_backend " + name + condition);
        }
        return lines;
    }
}
