package belt.daemon.membership;

import belt.api.SessionMessage.ManagerAddress;
import belt.daemon.config.DaemonConfig;
import belt.model.ManagerPeer;
import belt.model.NodeId;

/// The addresses of this node as a manager.
///
/// @param raft host:port of its Raft server
/// @param cluster host:port for the nodes' streams
/// @param api host:port of its API; empty if it listens on its socket only
public record NodeAddresses(String raft, String cluster, String api) {
    public static NodeAddresses of(DaemonConfig config) {
        String host = config.advertiseAddress();
        String listen = config.apiListen();
        return new NodeAddresses(
                host + ":" + config.raftPort(),
                host + ":" + config.clusterPort(),
                listen.isEmpty() ? "" : host + listen.substring(listen.lastIndexOf(':')));
    }

    public ManagerPeer peer() {
        return new ManagerPeer(raft, cluster, api);
    }

    public ManagerAddress manager(NodeId id) {
        return new ManagerAddress(id, cluster, api);
    }
}
