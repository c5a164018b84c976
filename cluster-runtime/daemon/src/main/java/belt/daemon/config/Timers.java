package belt.daemon.config;

import belt.agent.session.ReconnectPauses;
import belt.control.dispatcher.DispatcherSettings;
import belt.raft.RaftSettings;
import java.time.Duration;

/// The times that decide how fast a node follows a change of its cluster. The period of heartbeats is in the cluster's
/// spec.
///
/// @param elections of the managers
/// @param raftPauses of a manager after failures
/// @param dispatcher of the leader towards nodes
/// @param reconnects of a node without a session
/// @param roleRetry the pause before a manager asks again to join or leave the Raft group
/// @param leaderWait how long a request to the API waits for a leader
/// @param certificateCheck how often a connected node compares its certificates with its clock
public record Timers(
        RaftSettings.Elections elections,
        RaftSettings.Pauses raftPauses,
        DispatcherSettings dispatcher,
        ReconnectPauses reconnects,
        Duration roleRetry,
        Duration leaderWait,
        Duration certificateCheck) {
    /// The values for production; an election takes one or two seconds.
    public static final Timers DEFAULT =
            new Timers(
                    RaftSettings.Elections.DEFAULT,
                    RaftSettings.Pauses.DEFAULT,
                    DispatcherSettings.DEFAULT,
                    ReconnectPauses.DEFAULT,
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(10),
                    Duration.ofMinutes(1));
}
