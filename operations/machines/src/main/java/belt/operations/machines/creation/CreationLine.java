package belt.operations.machines.creation;

import belt.operations.workspace.state.Journal;

/// The event names of a creation's journal lines. The stages from {@link Stage#SSH_READY} on are written with their own
/// names: subject the machine's name, `id`.
final class CreationLine {
    /// Begins it. Details: the request, `command`, `provider`, `account`, `option.KEY`, those of the {@link Finish}.
    static final String BEGIN = Journal.BEGIN;

    /// Closes it. Details: `result`.
    static final String END = Journal.END;

    /// A batch was planned: the details of {@link BatchLine}.
    static final String PLANNED = "planned";

    /// All batches were planned: `together`. Nothing was requested before this line.
    static final String COMPLETE = "plan-complete";

    /// A batch, or what is left of it, is about to be requested: `batch`, `token`, `names`.
    static final String REQUESTED = "requested";

    /// The request's reply is complete: `batch`, `token`.
    static final String ANSWERED = "answered";

    /// The request changed nothing: `batch`, `token`, `reason`.
    static final String REFUSED = "refused";

    /// It is unknown whether the request took effect: `batch`, `token`.
    static final String UNKNOWN = "unknown";

    /// A machine exists: subject its name, `id`.
    static final String ALLOCATED = "allocated";

    /// A machine is active and has its address: subject its name, `id`, `address`.
    static final String ADDRESSED = "addressed";

    /// A machine could not be made: subject its name, `reason`.
    static final String FAILED = "failed";

    /// An existing machine failed to reach a stage: subject its name, `id`, `at`, `reason`, `code`, `retryable`.
    /// Differs from {@link #FAILED}, after which the machine is made again.
    static final String STUCK = "stuck";

    /// A failed machine is kept for inspection: subject its name, `id`, `until`.
    static final String KEPT = "kept";

    /// An existing machine has disappeared: subject its name, `id`.
    static final String VANISHED = "vanished";

    /// A machine is about to be removed: subject its name, `id`.
    static final String REMOVING = "removing";

    /// It was removed: subject its name, `id`.
    static final String REMOVED = Journal.REMOVED;

    /// A machine is no longer wanted, `belt rm` removed it: subject its name.
    static final String GIVEN_UP = "given-up";

    /// All machines exist; what is left is to make nodes of them.
    static final String MADE = "made";

    private CreationLine() {}
}
