package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts;
import belt.client.NodeInfo;
import belt.net.Cidr;
import belt.provider.Machine;
import java.time.Duration;

/// A node that answered.
///
/// @param number in the examination, from 1
/// @param ahead as in {@link ExaminedNode}
record Known(
        int number,
        Machine machine,
        NodeInfo info,
        NetworkFacts facts,
        Duration ahead,
        Duration uncertainty) {
    Known numbered(int place) {
        return new Known(place, machine, info, facts, ahead, uncertainty);
    }

    String name() {
        return machine.name();
    }

    /// Whether frames can be sent to it: an older beltd may advertise a host name.
    boolean hasAddress() {
        return Cidr.find(facts.dataPath()).isPresent();
    }
}
