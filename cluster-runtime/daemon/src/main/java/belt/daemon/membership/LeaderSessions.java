package belt.daemon.membership;

import belt.control.deploy.NodeSessions;
import belt.control.dispatcher.QueryBroker;
import belt.control.dispatcher.VolumeSurveys;
import belt.control.image.ImageTracker;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.RelayedQuery;
import belt.model.deploy.AdoptionOrder;
import belt.model.image.ClusterImage;
import java.util.Optional;
import java.util.Set;

/// Gives deployments access to the nodes.
record LeaderSessions(ImageTracker images, VolumeSurveys volumes, QueryBroker queries)
        implements NodeSessions {
    @Override
    public boolean name(ClusterImage image) {
        return images.name(image);
    }

    @Override
    public Optional<String> findArchitecture(ClusterImage image) {
        return images.findArchitecture(image);
    }

    @Override
    public Optional<NodeVolumes> survey(NodeId node) throws InterruptedException {
        return Optional.ofNullable(volumes.ask(Set.of(node)).get(node));
    }

    @Override
    public RelayedQuery.Reply order(NodeId node, String project, AdoptionOrder order)
            throws InterruptedException {
        if (order instanceof AdoptionOrder.RecordFiles(var spec)) {
            images.lend(node, spec);
        }
        return queries.order(node, project, order);
    }
}
