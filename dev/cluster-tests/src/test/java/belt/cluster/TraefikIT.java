package belt.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Traefik, deployed as its manual says for Swarm: it finds services by their labels through a manager's socket.
@Tag("full")
class TraefikIT extends SharedCluster {
    private static final String PROGRAMS = "/var/cache/belt-judges/bin";
    private static final String TASKS =
            "for i in $(seq 12); do curl -sm 3 -H 'Host: shop.example' http://$(cat address)/; done | grep -o 'task [a-z_.0-9]*' | sort -u | xargs";

    private final Terminal sh = new Terminal();

    @Override
    void make() {
        assumeTrue(
                Files.exists(Path.of(PROGRAMS, "traefik")), "needs Traefik: run sudo dev/judges");
        sh.open(operator);
        sh.ok(
                """
                belt cluster new --driver local demo; belt use demo
                belt create 1gb 'node[1:2]'; belt init node1; belt join node2; belt ip node2 >address
                tar -hc -C %s traefik -C / $(cd /; ls lib*/ld-linux*) | belt docker import - traefik
                """
                        .formatted(PROGRAMS));
    }

    @Override
    void remove() {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum @all");
    }

    @Override
    String portrait() {
        return operator.portrait(List.of("node1", "node2"));
    }

    @Test
    void routesToTheTasksOfAServiceAsItScales() throws Exception {
        Files.writeString(
                operator.folder().resolve("compose.yaml"),
                """
                services:
                  proxy:
                    image: traefik
                    command: [/traefik, --global.checkNewVersion=false, --entrypoints.web.address=:80, --providers.swarm.exposedByDefault=false, --providers.swarm.refreshSeconds=1]
                    ports: ["80:80"]
                    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
                    deploy: {placement: {constraints: [node.role==manager]}}
                  web:
                    image: hello
                    deploy:
                      replicas: 2
                      labels:
                        traefik.enable: "true"
                        traefik.http.routers.shop.rule: Host(`shop.example`)
                        traefik.http.services.shop.loadbalancer.server.port: 80
                """);
        sh.ok("belt stack deploy --resolve-image never shop");
        sh.await(TASKS, "task shop_web.1 task shop_web.2");
        sh.ok("belt service scale shop_web=3");
        sh.await(TASKS, "task shop_web.1 task shop_web.2 task shop_web.3");
    }
}
