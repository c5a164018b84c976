package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `belt up` is interrupted or finds the disk full. It says so, and a second run completes or `down` removes everything.
/// The completed clusters then test the refusals that protect them.
@Tag("full")
class InterruptedUpIT {
    private static final String FILE =
            """
            cluster: bad-days
            provider: local
            machines:
              - name: m1
                role: manager
                size: 512mb
              - name: w1
                size: 512mb
            services:
              web:
                image: hello
                replicas: 2
                ports: ["8080:80"]
            """;

    private Operator operator;
    private String file;
    private @Nullable HostState before;

    @RegisterExtension
    final AfterTestExecutionCallback portrait =
            context -> {
                if (context.getExecutionException().isPresent()) {
                    System.err.println(operator.portrait(List.of("m1", "w1")));
                }
            };

    @BeforeEach
    void needs(@TempDir Path folder) throws Exception {
        operator = new Operator(Operator.CLONE, folder);
        file = operator.file("bad-days.yaml", FILE).toString();
        Needs.assumeMet();
        before = HostState.now();
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        HostState then = before;
        if (then == null) {
            return; // skipped
        }
        if (Files.exists(operator.folder().resolve(".belt/bad-days"))) {
            down();
        }
        Operator.becomes("what is left", () -> HostState.leftSince(then), Set.of());
    }

    @Test
    void downRemovesWhatAnInterruptedUpHasMade() throws Exception {
        interrupt(" active$");
        down();
        assertThat(operator.folder().resolve(".belt/bad-days")).doesNotExist();
    }

    @Test
    void aFullDiskIsSaidAndWhatWasMadeIsRemoved() throws Exception {
        Path small = Files.createDirectory(operator.folder().resolve("small"));
        operator.run(List.of("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", small.toString()))
                .succeeds();
        try {
            var there = new Operator(Operator.CLONE, small);
            String name = there.file("bad-days.yaml", FILE).toString();
            var full = there.belt("up", "-y", name);
            assertThat(full.code()).as(full.err()).isEqualTo(1);
            assertThat(full.err()).contains("No space left on device").contains("try:");
            operator.run(List.of("mount", "-o", "remount,size=10m", small.toString())).succeeds();
            there.belt("down", "-y", "--accept-risk", "data-loss", name).succeeds();
            assertThat(small.resolve(".belt/bad-days")).doesNotExist();
        } finally {
            operator.run(List.of("umount", small.toString()));
        }
    }

    /// A step that has begun is finished, and the signal may come a step late: neighbours are interrupted in different runs.
    @Test
    void upContinuesAfterInterruptionsAndGuardsItsState() throws Exception {
        completeAfter(" active$", "wait for /run/docker.sock", " joining$");
        aSecondUpSaysWhoIsAtWork();
        aStateFileOfANewerVersionIsLeftAlone();
    }

    @Test
    void upContinuesAfterInterruptionsAndGuardsItsMachines() throws Exception {
        completeAfter("start beltd", "tasks running|verifying");
        joiningTwiceIsNoFailure();
        upRemovesNoMachineWithoutTheRiskBeingAccepted();
    }

    private void completeAfter(String... moments) throws Exception {
        for (String when : moments) {
            interrupt(when);
        }
        operator.belt("up", "-y", file).succeeds();
        assertThat(operator.belt("up", "-y", file).succeeds().out()).startsWith("nothing to do");
    }

    private void aSecondUpSaysWhoIsAtWork() throws Exception {
        operator.belt("stop", "-y", "w1").succeeds();
        Running first = operator.begin("up", "-y", file);
        first.awaitErr(Pattern.compile("w1"));
        var second = operator.belt("up", "-y", file);
        assertThat(second.code()).as(second.err()).isEqualTo(6);
        assertThat(second.err()).contains("up " + file);
        first.end().succeeds();
    }

    private void aStateFileOfANewerVersionIsLeftAlone() throws Exception {
        Path machines = operator.folder().resolve(".belt/bad-days/machines.jsonl");
        String good = Files.readString(machines);
        String newer = good.replace("\"format\":1", "\"format\":99");
        Files.writeString(machines, newer);
        try {
            var result = operator.belt("ls");
            assertThat(result.code()).as(result.err()).isEqualTo(10);
            assertThat(result.err())
                    .contains("machines.jsonl has format 99")
                    .contains("newer version");
            assertThat(machines).hasContent(newer);
        } finally {
            Files.writeString(machines, good);
        }
    }

    private void joiningTwiceIsNoFailure() throws Exception {
        operator.belt("create", "512mb", "extra1").succeeds();
        assertThat(operator.belt("swarm", "join", "m1", "extra1").succeeds().out())
                .isEqualTo("extra1: This node joined a swarm as a worker.\n");
        assertThat(operator.belt("swarm", "join", "m1", "extra1").succeeds().out())
                .isEqualTo("extra1: This node is already part of this swarm as a worker.\n");
    }

    private void upRemovesNoMachineWithoutTheRiskBeingAccepted() throws Exception {
        var same = operator.belt("up", "-y", file).succeeds();
        assertThat(same.out()).startsWith("nothing to do");
        assertThat(same.err()).contains("= machine  extra1  stays: not from this file");
        operator.file("bad-days.yaml", FILE.replace("  - name: w1\n    size: 512mb\n", ""));
        var refused = operator.belt("up", "-y", file);
        assertThat(refused.code()).as(refused.err()).isEqualTo(10);
        assertThat(refused.err()).contains("--accept-risk data-loss").contains("remove w1");
        assertThat(operator.belt("ip", "w1").succeeds().out()).isNotBlank();
        operator.belt("up", "-y", "--accept-risk", "data-loss", file).succeeds();
        assertThat(names("ls", "-q")).containsExactlyInAnyOrder("m1", "extra1");
        assertThat(names("docker", "node", "ls", "--format", "{{.Hostname}}"))
                .containsExactlyInAnyOrder("m1", "extra1");
        operator.belt("rm", "-y", "--accept-risk", "data-loss", "extra1").succeeds();
    }

    private List<String> names(String... command) throws Exception {
        return operator.belt(command).succeeds().out().lines().toList();
    }

    private void interrupt(String when) throws Exception {
        Running up = operator.begin("up", "-v", "-y", file);
        up.awaitErr(Pattern.compile(when));
        up.terminate();
        Operator.Result result = up.end();
        assertThat(result.code()).as("%s: %s", when, result.err()).isEqualTo(143);
        assertThat(result.err()).contains("interrupted; to continue: belt up " + file);
    }

    private void down() throws Exception {
        operator.belt("down", "-y", "--accept-risk", "data-loss", file).succeeds();
    }
}
