package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.http.testkit.Program;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Ansible's modules for Docker Swarm are idempotent: a second run changes nothing.
@Tag("full")
class AnsibleIT extends ClusterCli {
    private static final String PLAYBOOK =
            """
            - hosts: localhost
              connection: local
              gather_facts: false
              tasks:
                - community.docker.docker_swarm:
                    state: present
                    advertise_addr: ADDRESS
                    default_addr_pool: [10.20.0.0/16]
                    subnet_size: 24
                    task_history_retention_limit: 4
                - community.docker.docker_network:
                    name: shop
                    driver: overlay
                    attachable: true
                    driver_options: {com.docker.network.driver.mtu: "1400"}
                    ipam_config: [{subnet: 10.9.0.0/24, gateway: 10.9.0.1}]
                    labels: {tier: front}
                - community.docker.docker_config:
                    name: app
                    data: x
                - community.docker.docker_secret:
                    name: key
                    data: hunter2
                - community.docker.docker_swarm_service:
                    name: web
                    image: hello
                    resolve_image: false
                    replicas: 2
                    networks: [{name: shop, aliases: [www]}]
                    publish: [{published_port: 8080, target_port: 80}]
                    configs: [{config_name: app, filename: /etc/app}]
                    secrets: [{secret_name: key, filename: key}]
                    endpoint_mode: vip
            """;

    private String play() throws Exception {
        Program.Result result =
                Program.start(
                                Map.of(
                                        "DOCKER_HOST",
                                        host(),
                                        "HOME",
                                        folder.toString(),
                                        "LC_ALL",
                                        "C.UTF-8",
                                        "ANSIBLE_LOCALHOST_WARNING",
                                        "false"),
                                List.of(
                                        "ansible-playbook",
                                        "-i",
                                        "localhost,",
                                        "-e",
                                        "ansible_python_interpreter=/usr/bin/python3",
                                        folder.resolve("play.yaml").toString()))
                        .feed(new byte[0])
                        .await();
        assertThat(result.exit()).as(result.toString()).isZero();
        return result.out();
    }

    @Test
    void theSecondRunChangesNothing() throws Exception {
        assumeTrue(
                Program.onPath("ansible-playbook"),
                "Ansible is missing: apt-get install ansible python3-docker");
        Files.writeString(folder.resolve("play.yaml"), PLAYBOOK.replace("ADDRESS", node.address()));
        assertThat(play()).contains("ok=5    changed=5 ");
        assertThat(play()).contains("ok=5    changed=0 ");
    }
}
