package belt.operations.applications.stack.plan;

import belt.client.NetworkSummary;
import belt.model.NetworkSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.util.Collection;
import java.util.List;

/// Steps that concern a stack's networks.
public sealed interface NetworkStep extends StackStep {
    record CreateNetwork(NetworkSpec spec) implements NetworkStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(
                    "network",
                    spec.name(),
                    Phrase.list(
                            spec.driver(),
                            spec.ranges().stream().map(NetworkSpec.Range::subnet).toList()));
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.CreateNetwork(spec));
        }

        @Override
        public String input() {
            return SpecCodec.NETWORK.toJson(spec);
        }
    }

    /// Replaces a network that differs from the file, because a network cannot change.
    ///
    /// @param users the names of its services, in groups that stop one after another
    record ReplaceNetwork(
            NetworkSummary before,
            NetworkSpec spec,
            List<Phrase> differences,
            List<List<String>> users)
            implements NetworkStep {
        /// The plan line of a service that changes in no other way.
        static final Phrase MOVE = Phrase.of("service.move-network", "restart on the new network");

        @Override
        public PlannedChange planned() {
            Phrase stops = Phrase.of("network.stops", "stops {0}", services());
            return PlannedChange.update(
                            "network",
                            spec.name(),
                            Phrase.list(
                                    Phrase.of("network.replace", "replace"),
                                    stops.when(!users.isEmpty())))
                    .with(differences)
                    .binding(before.id());
        }

        public List<String> services() {
            return users.stream().flatMap(List::stream).sorted().toList();
        }

        /// This step after the removal of some services.
        public ReplaceNetwork without(Collection<String> removed) {
            return new ReplaceNetwork(
                    before,
                    spec,
                    differences,
                    users.stream()
                            .map(group ->
                                    group.stream().filter(name -> !removed.contains(name)).toList())
                            .filter(group -> !group.isEmpty())
                            .toList());
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(among(List.of()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.send(among(run.manager().networks().list()));
        }

        private DeploymentStep among(List<NetworkSummary> networks) {
            return new DeploymentStep.ReplaceNetwork(
                    before.id(),
                    before.requestedSpec(),
                    InterimNetworks.specFor(this, networks),
                    spec,
                    users.stream().map(DeploymentStep.ReplaceNetwork.Group::new).toList());
        }

        @Override
        public String input() {
            return SpecCodec.NETWORK.toJson(spec);
        }
    }

    record RemoveNetwork(String id, String name) implements NetworkStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("network", name, "").binding(id);
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.RemoveNetwork(id));
        }
    }
}
