package belt.operations.applications.relocation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import belt.model.placement.LocalMount;
import belt.model.preview.Preview;
import belt.model.preview.Preview.Data;
import belt.model.preview.Preview.Stranded;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelocationPlanTest {
    private static final String CLAIMED = "its volumes are claimed there";
    private static final LocalMount FILES = new LocalMount("volume", "files");

    @Test
    void listsTheServicesOfAVolumeInTheOrderOfReleasedPlans() {
        List<Data> data = List.of(new Data(FILES, "web", "n1"), new Data(FILES, "db", "n1"));

        assertThat(PlannedChange.lines(planned(data, "no room", List.of())))
                .startsWith(
                        "~ volume files  stays behind on n1: service db stops",
                        "~ volume files  stays behind on n1: service web continues without its content");
    }

    @Test
    void bindsTheDataOfAStrandedTaskButNotTheWordingOfItsReason() {
        assertThat(inputs("no room", List.of()))
                .isEqualTo(inputs("insufficient memory", List.of()))
                .isNotEqualTo(inputs("no room", List.of(FILES)))
                .isNotEqualTo(inputs(CLAIMED, List.of()));
    }

    @Test
    void describesAReplacedCopyOnADeletedDiskWithoutInvalidatingSavedPlans() {
        var relocation =
                new Relocation(
                        new Preview(
                                List.of(new Data(FILES, "web", "n1", true)),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(new Preview.DeletedDisk("n1", List.of(), List.of())),
                                List.of()),
                        "");
        PlannedChange saved =
                planned(List.of(new Data(FILES, "web", "n1")), "no room", List.of()).getFirst();

        assertThat(PlannedChange.lines(relocation.planned()))
                .containsExactly(
                        "~ volume files  is lost with n1: service web already uses another copy");
        assertThat(relocation.planned().getFirst().detail().data())
                .isEqualTo(saved.detail().data());
    }

    private static List<String> inputs(String reason, List<LocalMount> mounts) {
        return planned(List.of(), reason, mounts).getFirst().inputs().stream()
                .map(Secret::reveal)
                .toList();
    }

    private static List<PlannedChange> planned(
            List<Data> data, String reason, List<LocalMount> mounts) {
        var db =
                new Stranded(
                        "db",
                        "n1",
                        List.of("db.1"),
                        reason.equals(CLAIMED) ? Preview.Cause.CLAIM : Preview.Cause.OTHER,
                        reason,
                        mounts);
        return new Relocation(
                        new Preview(data, List.of(db), List.of(), List.of(), List.of(), List.of()),
                        "")
                .planned();
    }
}
