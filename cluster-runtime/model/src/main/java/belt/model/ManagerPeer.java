package belt.model;

/// The addresses of a manager, set as soon as it is a member of the Raft group.
///
/// @param raftAddress host:port of its Raft server when it joined the group; calls go to the host of `clusterAddress`
/// @param clusterAddress host:port for node streams, what `node ls` and join commands show
/// @param apiAddress host:port of its Docker API over TLS; empty if it serves none
public record ManagerPeer(String raftAddress, String clusterAddress, String apiAddress) {
    /// The same member of the Raft group on another host address.
    public ManagerPeer movedTo(String host) {
        return new ManagerPeer(
                raftAddress, withHost(clusterAddress, host), withHost(apiAddress, host));
    }

    public boolean hasMoved() {
        return !raftAddress.startsWith(
                clusterAddress.substring(0, clusterAddress.lastIndexOf(':') + 1));
    }

    private static String withHost(String address, String host) {
        return address.isEmpty() ? "" : host + address.substring(address.lastIndexOf(':'));
    }
}
