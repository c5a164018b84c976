package belt.operations.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.model.ServiceSpec;
import belt.operations.applications.stack.merge.AppliedService;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.workspace.plan.Phrase;
import belt.spec.json.SpecCodec;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A service that was created from a file, changed by hand, and is changed by the file again.
class ServiceMarksTest {
    private static ClusterFile.Service wanted(String keys) {
        return ClusterFileReader.parse(
                        "f",
                        "cluster: c\nmachines: [{name: a, role: manager}]\nservices:\n  web: "
                                + keys)
                .services()
                .getFirst();
    }

    @Test
    void whatSomebodyElseSetStays() throws Exception {
        ClusterFile.Service wanted = wanted("{image: hello, env: {A: '1'}, ports: ['8080:80']}");
        ServiceSpec live =
                marked(wanted)
                        .changeContainer(container -> container.env(List.of("DEBUG=secret", "A=1")))
                        .withConstraints(List.of("node.role == worker"))
                        .withReplicas(7);
        Reconciler.Result same = merged(live, wanted);
        assertThat(same.changes()).isEmpty();
        assertThat(same.foreign())
                .containsExactly("replicas 7", "env DEBUG", "constraints node.role==worker");

        Reconciler.Result other = merged(live, wanted("{image: 'hello:2', env: {A: '2', B: x}}"));
        assertThat(other.changes())
                .map(Phrase::text)
                .containsExactly("image hello → hello:2", "env ~A +B", "ports -8080:80/tcp");
        assertThat(other.spec().env()).containsExactly("DEBUG=secret", "A=2", "B=x");
        assertThat(other.spec().constraints()).containsExactly("node.role == worker");
        assertThat(other.spec().replicas()).isEqualTo(7);
        assertThat(other.spec().ports()).isEmpty();
    }

    @Test
    void whatTheFileNamesIsTheFiles() throws Exception {
        ClusterFile.Service wanted = wanted("{image: hello, replicas: 4, memory: 64mb}");
        ServiceSpec live = marked(wanted).withReplicas(9);
        assertThat(merged(live, wanted).changes())
                .map(Phrase::text)
                .containsExactly("replicas 9 → 4");
        assertThat(merged(live, wanted("{image: hello}")).changes())
                .map(Phrase::text)
                .containsExactly("replicas 9 → 1", "memory 67108864 → 0");
    }

    @Test
    void anImageIsTheSameWithItsTagAndItsDigest() {
        ClusterFile.Service wanted = wanted("{image: hello}");
        for (String written : List.of("hello:latest", "hello:latest@sha256:0a1b", "hello")) {
            ServiceSpec live =
                    marked(wanted).changeContainer(container -> container.image(written));
            assertThat(merged(live, wanted).changes()).as(written).isEmpty();
        }
    }

    @Test
    void theMigratedRecordOfAServiceWithTheHashAloneIsTheFiles() {
        ClusterFile.Service wanted = wanted("{image: hello, env: {A: '1'}, labels: {team: a}}");
        ServiceSpec live =
                marked(wanted)
                        .withLabel(
                                AppliedService.LABEL,
                                """
                                {"constraints":[],"env":["A"],"keys":["image"],"labels":["team"],"ports":[]}\
                                """);

        assertThat(merged(live, wanted).changes()).isEmpty();
        assertThat(merged(live, wanted("{image: hello}")).changes())
                .map(Phrase::text)
                .containsExactly("labels -team", "env -A");
    }

    @Test
    void theSecondRunFindsNothingToDo() {
        ClusterFile.Service first =
                wanted("{image: hello, env: {A: '1'}, constraints: [node.role==worker]}");
        ClusterFile.Service second =
                wanted("{image: hello, ports: [80, '53:53/udp@host'], cpus: 0.5}");
        Reconciler.Result merge = merged(marked(first), second);
        assertThat(merge.changes()).hasSize(4);
        ServiceSpec read = merge.spec();
        assertThat(merged(read, second).changes()).isEmpty();
        assertThat(merged(read, second).foreign()).isEmpty();
    }

    @Test
    void takesTheKeysOfComposeAndGivesThemBack() throws Exception {
        ClusterFile.Service first =
                wanted(
                        """
                        {image: hello, user: app, environment: {A: '1'}, networks: [back], secrets: [token], volumes: ['data:/data'],
                            healthcheck: {test: 'true', interval: 5s}, ports: ['8000-8001:80-81'], deploy: {replicas: 3, update_config: {order: start-first}}}\
                        """);
        ServiceSpec made = marked(first);
        assertThat(made.replicas()).isEqualTo(3);
        assertThat(made.env()).containsExactly("A=1");
        assertThat(made.ports()).hasSize(2);
        assertThat(SpecCodec.SERVICE.toJson(made))
                .contains("\"Target\":\"back\"", "\"SecretName\":\"token\"", "\"Source\":\"data\"")
                .doesNotContain("com.docker.stack");
        ServiceSpec live = made.changeContainer(container -> container.hostname("by-hand"));
        assertThat(merged(live, first).changes()).isEmpty();
        Reconciler.Result second =
                merged(
                        live,
                        wanted(
                                "{image: hello, replicas: 3, user: other, env: {A: '1'}, networks: [back], volumes: ['data:/data'], ports: ['8000:80', '8001:81']}"));
        assertThat(second.changes())
                .map(Phrase::text)
                .containsExactly(
                        "without update_config", "user", "without secrets", "without healthcheck");
        assertThat(second.spec().container().hostname()).isEqualTo("by-hand");
        assertThat(second.spec().container().healthcheck()).isNull();
    }

    @Test
    void refusesAKeyThatIsGivenTwiceOrHasNoEffect() {
        assertThatThrownBy(() -> wanted("{image: hello, replicas: 2, deploy: {replicas: 3}}"))
                .hasMessageContaining("replicas is also set by a Compose key");
        assertThatThrownBy(() -> wanted("{image: hello, restart: 'no'}"))
                .hasMessageContaining("does not support restart: no");
        assertThatThrownBy(() -> wanted("{image: hello, privileged: true}"))
                .hasMessageContaining("privileged");
    }

    @Test
    void aNewDigestInTheFileIsAChange() {
        assertThat(
                        merged(
                                        marked(wanted("{image: 'hello@sha256:0a'}")),
                                        wanted("{image: 'hello@sha256:0b'}"))
                                .spec()
                                .image())
                .isEqualTo("hello@sha256:0b");
    }

    @Test
    void aKeyThatSpellsOutTheDefaultIsStillTheFiles() {
        ClusterFile.Service wanted = wanted("{image: hello, read_only: false}");
        ServiceSpec live = marked(wanted).changeContainer(container -> container.readOnly(true));
        assertThat(merged(live, wanted).changes())
                .map(Phrase::text)
                .containsExactly("without read_only");
    }

    @Test
    void aPortWithAnAddressIsPrivateEvenIfItWasPublic() {
        ClusterFile.Service file =
                wanted("{image: hello, ports: ['127.0.0.1:81:81', '[::1]:82:82']}");
        ServiceSpec fresh = marked(file);
        assertThat(fresh.ports()).isEmpty();
        assertThat(fresh.privatePorts()).hasSize(2);
        assertThat(merged(fresh, file).changes()).isEmpty();

        ServiceSpec live = marked(wanted("{image: hello, ports: ['81:81']}"));
        ServiceSpec merged = merged(live, file).spec();
        assertThat(merged.ports()).isEmpty();
        assertThat(merged.privatePorts()).isEqualTo(fresh.privatePorts());

        ServiceSpec removed = merged(merged, wanted("{image: hello}")).spec();
        assertThat(removed.ports()).isEmpty();
        assertThat(removed.privatePorts()).isEmpty();
    }

    private static ServiceSpec marked(ClusterFile.Service service) {
        return service.ownership().initial(service.wanted());
    }

    private static Reconciler.Result merged(ServiceSpec live, ClusterFile.Service service) {
        return Reconciler.reconcile(live, service.wanted(), service.ownership());
    }
}
