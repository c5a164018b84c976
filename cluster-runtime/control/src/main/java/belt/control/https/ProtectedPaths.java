package belt.control.https;

import belt.model.route.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Keeps requests for a protected path from passing through another route of the same host.
///
/// Applications disagree about what a path means: `//x/admin` is `/x/admin` to one and `/admin` to another. So the proxy does not
/// normalize paths. It rejects a path that becomes ambiguous before it has clearly entered or left a protected path, unless it lacks
/// the letters to spell that path.
///
/// The expressions repeat only character classes. A repeated group could exhaust PCRE's stack, which HAProxy treats as no match.
final class ProtectedPaths {
    /// What an application might drop, or turn into a character of a route's path.
    private static final String AMBIGUOUS =
            String.join(
                    "|",
                    "[^!-~]|[;\\\\]",
                    // escaped controls, separators, percent signs and unreserved characters
                    "%([01]|2[5def]|3[0-9b]|[46][1-9a-f]|5[0-9acf]|7[0-9aef])",
                    // letters whose other case is ASCII
                    "%(c3%9f|c4%b[01]|c5%bf|e2%84%aa)",
                    // Unicode spaces, invisible characters, ligatures and full-width forms
                    "%(c2%(85|a0|ad)|e1%9a%80|e2%8[01]|e3%80%80|ef%(ac|b[bcd]))");

    /// What an application might turn into an ASCII letter or digit.
    private static final String HIDDEN_LETTER =
            "[^!-~]|%(25|3[0-9]|[46][1-9a-f]|[57][0-9a]|c3%9f|c4%b[01]|c5%bf|e2%8[14]|ef%(ac|b[cd]))";

    private static final String AT_SEGMENT_START = "[/+]|%20";
    private static final String AT_SEGMENT_END = "[^a-z0-9._~/-]|[.]+[^a-z0-9.]";

    /// Ambiguous in any position, mostly because a `..` segment cancels what precedes it.
    private static final List<String> MALFORMED =
            List.of(
                    "path_reg -i '#|%(00|c[01]|e0%[89]|f0%8)'",
                    "path,url_dec -m reg -i '%2[5e]|([/\\\\]|%..)[[:cntrl:] ]*[.][.[:cntrl:] ]*([/\\\\;%?#]|$)'",
                    // Some applications parse the concatenation of host and path.
                    "req.fhdr(host) -m reg '[^A-Za-z0-9._:-]'");

    private ProtectedPaths() {}

    /// @param all the routes of all hosts
    /// @param hostTest gives the expression that matches a route's host
    static List<String> frontendRules(List<Route> all, Function<Route, String> hostTest) {
        var lines = new ArrayList<String>();
        String reject = "http-request deny deny_status 400 if ";
        if (all.stream().anyMatch(Route::isProtected)) {
            lines.add(reject + "{ req.hdr_cnt(host) gt 1 }");
        }
        List<Route> routes =
                all.stream().filter(each -> each.isProtected() && isDivided(each, all)).toList();
        if (routes.isEmpty()) {
            return lines;
        }
        routes.stream()
                .map(hostTest)
                .distinct()
                .forEach(test -> lines.add("acl protected " + test));
        lines.addAll(malformedAcl());
        lines.add(reject + "protected !{ path,url_dec -m beg / } || protected malformed");
        // Some frameworks prefer these headers to the request's path.
        lines.add("http-request del-header '^x.(original|rewrite).url$' -m reg if protected");
        for (Route route : routes) {
            if (!route.path().equals("/")) {
                lines.add(
                        reject
                                + "{ %s } { path_reg -i '%s' } { path_reg -i '%s' '%s' }"
                                        .formatted(
                                                hostTest.apply(route),
                                                spellings(route, ProtectedPaths::ambiguous),
                                                lettersInOrder(route.path()),
                                                HIDDEN_LETTER));
            }
        }
        return lines;
    }

    /// Defines the ACL `malformed`. It does not match a path that cannot be decoded.
    static List<String> malformedAcl() {
        return MALFORMED.stream().map(test -> "acl malformed " + test).toList();
    }

    /// Whether the path can affect which route a request for this route's host takes.
    private static boolean isDivided(Route route, List<Route> all) {
        return all.stream()
                .filter(other -> !other.path().equals("/"))
                .map(Route::host)
                .anyMatch(host ->
                        route.isWildcard()
                                ? host.endsWith(route.host().substring(1))
                                : host.equals(route.host()));
    }

    /// Matches any text that contains the letters and digits of a path in the same order.
    private static String lettersInOrder(String path) {
        return "^" + path.replaceAll("%..|[^A-Za-z0-9]", "").replaceAll("\\w", "[^$0]*$0");
    }

    /// Extends the ACL of a protected route to other letter cases, format suffixes such as `.json`, and PHP's front controller.
    static String pathRule(String acl, Route route) {
        return "acl %s path_reg -i '%s([/.]|$)'"
                .formatted(acl, spellings(route, ProtectedPaths::quote));
    }

    private static String spellings(Route route, UnaryOperator<String> expression) {
        return "^(%s|%s)"
                .formatted(
                        expression.apply(route.path()),
                        expression.apply("/index.php" + route.path()));
    }

    /// Matches any beginning of a path that is followed by something ambiguous.
    private static String ambiguous(String path) {
        List<String> segments = List.of(path.split("(?=/)"));
        List<String> directories =
                List.of(path.substring(0, path.lastIndexOf('/') + 1).split("(?<=/)"));
        return String.join(
                "|",
                beginning(List.of(path.split("")), AMBIGUOUS),
                beginning(directories, AT_SEGMENT_START),
                beginning(segments, AT_SEGMENT_END));
    }

    /// For the parts `a`, `b` and `c`: `a(b(c)?)?(next)`.
    private static String beginning(List<String> parts, String next) {
        return parts.stream().map(ProtectedPaths::quote).collect(Collectors.joining("("))
                + ")?".repeat(parts.size() - 1)
                + "("
                + next
                + ")";
    }

    private static String quote(String path) {
        return path.replace(".", "[.]");
    }
}
