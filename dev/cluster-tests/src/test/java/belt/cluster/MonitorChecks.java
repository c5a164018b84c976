package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// `belt monitor up` with Debian's Prometheus and InfluxDB, made into images. Debian has neither Grafana nor Telegraf:
/// `hello` takes their place, and the test asks the databases what Grafana's dashboards ask.
abstract class MonitorChecks {
    private final Terminal sh;

    MonitorChecks(Terminal sh) {
        this.sh = sh;
    }

    @BeforeEach
    void needCluster() throws InterruptedException {
        sh.needCluster(1);
        sh.once(
                "images",
                """
                image() { # NAME PROGRAM…
                    programs="/bin/busybox $(which "${@:2}")"
                    mkdir -p root/usr/bin root/bin root/tmp
                    for tool in sh cat sleep; do ln -sf /bin/busybox root/bin/$tool; done
                    cp --parents -L $programs $(ldd $(which "${@:2}") | grep -o '/lib[^ ]*' | sort -u) root
                    tar -c -C root . | on node4 import -c "ENTRYPOINT [\\"$2\\"]" - $1
                    rm -r root
                }
                named() { grep -ho "$1:v*[0-9]*\\.[0-9.]*" "$CLONE"/examples/monitor*/compose.yaml | sort -u; }
                image $(named prom/prometheus) prometheus
                image $(named influxdb) influxd influx
                on node4 create --name made -e PORT=3000 hello
                on node4 commit made $(named grafana/grafana)
                on node4 rm made
                for n in node{1..4}; do
                    on $n run --name made --entrypoint sh hello -c 'busybox ln -s busybox /bin/cat; echo exec busybox sleep 1h >/bin/telegraf; busybox chmod +x /bin/telegraf'
                    on $n commit made $(named telegraf)
                    on $n rm made
                done
                """);
        sh.ok("belt monitor up node4");
    }

    @Test
    void prometheusFindsEveryNodeAndAnswersTheDashboard() throws Exception {
        String api = "http://prometheus:9090/api/v1/query?query=";
        sh.await(fromGrafana(api, "sum(up)"), ".*,\"4\"].*");
        for (String query : queries("monitor", "expr")) {
            boolean mayBeEmpty = query.matches(".*[\\[<>].*"); // a rate, or a filter
            assertThat(sh.ok(fromGrafana(api, query)))
                    .as(query)
                    .contains(mayBeEmpty ? "success" : "\"value\":");
        }
        sh.ok("belt monitor up --plan --exit-code node4");
        sh.ok("belt monitor down");
    }

    @Test
    void influxDbGetsTheLeadersFiguresAndLetsOnlyItsUsersIn() throws Exception {
        String said =
                sh.ok("belt monitor up --influxdb node4 2>&1; belt monitor push; belt history");
        String writer = sh.ok("cat .belt/demo/monitor/influxdb-writer");
        assertThat(said).doesNotContain(writer);
        String api =
                "http://influxdb:8086/query?db=telegraf&u=belt_reader&p="
                        + sh.ok("cat .belt/demo/monitor/influxdb-reader")
                        + "&q=";
        sh.await(fromGrafana(api, "SELECT last(n_nodes) FROM swarm"), ".*,4]].*");
        String curl = "curl -s -o /dev/null -w '%{http_code}' $node2:8086/";
        String asWriter = " -u belt_writer:" + writer;
        assertThat(
                        sh.ok(
                                curl
                                        + "write?db=telegraf -d 'cpu usage_idle=9\nmem used_percent=5'"
                                        + asWriter))
                .isEqualTo("204");
        String read = "query?db=telegraf -d 'q=SELECT * FROM swarm'";
        assertThat(sh.ok(curl + read)).isEqualTo("401");
        assertThat(sh.ok(curl + read + asWriter)).isEqualTo("403");
        for (String query : queries("monitor-influxdb", "query")) {
            assertThat(sh.ok(fromGrafana(api, query))).as(query).contains("\"values\":");
        }
        sh.ok("belt monitor down");
        assertThat(sh.ok("belt monitor push")).isEqualTo("off");
    }

    private static String fromGrafana(String api, String query) {
        return "on node4 exec $(on node4 ps -lq -f name=monitor_grafana) busybox wget -qO- '"
                + api
                + URLEncoder.encode(query, StandardCharsets.UTF_8)
                + "'";
    }

    private static List<String> queries(String example, String member) throws IOException {
        String dashboard =
                Files.readString(Operator.CLONE.resolve("examples/" + example + "/dashboard.json"));
        List<String> queries =
                Pattern.compile("\"" + member + "\": \"(.*)\"")
                        .matcher(dashboard)
                        .results()
                        .map(each ->
                                each.group(1)
                                        .replace("\\\"", "\"")
                                        .replace("$timeFilter", "time > now() - 5m")
                                        .replaceAll("\\$__\\w*interval", "1m"))
                        .toList();
        assertThat(queries).hasSizeGreaterThan(5);
        return queries;
    }
}
