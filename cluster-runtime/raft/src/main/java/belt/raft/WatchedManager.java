package belt.raft;

import belt.core.BeltException;
import belt.model.NodeId;
import belt.raft.pace.StalledLeader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Ratis as {@link StalledLeader} sees it. Nothing here needs the disk, nor the server's monitor except to step down:
/// Ratis holds that while it syncs a vote or a new term.
///
/// @param empty makes an entry without transactions
record WatchedManager(
        RaftServer.Division division,
        Leadership leadership,
        StoreMachine machine,
        SlownessDetector detector,
        RatisCalls calls,
        Supplier<Batch> empty,
        Supplier<Duration> timeout)
        implements StalledLeader.Manager {

    @Override
    public StalledLeader.Position position() {
        DivisionInfo info = division.getInfo();
        RaftLog log = division.getRaftLog();
        TermIndex last = log.isOpened() ? log.getLastEntryTermIndex() : null;
        int voters = division.getRaftConf().getCurrentPeers().size();
        return new StalledLeader.Position(
                info.getCurrentTerm(),
                !info.isLeader() || !info.isAlive()
                        ? StalledLeader.Role.FOLLOWER
                        : leadership.unready()
                                ? StalledLeader.Role.ELECTED
                                : StalledLeader.Role.LEADER,
                new StalledLeader.Log(
                        last == null ? -1 : last.getIndex(),
                        log.getFlushIndex(),
                        log.getLastCommittedIndex(),
                        info.getLastAppliedIndex()),
                machine.isSnapshotting(),
                voters,
                voters > 1 ? followers(info) : Map.of());
    }

    /// Ratis lists indexes and followers in the same order. One that needs entries which the log no longer has is left out: it
    /// stores none while it receives a snapshot, however good its disk is.
    private Map<NodeId, Long> followers(DivisionInfo info) {
        long[] stored = info.getFollowerMatchIndices();
        long[] next = info.getFollowerNextIndices();
        if (stored == null || next == null || next.length != stored.length) {
            return Map.of();
        }
        List<ServerRpcProto> all = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        long first = division.getRaftLog().getStartIndex();
        var found = new HashMap<NodeId, Long>();
        for (int i = 0; all.size() == stored.length && i < stored.length; i++) {
            var peer = RaftPeerId.valueOf(all.get(i).getId().getId());
            var id = new NodeId(peer.toString());
            if (division.getRaftConf().getPeer(peer) != null
                    && next[i] >= first
                    && detector.isReachable(
                            id, Duration.ofMillis(all.get(i).getLastRpcElapsedTimeMs()))) {
                found.put(id, stored[i]);
            }
        }
        return found;
    }

    @Override
    public void probe() {
        var _ = calls.append(empty.get()); // the indexes show what became of it
    }

    @Override
    public void holdBack(boolean unfit) {
        detector.holdBack(unfit);
    }

    @Override
    public void stepDown() {
        calls.transferLeadership(null, timeout.get());
    }

    @Override
    public void abandon(String why) {
        leadership.broken(new BeltException.OperationFailed(RaftProblem.STOPPED, why));
    }
}
