package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Real processor load scales a container and a plain process up and down, on node1.
abstract class AutoscaleChecks {
    /// A task is busy while a file of the node exists.
    private static final String LOOP = "while :; do [ -e %s/busy ] || sleep 1; done";

    private static final String FILE =
            """
            services:
              web:
                image: shell
                command: [sh, -c, "%s"]
                volumes: ["/srv:/node:ro"]
                stop_signal: SIGKILL
                deploy: {resources: {limits: {cpus: "0.1"}}, update_config: {monitor: 1s}, placement: {constraints: [node.hostname==node1]}}
                x-belt:
                  autoscale: {max: 3, cpus: 30%%, up_after: 3s, down_after: 6s}
            """
                    .formatted(LOOP.formatted("/node"));

    private static final String REPLICAS =
            "belt service ls --format '{{.Name}} {{.Replicas}}' | grep -E '^(plain|shop_web) ' | sort | xargs";

    private final Terminal sh;

    AutoscaleChecks(Terminal sh) {
        this.sh = sh;
    }

    @BeforeEach
    void deploy() throws IOException, InterruptedException {
        sh.needCluster(1);
        sh.operator().file("compose.yaml", FILE);
        sh.ok(
                """
                mkdir -p shell/bin; cp /bin/busybox shell/bin; ln -s busybox shell/bin/sh; ln -s busybox shell/bin/sleep
                tar -c -C shell . | belt --host node1 docker import - shell
                belt stack deploy --resolve-image never shop
                belt service create --name plain --runtime exec --limit-cpu 0.1 --label belt.autoscale.max=2 --label belt.autoscale.cpus=0.03 \\
                    --label belt.autoscale.up_after=3s --label belt.autoscale.down_after=6s --constraint node.hostname==node1 sh -c '%s'
                """
                        .formatted(LOOP.formatted("/srv")));
    }

    @Test
    void loadAddsTasksAndItsEndRemovesThem() throws InterruptedException {
        String first = sh.ok("belt service ps --format '{{.ID}}' shop_web");
        sh.ssh("node1", "touch /srv/busy");
        sh.await(REPLICAS, "plain 2/2 shop_web 3/3");
        sh.await(
                "belt top shop_web",
                "NAME[^\n]*(\nshop_web..\tnode1\t0\\.(0[5-9]|1\\d)\t[\\d.]+[KM]iB){3}");
        sh.await("belt why shop_web", ".*it would scale up, but is at its maximum.*");
        assertThat(sh.ok("belt stack deploy --resolve-image never shop")).contains("nothing to do");
        assertThat(
                        sh.ok(
                                "cd .belt/demo/certs; curl -s --cacert ca.pem --cert cert.pem --key key.pem https://$(belt ip node1):2376/metrics"))
                .containsPattern("belt_service_cpu_seconds_total\\{service=\"plain\"} [\\d.]*[1-9]")
                .containsPattern("belt_service_memory_bytes\\{service=\"shop_web\"} [1-9]");

        sh.ssh("node1", "rm /srv/busy");
        sh.await(REPLICAS, "plain 1/1 shop_web 1/1");
        assertThat(sh.ok("belt service ps --format '{{.ID}}' shop_web")).isEqualTo(first);
        assertThat(sh.ok("belt events --since 1h --until 0s"))
                .containsPattern("service shop_web: replicas 1 → .; load too high for 3s")
                .containsPattern("service plain: replicas 2 → 1; load low for 6s");
        sh.ok("belt stack rm -y shop; belt service rm -y plain");
    }
}
