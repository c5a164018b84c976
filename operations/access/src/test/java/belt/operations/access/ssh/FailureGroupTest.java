package belt.operations.access.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.provision.ssh.connect.SshProblem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailureGroupTest {
    private static Outcome<Integer> failed(String machine, SshProblem code, String message) {
        return new Outcome.Failed<>(machine, new BeltException.Unreachable(code, message));
    }

    @Test
    void eachProblemIsToldOnceWithWhatWasSeen() {
        List<FailureGroup> groups =
                FailureGroup.of(
                        List.of(
                                failed("w10", SshProblem.NO_ANSWER, "w10: off"),
                                failed("w3", SshProblem.NO_BANNER, "gate sends no greeting"),
                                new Outcome.Done<>("w1", 0),
                                failed("w2", SshProblem.NO_ANSWER, "w2: off"),
                                failed("w4", SshProblem.NO_ANSWER, "w4 refused")));
        assertThat(groups)
                .extracting(FailureGroup::code)
                .containsExactly(SshProblem.NO_ANSWER, SshProblem.NO_BANNER);
        assertThat(groups.getFirst().machines()).containsExactly("w2", "w4", "w10");
        assertThat(groups.getFirst().byReason())
                .containsEntry("off", List.of("w10", "w2"))
                .containsEntry("refused", List.of("w4"));
        assertThat(groups.get(1).byReason()).containsOnlyKeys("gate sends no greeting");
    }

    @Test
    void theAccountThatWasTriedIsNoReasonOfItsOwn() {
        String keys = "does not accept the SSH key";
        List<FailureGroup> groups =
                FailureGroup.of(
                        List.of(
                                failed("s1", SshProblem.AUTH_REFUSED, "s1 (a@10.0.0.1:22) " + keys),
                                failed(
                                        "s2",
                                        SshProblem.AUTH_REFUSED,
                                        "s2 (a@10.0.0.2:22) " + keys)));
        assertThat(groups.getFirst().byReason())
                .containsExactly(Map.entry(keys, List.of("s1", "s2")));
    }

    @Test
    void oneCommandNamesEveryMachine() {
        assertThat(RepeatedCommand.of(List.of("a 1", "a 2", "b 3"))).isEqualTo("a 1; a 2; b 3");
        assertThat(
                        RepeatedCommand.of(
                                List.of(
                                        "copy -p 1 m@h",
                                        "copy -p 2 m@h",
                                        "copy -p 3 m@h",
                                        "copy -p 4 m@h")))
                .isEqualTo("for x in 1 2 3 4; do copy -p $x m@h; done");
        assertThat(RepeatedCommand.of(List.of("a 1 x", "a 2 y", "a 3 z", "a 4 x")))
                .isEqualTo("a 1 x; a 2 y; a 3 z # and 1 more like these");
    }
}
