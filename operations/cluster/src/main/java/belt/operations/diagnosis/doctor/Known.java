package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts;
import belt.client.NodeInfo;
import belt.net.Cidr;
import belt.provider.Machine;
import java.time.Duration;
import java.time.Instant;

/// A node that answered.
///
/// @param number in the examination, from 1
/// @param ahead as in {@link ExaminedNode}
/// @param relayed whether it is asked through the leader
record Known(
        int number,
        Machine machine,
        NodeInfo info,
        NetworkFacts facts,
        Duration ahead,
        Duration uncertainty,
        boolean relayed) {
    /// @param within the node read its clock at most this long after `asked`
    static Known of(
            Machine machine,
            NodeInfo info,
            NetworkFacts facts,
            Instant asked,
            Duration within,
            boolean relayed) {
        Duration half = within.dividedBy(2);
        return new Known(
                0,
                machine,
                info,
                facts,
                Duration.between(asked.plus(half), facts.time()),
                half,
                relayed);
    }

    Known numbered(int place) {
        return new Known(place, machine, info, facts, ahead, uncertainty, relayed);
    }

    String name() {
        return machine.name();
    }

    /// Whether frames can be sent to it: an outdated beltd may advertise a host name.
    boolean hasAddress() {
        return Cidr.find(facts.dataPath()).isPresent();
    }
}
