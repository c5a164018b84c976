package belt.cli.command.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.testkit.FrozenRelease;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Opens the plans that the releases saved.
class FrozenPlansTest {
    @ParameterizedTest
    @EnumSource(from = "V0_1")
    void hasItsCommandAndLines(FrozenRelease release, @TempDir Path folder) throws IOException {
        SavedPlan plan = SavedPlan.read(release.unpack(folder).resolve("up.plan"));

        assertThat(plan.command()).isEqualTo("belt up larger.yaml");
        assertThat(plan.lines()).anyMatch(line -> line.matches("~ service +web .*replicas.* 3"));
    }

    @ParameterizedTest
    @EnumSource(from = "V0_1", to = "V0_3")
    void isOutdatedWithoutStepsAndSaysHowToSaveItAgain(FrozenRelease release, @TempDir Path folder)
            throws IOException {
        SavedPlan plan = SavedPlan.read(release.unpack(folder).resolve("up.plan"));

        assertThatThrownBy(new PlanCheck(plan, "up.plan")::requireSteps)
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e -> {
                            assertThat(e.code()).isEqualTo(PlanProblem.OUTDATED);
                            assertThat(e.detail().orElseThrow()).contains(plan.lines().getFirst());
                            assertThat(e.remedy().orElseThrow())
                                    .endsWith("--save up.plan up larger.yaml");
                        });
    }
}
