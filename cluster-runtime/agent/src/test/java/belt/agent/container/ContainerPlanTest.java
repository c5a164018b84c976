package belt.agent.container;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.container.ContainerNetworks.EngineSide;
import belt.agent.testing.Specs;
import belt.engine.plugin.NetworkPlugin;
import belt.model.Dialect;
import belt.model.NetworkAttachment;
import belt.model.SecretValues;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ContainerPlanTest {
    private static Map<String, String> endpointOptions(ServiceSpec spec) {
        var place =
                new ContainerPlan.Place(
                        new NetworkAttachment("shop", List.of("10.61.0.5/24")),
                        new EngineSide("shop", false, List.of("10.61.0.1"), false));
        return new ContainerPlan(Specs.work("a", spec))
                .container(spec.container(), List.of(), List.of(place), SecretValues.NONE)
                .attachments()
                .getFirst()
                .options();
    }

    @Test
    void theProjectNetworkStaysOnEth0ForAServiceThatBindsToIt() {
        ServiceSpec plain = Specs.service().withDialect(Dialect.COMPOSE);
        ServiceSpec binding =
                plain.changeContainer(container -> container.env(List.of("INTERFACE=eth0")));
        ServiceSpec router =
                binding.changeContainer(
                        container -> container.capabilityAdd(List.of("CAP_NET_ADMIN")));

        assertThat(endpointOptions(plain)).containsKey(NetworkPlugin.PREFIX);
        assertThat(endpointOptions(binding)).isEmpty();
        assertThat(endpointOptions(router)).containsKey(NetworkPlugin.PREFIX);
    }

    @Test
    void theIngressNetworkLeavesEth0ToAServiceThatBindsToIt() {
        ServiceSpec spec =
                Specs.service()
                        .withDialect(Dialect.COMPOSE)
                        .changeContainer(container -> container.env(List.of("INTERFACE=eth0")));
        List<ContainerPlan.Place> places =
                Stream.of("ingress", "shop")
                        .map(name ->
                                new ContainerPlan.Place(
                                        new NetworkAttachment(name, List.of()),
                                        new EngineSide(
                                                name, name.equals("ingress"), List.of(), false)))
                        .toList();

        var attachments =
                new ContainerPlan(Specs.work("a", spec))
                        .container(spec.container(), List.of(), places, SecretValues.NONE)
                        .attachments();

        assertThat(attachments.getFirst().options()).containsOnlyKeys(NetworkPlugin.PREFIX);
        assertThat(attachments.getLast().options()).containsOnlyKeys(NetworkPlugin.NO_GATEWAY);
    }
}
