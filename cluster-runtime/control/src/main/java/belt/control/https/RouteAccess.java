package belt.control.https;

import belt.control.ops.RouteChecks;
import belt.model.FileKind;
import belt.model.route.PasswordFile;
import belt.model.route.Protection;
import belt.model.route.Route;
import belt.store.SystemState;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The parts of HAProxy's configuration that enforce a route's {@link Protection}.
///
/// @param users by the name of the secret, without the secrets that are missing or invalid
record RouteAccess(SortedMap<String, UserList> users) {
    private static final Logger LOG = LoggerFactory.getLogger(RouteAccess.class);

    /// @param id of the secret
    record UserList(String id, PasswordFile passwords) {}

    static RouteAccess of(View view, RouteTable table) {
        var users = new TreeMap<String, UserList>();
        table.entries().stream()
                .map(entry -> entry.route().protection().basicAuth())
                .filter(name -> !name.isEmpty())
                .distinct()
                .forEach(name -> find(view, name).ifPresent(list -> users.put(name, list)));
        return new RouteAccess(users);
    }

    private static Optional<UserList> find(View view, String name) {
        try {
            return SystemState.findUserFile(view, FileKind.SECRET, name)
                    .map(file ->
                            new UserList(
                                    file.id(),
                                    PasswordFile.parse(
                                            RouteChecks.text(view, FileKind.SECRET, name))));
        } catch (IllegalArgumentException e) {
            LOG.warn("cannot use the secret {} for basic_auth: {}", name, e.getMessage());
            return Optional.empty();
        }
    }

    /// One configuration file for each secret, by the secret's id. They contain the hashes, so they are stored as secrets.
    SortedMap<String, String> files() {
        var files = new TreeMap<String, String>();
        for (UserList list : users.values()) {
            var text = new StringBuilder("userlist " + list.id() + "\n");
            list.passwords()
                    .hashes()
                    .forEach((user, hash) ->
                            text.append(
                                    "    user '%s' password '%s'\n"
                                            .formatted(user, hash.reveal())));
            files.put(list.id(), text.toString());
        }
        return files;
    }

    /// The first rules of a route's backend. Probes are exempt, because they never see the response.
    List<String> backendRules(Protection protection) {
        var lines = new ArrayList<String>();
        String unless = " unless { fe_name probe } || ";
        protection
                .allow()
                .forEach(range -> lines.add("acl allowed var(txn.client) -m ip " + range));
        if (!lines.isEmpty()) {
            lines.add("http-request deny" + unless + "allowed");
        }
        UserList list = users.get(protection.basicAuth());
        if (list != null) {
            lines.add(
                    "http-request auth realm Restricted"
                            + unless
                            + "{ http_auth("
                            + list.id()
                            + ") }");
            lines.add("http-request del-header Authorization");
        } else if (!protection.basicAuth().isEmpty()) {
            lines.add("http-request deny deny_status 503");
        }
        return lines;
    }

    /// Applications read `//admin`, `/%61dmin` or `/x/../admin` as `/admin`, so these must not pass through a public route of the same host.
    ///
    /// @param hostTests match the hosts that have a protected route
    static List<String> frontendRules(List<String> hostTests) {
        if (hostTests.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<String>();
        hostTests.forEach(test -> lines.add("acl protected " + test));
        String reject = "http-request deny deny_status 400 if ";
        lines.add(reject + "{ req.hdr_cnt(host) gt 1 }");
        // Each substitution copies the path, so many of them in a long path would stall the proxy.
        lines.add(reject + "protected { path,length gt 8192 }");
        lines.add(
                "http-request set-var(txn.canonical) 'path,url_dec,lower,regsub(\"\\\\x5c\",/,g),regsub(\";[^/]*\",,g),regsub(//+,/,g)' if protected");
        lines.add(reject + "protected !{ var(txn.canonical) -m beg / }");
        lines.add(reject + "protected { var(txn.canonical) -m reg '/[.][.]?(/|$)' }");
        // Servlet containers strip parameters before decoding, and read `/;%2fx/admin` as `/admin`.
        lines.add(reject + "protected { path_reg -i ';[^/;]*(%2f|%5c|\\x5c)' }");
        lines.add(reject + "protected { path_sub %00 '#' }");
        return lines;
    }

    /// Extends the ACL of a protected route's path to its other spellings.
    static String pathRule(String acl, Route route) {
        return "acl %s var(txn.canonical),concat(/) -m beg %s/"
                .formatted(acl, route.path().toLowerCase(Locale.ROOT));
    }
}
