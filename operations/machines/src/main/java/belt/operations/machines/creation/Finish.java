package belt.operations.machines.creation;

import belt.core.Outcome;
import belt.provider.Machine;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/// What happens to machines once they have their addresses: the last part of a creation, named in its first line, so
/// that `belt resume` continues in the same way. There are several: provisioned over SSH, left as they are (`--bare`),
/// …
///
/// A finish may be run again at any time on machines that are at any stage from {@link Stage#ADDRESSED} on.
public interface Finish {
    /// The detail of a creation's first line that says which finish it is.
    String KEY = "finish";

    /// The details for the creation's first line: under {@link #KEY} its word, and whatever else it needs to continue
    /// after a crash. No secrets.
    Map<String, String> details();

    /// The stage at which a machine is done.
    Stage goal();

    /// Brings machines to the goal. One machine's failure does not stop the others.
    ///
    /// @param machines those of the creation that are not at the goal yet
    /// @param log receives each stage that a machine reaches, and each failure, immediately
    /// @return one outcome a machine
    /// @throws InterruptedException if the operator interrupts: no machine is in the middle of a step
    List<Outcome<Machine>> run(Collection<Machine> machines, StageLog log)
            throws InterruptedException;
}
