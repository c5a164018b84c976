package belt.control.https;

import belt.control.ops.RouteChecks;
import belt.model.FileKind;
import belt.model.Network;
import belt.model.route.PasswordFile;
import belt.model.route.Protection;
import belt.model.state.ProjectPreview;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The parts of HAProxy's configuration that enforce a route's {@link Protection}.
///
/// @param users by the name of the secret, without the secrets that are missing or invalid
/// @param closedSubnets those of the networks on which the proxy reaches closed previews
record RouteAccess(SortedMap<String, UserList> users, List<String> closedSubnets) {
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
        return new RouteAccess(
                users,
                table.entries().stream()
                        .filter(entry ->
                                view.preview(entry.spec().project())
                                        .filter(ProjectPreview::closed)
                                        .isPresent())
                        .flatMap(entry -> view.network(entry.network()).stream())
                        .flatMap(network -> network.subnets().stream())
                        .map(Network.Subnet::range)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /// The proxy would lead a closed preview to every route. A neighbor can also connect to the proxy's link-local address, and to its
    /// addresses on other networks. No visitor has such a source address, because the proxy's replies would not reach it.
    List<String> frontendRules() {
        return closedSubnets.isEmpty()
                ? List.of()
                : Stream.concat(closedSubnets.stream(), Stream.of("fe80::/10"))
                        .map(subnet -> "tcp-request connection reject if { src " + subnet + " }")
                        .toList();
    }

    private static Optional<UserList> find(View view, String name) {
        try {
            return view.fileByName(FileKind.SECRET, name)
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
    ///
    /// @param client the expression for the client's address
    List<String> backendRules(Protection protection, String client) {
        var lines = new ArrayList<String>();
        String unless = " unless { fe_name probe } || ";
        protection.allow().forEach(range -> lines.add("acl allowed " + client + " -m ip " + range));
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
}
