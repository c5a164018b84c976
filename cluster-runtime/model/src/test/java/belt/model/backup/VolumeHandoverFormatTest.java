package belt.model.backup;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.codec.RecordCodec;
import belt.model.NodeId;
import belt.model.VolumeIdentity;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VolumeHandoverFormatTest {
    /// The resource of belt 0.4.0.
    record Recovery(
            String id,
            NodeId node,
            String hostname,
            PowerOff confirmation,
            NodeId target,
            List<Part> parts,
            int attempt,
            State state,
            String error) {}

    record Part(String volume, @Nullable VolumeIdentity lost, @Nullable VolumeSnapshot snapshot) {}

    enum State {
        FAILED,
        FETCHING,
        COMMITTED
    }

    @Test
    void aRecoveryIsStoredAsInTheLastRelease() {
        var lost = VolumeIdentity.create();
        var dead = new NodeId("dead");
        var target = new NodeId("target");
        var confirmation = new PowerOff(7);
        VolumeHandover current =
                VolumeHandover.recovery(
                        dead,
                        "node1",
                        confirmation,
                        target,
                        List.of(new VolumeHandover.Part("data", lost, null)),
                        2);
        var released =
                new Recovery(
                        current.id(),
                        dead,
                        "node1",
                        confirmation,
                        target,
                        List.of(new Part("data", lost, null)),
                        2,
                        State.FETCHING,
                        "");
        RecordCodec<Recovery> before = RecordCodec.of(Recovery.class);
        RecordCodec<VolumeHandover> now = RecordCodec.of(VolumeHandover.class);

        assertThat(now.decode(before.encode(released))).isEqualTo(current);
        assertThat(
                        before.decode(now.encode(current.withState(VolumeHandover.State.COMMITTED)))
                                .state())
                .isEqualTo(State.COMMITTED);
    }
}
