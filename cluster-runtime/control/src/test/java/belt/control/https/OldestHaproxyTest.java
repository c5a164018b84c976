package belt.control.https;

import static belt.control.https.RoutedCluster.routed;
import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StackLabel;
import belt.model.FileKind;
import belt.model.route.RoutePrefix;
import belt.model.state.Maintenance;
import belt.model.state.ProxySettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ubuntu 22.04 and RHEL 9 ship HAProxy 2.4, which the test machines lack. Before you add a word to these lists, run
/// {@link ProxyConfigTest} with that version.
class OldestHaproxyTest {
    private static final int[] OLDEST = {2, 4, 0};

    private static final String DIRECTIVES =
            """
            global, defaults, frontend, backend, uid, gid, maxconn, no strict-limits, chroot, lua-load, ssl-default-bind-options,
            tune.bufsize, tune.buffers.limit, tune.http.maxhdr, tune.h2.initial-window-size, stats socket, stats uri, stats scope,
            mode, backlog, retries, bind, monitor-uri, acl, log, log-format, option dontlognull, use_backend, default_backend,
            server, server-template, use-server, http-reuse, timeout connect, timeout client, timeout server, timeout tunnel,
            timeout http-request, timeout http-keep-alive, tcp-request connection, http-response return, http-request return,
            http-request redirect, http-request deny, http-request auth, http-request set-var, http-request set-header,
            http-request del-header, http-request replace-header\
            """;

    private static final String FUNCTIONS =
            """
            add, bytes, date, div, field, http_auth, json, mod, req.fhdr, req.hdr, req.hdr_cnt, req.hdr_ip, rtrim, set-var, str, var\
            """;

    private static final Pattern CONDITION =
            Pattern.compile("\\.if (defined|feature|version_atleast)\\(([\\w.]+)\\)");
    private static final Pattern DIRECTIVE =
            Pattern.compile("^((no|option|stats|timeout|(http|tcp)-(request|response)) )?[^ (]+");
    private static final Pattern FUNCTION = Pattern.compile("[a-z][\\w.-]*(?=\\()");

    @Test
    void theConfigurationNeedsNothingNewer(@TempDir Path folder) throws Exception {
        var world = new RoutedCluster();
        RoutedCluster.certificate(folder, "own", "DNS:*.shop.test");
        world.file(
                FileKind.SECRET,
                "own",
                Files.readString(folder.resolve("own.crt"))
                        + Files.readString(folder.resolve("own.key")));
        world.file(FileKind.SECRET, "users", "ada:$5$a$" + "a".repeat(43));
        List<String> routes =
                List.of(
                        "host=*.shop.test certificate=own protocol=h2c",
                        "host=shop.org path=/admin basic_auth=users allow=192.0.2.0/24",
                        "host=www.shop.org redirect=shop.org");
        for (String keys : routes) {
            world.services.create(
                    routed(
                                    "web" + routes.indexOf(keys),
                                    "front",
                                    Stream.of(keys.split(" "))
                                            .map(key -> "route.1." + key)
                                            .toArray(String[]::new))
                            .withLabel(StackLabel.NAME, "shop"));
        }
        world.put(
                ProxySettings.KIND,
                ProxySettings.NAME,
                new ProxySettings(List.of("192.0.2.1"), List.of("192.0.2.2"), true));
        world.put(
                Maintenance.KIND,
                "shop",
                Maintenance.OFF.switched(true, List.of(RoutePrefix.parse("a.shop.test/api"))));
        world.keepProxy();

        List<String> lines = linesThatAreRead(world.configuration());
        assertThat(matches(DIRECTIVE, lines.stream()))
                .contains("lua-load", "http-request auth", "log-format")
                .isSubsetOf(DIRECTIVES.split(",\\s"));
        // Quotes hold regular expressions.
        assertThat(matches(FUNCTION, lines.stream().map(line -> line.replaceAll(" '[^{].*'", ""))))
                .isSubsetOf(FUNCTIONS.split(",\\s"));
    }

    private static List<String> matches(Pattern pattern, Stream<String> lines) {
        return lines.flatMap(line -> pattern.matcher(line).results())
                .map(each -> each.group())
                .distinct()
                .toList();
    }

    /// Both branches of a condition count, unless it asks for a version.
    private static List<String> linesThatAreRead(String configuration) {
        var lines = new ArrayList<String>();
        var tooNew = new ArrayDeque<Boolean>();
        for (String line : configuration.lines().map(String::strip).toList()) {
            if (line.equals(".endif")) {
                tooNew.pop();
            } else if (line.equals(".else")) {
                tooNew.pop();
                tooNew.push(false);
            } else if (line.startsWith(".")) {
                Matcher condition = CONDITION.matcher(line);
                assertThat(condition.matches()).as("one predicate, no operator: " + line).isTrue();
                tooNew.push(
                        condition.group(1).equals("version_atleast")
                                && isNewer(condition.group(2)));
            } else if (!line.startsWith("#") && !tooNew.contains(true)) {
                lines.add(line);
            }
        }
        return lines;
    }

    private static boolean isNewer(String version) {
        int[] parts = Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
        return Arrays.compare(parts, OLDEST) > 0;
    }
}
