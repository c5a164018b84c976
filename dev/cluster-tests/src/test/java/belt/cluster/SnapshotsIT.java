package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A migration destroys a table of a busy PostgreSQL database, and its snapshot brings the rows back. Prints the pause for a table of
/// `-Dbelt.megabytes=N`.
@Tag("full")
class SnapshotsIT extends SharedCluster {
    private static final int MEGABYTES = Integer.getInteger("belt.megabytes", 100);

    /// Eight rows fill a page of 8 KiB.
    private static final int ROWS = MEGABYTES * 1024;

    private static final String FILE =
            """
            name: shop
            x-image: &image {image: postgres, pull_policy: never, user: "70"}
            services:
              db:
                <<: *image
                command: [sh, -c, "[ -e /data/PG_VERSION ] || { initdb -N --no-locale && echo host all all all trust >>/data/pg_hba.conf; }; exec postgres -k /tmp -h 0.0.0.0 -c max_wal_size=64MB"]
                environment: {PGDATA: /data, PGHOST: /tmp, PGDATABASE: postgres}
                healthcheck: {test: [CMD, psql, -c, select], interval: 2s, retries: 300}
                stop_signal: SIGINT
                volumes: ["data:/data"]
              migrate:
                <<: *image
                command: [psql, -h, db, -d, postgres, -c, "STATEMENT"]
                restart: "no"
                depends_on: {db: {condition: service_healthy}}
              app:
                <<: *image
                command: [sh, -c, "while :; do psql -qh db -d postgres -c 'insert into visits values (1)'; sleep 1; done"]
                stop_signal: SIGKILL
                depends_on: {migrate: {condition: service_completed_successfully}}
            volumes:
              data:
            """;
    private static final String UP = "belt compose up --wait 2>&1";

    private final Terminal sh = new Terminal(Duration.ofMinutes(10));

    @Override
    List<String> programs() {
        return List.of("pg_ctlcluster");
    }

    @Override
    void make() {
        sh.open(operator);
        sh.ok(
                VolumesIT.IMAGE
                        + """
                        belt cluster new --driver local demo; belt use demo
                        belt create 1gb node1; belt init node1
                        belt --host node1 docker import -c "ENV PATH=$bin:/bin" - postgres <postgres.tar
                        """);
    }

    @Override
    void remove() {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum @all");
    }

    @Override
    String portrait() {
        return operator.portrait(List.of("node1"));
    }

    private String migrate(String statement) throws IOException {
        operator.file("compose.yaml", FILE.replace("STATEMENT", statement));
        return sh.ok(UP);
    }

    private static String psql(String statement) {
        return "belt compose exec -T db psql -Atc \"" + statement + "\"";
    }

    @Test
    @UsesItUp
    void theSnapshotHasEveryRowFromBeforeTheMigration() throws Exception {
        assertThat(migrate("create table if not exists visits (n int)")).doesNotContain("snapshot");
        sh.ok(
                psql(
                        "create table orders as select n, repeat('x', 960) t from generate_series(1, "
                                + ROWS
                                + ") n"));
        sh.ok(psql("checkpoint"));
        sh.ok(psql("insert into orders values (0, 'only in the log')"));

        String output = migrate("drop table if exists orders");

        assertThat(output)
                .as("the plan has the size from the node")
                .containsPattern("\\+ snapshot shop_data +\\d.*B, before")
                .containsPattern("snapshot of shop_data on node1: .*, paused for \\d+ ms");
        output.lines()
                .filter(line -> line.contains("paused for"))
                .forEach(line -> System.out.println(MEGABYTES + " MB of rows: " + line));
        assertThat(sh.ok(psql("select to_regclass('orders') is null"))).isEqualTo("t");
        assertThat(sh.ok(UP)).as("the same migration again").doesNotContain("snapshot");

        sh.ok(
                "belt volume move -y --accept-risk data-loss --retained $(belt volume ls --retained -q) shop_data node1");
        sh.await(psql("select count(*) from orders"), Integer.toString(ROWS + 1));

        assertThat(migrate("select 1")).contains("paused for");
        assertThat(sh.ok("belt volume ls --retained -q").lines()).hasSize(2);
        sh.ok("belt compose down -v -y --accept-risk data-loss");
        // The data that the revert has replaced is no snapshot, and stays.
        sh.await("belt volume ls --retained -q | wc -l", "1");
    }
}
