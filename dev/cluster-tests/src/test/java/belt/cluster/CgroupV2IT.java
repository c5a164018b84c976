package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs belt and a local machine on the server of `dev/vm`, which has cgroup v2, systemd, ufw and its own Docker.
@Tag("full")
@Tag("vm")
class CgroupV2IT {
    private final Terminal sh = new Terminal();

    @AfterEach
    void removeTheMachines() {
        if (sh.isOpen()) {
            sh.run("\"$CLONE/dev/vm\" off; belt rm -y --accept-risk data-loss anchor");
        }
    }

    @Test
    void aManagerServesAndMemoryLimitsAreEnforced(@TempDir Path folder) {
        Needs.assumeMet();
        Needs.assumeProgram("qemu-system-x86_64");
        sh.open(new Operator(Operator.CLONE, folder));
        // The server joins the network of the local machines, so there must be one.
        sh.ok("belt cluster new --driver local lab; belt use lab; belt create --bare 128mb anchor");
        String address = sh.ok("\"$CLONE/dev/vm\" --virtual-time on");
        sh.ok(
                """
                mkdir -p cli/runtime cli/bundle
                ln -s "$CLONE"/cli/target/dist/{belt,belt.jar,compiler.json,lib} cli
                ln -s "$(<"$CLONE/cli/target/dist/java-home")"/{bin,conf,lib,release} cli/runtime
                ln -s "$CLONE"/cluster-runtime/daemon/target/bundle/beltd-* cli/bundle
                ln -s "$CLONE/dev/cluster-tests/src/test/resources/cgroup-v2.sh" cli
                tar -ch --exclude=src.zip --exclude=ct.sym --exclude='classes_*.jsa' cli |
                """
                        + VmLogin.command(address, "tar -xC /opt"));

        assertThat(sh.ok(VmLogin.command(address, "PATH=/opt/cli:$PATH sh /opt/cli/cgroup-v2.sh")))
                .endsWith("passed");
    }
}
