package belt.control.https;

import belt.core.BeltException;
import belt.model.FileKind;
import belt.model.health.BackendChecks;
import belt.model.health.NodeWarning;
import belt.model.route.BackendProtocol;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.route.RoutePrefix;
import belt.model.state.ProxySettings;
import belt.net.Cidr;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;

/// HAProxy's configuration. The same routes give the same text. Of what operators wrote only the components of {@link Route} and
/// {@link RoutePrefix}, and parsed address ranges get here.
///
/// @param certificates the names of the secrets by host name
/// @param thumbprint of the ACME account's key; empty if there is none
/// @param fullNetworks the ids of the routed networks that the proxy cannot join
record ProxyConfig(
        RouteTable table,
        SortedMap<String, String> certificates,
        String thumbprint,
        RouteAccess access,
        MaintenancePages maintenance,
        Set<String> fullNetworks,
        ProxySettings settings) {
    static final String FILE = "/haproxy.cfg";
    static final String LIST = "/certificates.list";
    static final String ADMISSION = "/admission.lua";
    static final String USERS = "/users/";
    static final String CHALLENGES = "/.well-known/acme-challenge/";

    static final String HEALTH = "/.well-known/belt/health";

    /// How many trusted proxies in a row are skipped in `X-Forwarded-For`.
    private static final int MAX_HOPS = 4;

    /// Omits the query, which often contains tokens.
    private static final String LOG_FORMAT =
            """
            log-format '{"client":"%[CLIENT]","peer":"%ci","host":"%[var(txn.host),bytes(0,255),json(utf8s)]",\
            "method":"%[var(txn.method),json(utf8s)]","path":"%[var(txn.path),json(utf8s)]","status":%ST,"bytes":%B,"ms":%Ta,"state":"%ts"}'\
            """;

    String text() {
        var text = new StringBuilder(resource("base.cfg"));
        List<RouteTable.Entry> entries = table.entries();
        for (int i = 0; i < entries.size(); i++) {
            text.append(backends("route" + i, entries.get(i)));
        }
        text.append(checks()).append(probeFrontend());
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
                text.append(FileKind.SECRET.path(secret) + " " + host + " " + host + ".\n"));
        return text.toString();
    }

    boolean reaches(RouteTable.Entry entry) {
        return !fullNetworks.contains(entry.network());
    }

    private String backends(String name, RouteTable.Entry entry) {
        Route route = entry.route();
        var lines = new ArrayList<>(access.backendRules(route.protection(), client()));
        lines.addAll(maintenance.backendRules(entry, client()));
        if (!route.redirect().isEmpty()) {
            lines.add(
                    "http-request redirect code 308 prefix %s://%s"
                            .formatted(route.https() ? "https" : "http", route.redirect()));
        } else if (reaches(entry)) {
            lines.addAll(pools(server(entry), route.protocol()));
        } else {
            lines.add("http-request deny deny_status 503");
        }
        return section("backend " + name, lines);
    }

    /// For a service that is out of reach, a closed port, so that its check fails and raises an alert.
    private String server(RouteTable.Entry entry) {
        return reaches(entry) ? entry.address() + ":" + entry.route().port() : "127.0.0.1:1";
    }

    /// A task that is to stop gets no new connections for a second before its signal, but requests would still reach it on open ones.
    /// HAProxy cannot limit a connection's age. So six pools take turns for half a second each, and lose their connections in between.
    private static List<String> pools(String server, BackendProtocol protocol) {
        var lines = new ArrayList<String>();
        boolean h2 = protocol == BackendProtocol.H2C;
        // On a shared HTTP/2 connection, one slow client would stall the others.
        lines.addAll(
                h2
                        ? List.of("http-reuse safe", "timeout server 1h")
                        : List.of("http-reuse always"));
        lines.add("use-server pool%[date(0,ms),div(500),mod(6),add(1)] if TRUE");
        lines.add(
                "server-template pool 6 "
                        + server
                        + " pool-purge-delay 50ms"
                        + (h2 ? " proto h2" : ""));
        return lines;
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
        lines.addAll(List.of(".if defined(PROXY_IPV6)", "bind :::" + port + " v6only", ".endif"));
        lines.add("bind :" + port);
        lines.add("monitor-uri " + HEALTH);
        if (table.entries().stream()
                .anyMatch(each -> each.route().protocol() == BackendProtocol.H2C)) {
            // For idle gRPC streams. HAProxy 2.6 cannot set this for one route.
            lines.add("timeout client 1h");
        }
        lines.addAll(access.frontendRules());
        if (lines.addAll(acl("sends_proxy src", settings.proxyProtocol()))) {
            lines.add("tcp-request connection expect-proxy layer4 if sends_proxy");
        }
        lines.add("http-request set-var(txn.host) req.hdr(host),field(1,:),rtrim(.),lower");
        lines.addAll(forwardedHeaders(scheme));
        if (settings.accessLog()) {
            lines.add("log stdout len 16384 format raw daemon");
            lines.add("option dontlognull");
            lines.add(LOG_FORMAT.replace("CLIENT", client()));
            lines.add("http-request set-var(txn.method) method");
            lines.add("http-request set-var(txn.path) path,bytes(0,1024)");
        }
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
        lines.addAll(
                ProtectedPaths.frontendRules(
                        table.entries().stream().map(RouteTable.Entry::route).toList(),
                        ProxyConfig::hostTest));
        lines.addAll(routing(tls));
        return section("frontend " + scheme, lines);
    }

    /// The client is the last address in the chain that is not a trusted proxy. Anything before it could be forged.
    private List<String> forwardedHeaders(String scheme) {
        var lines = new ArrayList<String>();
        String setScheme = "http-request set-header X-Forwarded-Proto ";
        if (lines.addAll(acl("trusted var(txn.client) -m ip", settings.trustedProxies()))) {
            lines.add("http-request set-var(txn.client) src");
            lines.add("http-request set-var(txn.scheme) str(" + scheme + ")");
            lines.add(
                    "http-request set-var(txn.scheme) str(https) if trusted { req.hdr(x-forwarded-proto,-1) -i -m str https }");
            lines.add(setScheme + "%[var(txn.scheme)]");
            var condition = new StringBuilder(" if trusted");
            for (int hop = 1; hop <= MAX_HOPS; hop++) {
                String address = "req.hdr_ip(x-forwarded-for,-" + hop + ")";
                condition.append(" { ").append(address).append(" -m found }");
                lines.add("http-request set-var(txn.client) " + address + condition);
            }
        } else {
            lines.add(setScheme + scheme);
        }
        lines.add("http-request del-header Forwarded");
        lines.add("http-request del-header X-Forwarded-Host");
        lines.add("http-request del-header X-Real-IP");
        lines.add("http-request set-header X-Forwarded-For %[" + client() + "]");
        return lines;
    }

    /// The expression for the client's address.
    private String client() {
        return settings.trustedProxies().isEmpty() ? "src" : "var(txn.client)";
    }

    /// One line for each range, because HAProxy limits the words in a line.
    private static List<String> acl(String test, List<String> ranges) {
        return ranges.stream()
                .flatMap(each -> Cidr.find(each).stream())
                .map(range -> "acl " + test + " " + range)
                .toList();
    }

    /// See {@link ProxyLabels#PROBE_PORT}. Response rules do not apply to HAProxy's own errors.
    private String probeFrontend() {
        var lines = new ArrayList<String>();
        lines.add("bind 127.0.0.1:" + ProxyLabels.PROBE_PORT);
        lines.add("http-request set-var(txn.host) req.hdr(host)");
        lines.add("http-request replace-header Host ^[*](.*) 'belt-probe\\1'");
        lines.add("http-response return status 204");
        lines.add("use_backend checks unless { req.hdr(host) -m found }");
        lines.addAll(routing(true));
        return section("frontend probe", lines);
    }

    /// See {@link BackendChecks}. These servers get no requests, so a failed check never keeps traffic from a service that has recovered.
    private String checks() {
        var lines = new ArrayList<>(List.of("stats uri /", "stats scope ."));
        table.entries().stream()
                .filter(each -> each.route().redirect().isEmpty())
                .map(each ->
                        "server %s %s check inter 3s fall 2 rise 1"
                                .formatted(
                                        BackendChecks.serverName(
                                                each.service(), each.route().port()),
                                        server(each)))
                .distinct()
                .forEach(lines::add);
        NodeWarning.Backend noLua = BackendChecks.NO_LUA;
        lines.addAll(List.of(".if feature(LUA)", ".else")); // HAProxy 2.4 has no negation
        lines.add(
                "server %s 127.0.0.1:%d check"
                        .formatted(
                                BackendChecks.serverName(noLua.service(), noLua.port()),
                                noLua.port()));
        lines.add(".endif");
        return section("backend checks", lines);
    }

    private List<String> routing(boolean tls) {
        var lines = new ArrayList<String>();
        for (int i = 0; i < table.entries().size(); i++) {
            lines.addAll(rules("route" + i, table.entries().get(i).route(), tls));
        }
        lines.add("default_backend unknown");
        return lines;
    }

    private List<String> rules(String name, Route route, boolean tls) {
        var lines = new ArrayList<String>();
        String condition = " if { " + hostTest(route) + " }";
        if (!route.path().equals("/")) {
            lines.add("acl " + name + " path " + route.path());
            lines.add("acl " + name + " path_beg " + route.path() + "/");
            if (route.isProtected()) {
                lines.add(ProtectedPaths.pathRule(name, route));
            }
            condition += " " + name;
        }
        if (route.https() && !tls && route.redirect().isEmpty()) {
            if (!settings.trustedProxies().isEmpty()) {
                lines.add("use_backend " + name + condition + " { var(txn.scheme) -m str https }");
            }
            lines.add(
                    "use_backend "
                            + (certificates.containsKey(route.host()) ? "secure" : "uncertified")
                            + condition);
        } else {
            lines.add("use_backend " + name + condition);
        }
        return lines;
    }

    private static String hostTest(Route route) {
        return hostTest(RoutePrefix.of(route));
    }

    static String hostTest(RoutePrefix prefix) {
        return prefix.host().startsWith("*.")
                ? "var(txn.host),field(2,.,0) -m str " + prefix.host().substring(2)
                : "var(txn.host) -m str " + prefix.host();
    }

    private static String section(String title, List<String> lines) {
        return "\n" + title + "\n    " + String.join("\n    ", lines) + "\n";
    }

    static String admission() {
        return resource("admission.lua");
    }

    static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(ProxyConfig.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new BeltException.Bug("cannot read " + name, e);
        }
    }
}
