package belt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.model.ServiceId;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskResolversTest {
    @TempDir private Path folder;

    private static List<String> queried(
            TaskResolvers resolvers, String id, @Nullable ServiceId service) {
        return Stream.of("ingress", "front", "back")
                .filter(network ->
                        resolvers.queries(
                                new Endpoint(
                                        new EndpointKey(network, id),
                                        1,
                                        "192.0.2.1",
                                        List.of(),
                                        service,
                                        List.of(),
                                        true),
                                network.equals("ingress")))
                .toList();
    }

    @Test
    void remembersWhichGatewaysAreQueriedAcrossARestart() {
        var before = new TaskResolvers(folder.resolve("resolvers"));
        before.put("proxy", "ingress", List.of());
        before.put("web", TaskResolvers.CONTAINER, List.of());
        before.put("db", TaskResolvers.CONTAINER, List.of("192.0.2.53"));
        before.save();

        var after = new TaskResolvers(folder.resolve("resolvers"));
        after.load(Set.of("proxy", "web", "db"));
        var service = new ServiceId("service");
        assertThat(queried(after, "proxy", service)).containsExactly("ingress");
        assertThat(queried(after, "web", service)).containsExactly("front", "back");
        assertThat(queried(after, "standalone", null)).containsExactly("front", "back");
        assertThat(after.of("db")).containsExactly(InetAddress.ofLiteral("192.0.2.53"));

        after.forget("proxy");
        assertThat(queried(after, "proxy", service)).isEmpty();
    }
}
