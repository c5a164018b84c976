package belt.model.deploy;

import belt.core.BeltException;

/// Why a deployment or a wait has ended without success.
///
/// @param detail further lines; may be empty
/// @param remedy a command that helps; may be empty
/// @param task the task whose last log lines explain it; may be empty
/// @param aftermath what the deployment has left behind; may be empty
public record Failure(
        Kind kind, String message, String detail, String remedy, String task, String aftermath) {
    public enum Kind {
        FAILED,
        INVALID,
        EXISTS,
        NOT_FOUND,
        DOES_NOT_RUN,
        UPDATE_PAUSED,
        TIMED_OUT,
        /// The stack has changed since the plan was made. Nothing was done.
        OUTDATED,
        /// Its turn did not come in time, or a rollback or removal has taken over.
        CONCURRENT,
        /// Its turn did not come in time because of a migration.
        MIGRATING,
        CANCELED,
        VOLUME_MOVING,
        CANNOT_ADOPT
    }

    public Failure(Kind kind, String message) {
        this(kind, message, "", "", "", "");
    }

    public static Failure of(BeltException problem) {
        Kind kind =
                switch (problem) {
                    case BeltException.InvalidInput _ -> Kind.INVALID;
                    case BeltException.Conflict _ -> Kind.EXISTS;
                    case BeltException.NotFound _ -> Kind.NOT_FOUND;
                    default -> Kind.FAILED;
                };
        return new Failure(
                kind,
                String.valueOf(problem.getMessage())
                        .replaceAll("rpc error: code = \\w+ desc = ", ""));
    }

    /// Whether somebody has stopped the deployment. The objects that it has created then stay.
    public boolean isStop() {
        return kind == Kind.CANCELED || kind == Kind.CONCURRENT;
    }

    public Failure withKind(Kind other) {
        return new Failure(other, message, detail, remedy, task, aftermath);
    }

    public Failure withDetail(String lines) {
        return new Failure(kind, message, lines, remedy, task, aftermath);
    }

    public Failure withRemedy(String command) {
        return new Failure(kind, message, detail, command, task, aftermath);
    }

    public Failure withTask(String id) {
        return new Failure(kind, message, detail, remedy, id, aftermath);
    }

    /// Adds a line to the aftermath, unless it is there already.
    public Failure leaving(String line) {
        return aftermath.contains(line)
                ? this
                : new Failure(
                        kind, message, detail, remedy, task, (aftermath + "\n" + line).strip());
    }
}
