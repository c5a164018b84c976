package belt.provision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SysctlProfileTest {
    @Test
    void holdsTwiceWhatANodeMayTalkTo() {
        assertThat(new SysctlProfile(3, 100).describe()).isEqualTo("up to 4096 neighbours");
        assertThat(new SysctlProfile(100, 40).describe()).isEqualTo("up to 8192 neighbours");
        assertThat(new SysctlProfile(3000, 10).describe()).isEqualTo("up to 65536 neighbours");
    }

    @Test
    void neverLowersWhatIsThere() {
        var facts =
                new TestFacts()
                        .kernel("net.core.somaxconn", "65535")
                        .kernel("fs.file-max", "9223372036854775807")
                        .build();

        SysctlProfile.Fit fit = new SysctlProfile(3000, 100).fit(facts);

        assertThat(fit.toApply()).doesNotContainKeys("net.core.somaxconn", "fs.file-max");
        assertThat(fit.dropIn())
                .containsEntry("net.core.somaxconn", "65535")
                .containsEntry("fs.file-max", "9223372036854775807");
    }

    @Test
    void raisesWhatIsTooLow() {
        var facts =
                new TestFacts()
                        .kernel("net.core.somaxconn", "128")
                        .kernel("net.ipv4.ip_forward", "0")
                        .build();

        assertThat(new SysctlProfile(3, 100).fit(facts).toApply())
                .containsEntry("net.core.somaxconn", "4096")
                .hasSize(1);
        // the engine filters forwarded packets only if it finds forwarding off
        assertThat(new SysctlProfile(3, 100).fit(facts).dropIn())
                .doesNotContainKey("net.ipv4.ip_forward");
    }

    @Test
    void reportsWhatTheMachineDoesNotHave() {
        var facts = new TestFacts().withoutKernel("net.ipv4.neigh.default.gc_thresh3").build();

        assertThat(new SysctlProfile(3, 100).fit(facts).notes())
                .containsExactly(
                        "these settings must be changed on the machine's host: net.ipv4.neigh.default.gc_thresh3");
    }
}
