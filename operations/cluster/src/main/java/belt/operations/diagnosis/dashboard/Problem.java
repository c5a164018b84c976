package belt.operations.diagnosis.dashboard;

import java.util.List;

/// Something wrong with the cluster.
///
/// @param severe whether something does not work now
/// @param what is wrong, and where
/// @param why the evidence; may be empty
/// @param command to try next
/// @param subjects the names of the nodes or services that it is about
public record Problem(
        boolean severe, String what, String why, String command, List<String> subjects) {
    public Problem {
        subjects = List.copyOf(subjects);
    }
}
