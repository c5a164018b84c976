package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A migration of PostgreSQL fails halfway, twice, and one command restores the code and every row from before it.
@Tag("full")
class DataRollbackIT extends SharedCluster {
    private static final String FILE =
            """
            name: shop
            x-image: &image {image: postgres, pull_policy: never, user: "70"}
            services:
              db:
                <<: *image
                command: [sh, -c, "[ -e /data/PG_VERSION ] || { initdb -N --no-locale && echo host all all all trust >>/data/pg_hba.conf; }; exec postgres -k /tmp -h 0.0.0.0"]
                environment: {PGDATA: /data, PGHOST: /tmp, PGDATABASE: postgres}
                healthcheck: {test: [CMD, psql, -c, select], interval: 1s, retries: 300}
                stop_signal: SIGINT
                volumes: ["data:/data"]
              migrate:
                <<: *image
                command: [psql, -h, db, -d, postgres, -v, ON_ERROR_STOP=1, STATEMENTS]
                restart: "no"
                depends_on: {db: {condition: service_healthy}}
              app:
                <<: *image
                command: [sh, -c, "while :; do sleep 1; done"]
                environment: {EDITION: "VERSION"}
                stop_signal: SIGKILL
                depends_on: {migrate: {condition: service_completed_successfully}}
            volumes:
              data:
            """;
    private static final String UP = "belt compose up --wait 2>&1";
    private static final String RENAME = "-c, 'alter table orders rename to sales'";

    private final Terminal sh = new Terminal(Duration.ofMinutes(5));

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

    private void write(int version, String statements) throws IOException {
        operator.file(
                "compose.yaml",
                FILE.replace("\"VERSION\"", "\"" + version + "\"")
                        .replace("STATEMENTS", statements));
    }

    private static String psql(String statement) {
        return "belt compose exec -T db psql -Atc \"" + statement + "\"";
    }

    /// The command that follows some words in a line of belt's output.
    private static String commandAfter(String words, String output) {
        assertThat(output).contains(words);
        return output.substring(output.indexOf(words) + words.length())
                .lines()
                .findFirst()
                .orElseThrow()
                .strip();
    }

    @Test
    @UsesItUp
    void aFailedMigrationIsUndoneWithTheCommandThatBeltPrints() throws Exception {
        write(1, "-c, 'create table if not exists orders (n int)'");
        sh.ok(UP);
        sh.ok(psql("insert into orders values (1), (2)"));

        write(2, RENAME + ", -c, 'select 1/0'");
        assertThat(sh.ok(UP + " || echo exit $?")).contains("exit 1");
        sh.ok(psql("insert into sales values (3)"));
        String rollback = commandAfter("try:", sh.ok(UP + " || true"));
        assertThat(rollback).endsWith("compose rollback -p shop --to 1 --with-data");

        String output = sh.ok(rollback + " -y --accept-risk data-loss 2>&1");

        assertThat(sh.ok(psql("select count(*) from orders"))).isEqualTo("2");
        assertThat(sh.ok("belt compose exec -T app sh -c 'echo $EDITION'")).isEqualTo("1");

        sh.ok(commandAfter("to return to it:", output) + " -y --accept-risk data-loss");
        sh.await(psql("select count(*) from sales"), "3");
    }
}
