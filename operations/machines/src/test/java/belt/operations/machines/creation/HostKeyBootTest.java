package belt.operations.machines.creation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import belt.provider.Batch;
import belt.provider.MachineSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostKeyBootTest {
    private static final int ROOM = 16_384;
    private static final MachineSpec SPEC = MachineSpec.of("1gb", "ssh-ed25519 A");

    private final HostKeyBoot boot =
            new HostKeyBoot(
                    FirstBoot.asWritten(), Secret.of("the cluster's key"), ROOM, _ -> false);

    private static Batch call(String userData) {
        return Batch.of(List.of("web1", "web2"), SPEC.withUserData(userData), null);
    }

    @Test
    void theSameCallIsTheSameToTheByteAndAnotherBatchHasAnotherKey() throws Exception {
        Batch call = call("");
        Batch whole = boot.complete(call);

        assertThat(boot.complete(call)).isEqualTo(whole);
        assertThat(boot.hostKey(boot.complete(call.only(List.of("web2")))))
                .isEqualTo(boot.hostKey(whole))
                .startsWith("ssh-ed25519 ");
        assertThat(boot.hostKey(boot.complete(call("")))).isNotEqualTo(boot.hostKey(whole));
    }

    @Test
    void goesBesideWhatTheOperatorWrote() throws Exception {
        Batch whole = boot.complete(call("#!/bin/sh\necho mine\n"));

        assertThat(whole.spec().userData())
                .contains("ssh_keys:", "ed25519_public: " + boot.hostKey(whole), "echo mine");
    }

    @Test
    void leavesAloneWhatHasKeysIsNoneOfCloudInitsOrWouldGrowTooLong() throws Exception {
        List<String> left =
                List.of(
                        "#cloud-config\nssh_keys:\n  rsa_private: x\n",
                        "#cloud-config\n{\"ssh_keys\": {}}\n",
                        "{\"ignition\": {\"version\": \"3.3.0\"}}",
                        "#!/bin/sh\n" + "#".repeat(ROOM - 20));
        for (String text : left) {
            Batch whole = boot.complete(call(text));
            assertThat(whole.spec().userData()).isEqualTo(text);
            assertThat(boot.hostKey(whole)).isEmpty();
        }
    }
}
