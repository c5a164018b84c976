package belt.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.codec.RecordCodec;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessPolicyTest {
    private record ReleasedSsh(String key, List<String> replaced, List<String> revoked) {}

    @Test
    void aPolicyOfAnOlderReleaseHasNoRotation() {
        byte[] stored =
                RecordCodec.of(ReleasedSsh.class)
                        .encode(new ReleasedSsh("k", List.of("A"), List.of()));

        assertThat(RecordCodec.of(AccessPolicy.Ssh.class).decode(stored).rotation())
                .isEqualTo(AccessPolicy.Rotation.NONE);
    }

    @Test
    void aRotationAlsoRetiresTheKeyOfAnAbandonedOne() {
        AccessPolicy abandoned =
                AccessPolicy.NONE.addingSshKey(List.of("A"), "ssh-ed25519 B", "mark");
        assertThat(abandoned.addingSshKey(List.of("A"), "ssh-ed25519 B", "mark"))
                .isEqualTo(abandoned);

        AccessPolicy next = abandoned.addingSshKey(List.of("A"), "ssh-ed25519 C", "mark");

        assertThat(next.ssh().replaced()).isEmpty();
        assertThat(next.replacingSshKeys(List.of("A"), "ssh-ed25519 C").ssh())
                .isEqualTo(
                        new AccessPolicy.Ssh(
                                "ssh-ed25519 C",
                                List.of("A", "B"),
                                List.of(),
                                AccessPolicy.Rotation.NONE));
        assertThat(next.replacingSshKeys(List.of("A"), "ssh-ed25519 B").ssh().replaced())
                .containsExactly("A", "C");
    }
}
