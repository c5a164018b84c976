package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgramsTest {
    @Test
    void aStackTraceDoesNotHideTheCause() {
        String trace = "runtime.main\n\truntime/proc.go:250\n".repeat(30);
        var result = new Programs.Result(1, "", "no space left\n" + trace + "no lock\n");
        assertThat(result.reason()).isEqualTo("exit code 1: no space left; no lock");
    }
}
