package belt.agent.journal;

import belt.api.SessionMessage.ManagerAddress;
import belt.api.TaskMessage.AssignedTask;
import belt.api.TaskMessage.SpecDelivery;
import belt.api.TaskMessage.TaskUpdate;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.model.GenericResource;
import belt.model.TaskId;
import java.util.List;

/// One entry of the journal. The byte of its kind is never reused.
sealed interface JournalEntry {
    /// A service's spec, before the first task that needs it.
    record Spec(SpecDelivery delivery) implements JournalEntry {}

    /// An assigned task, or its new desired state.
    record Task(AssignedTask task) implements JournalEntry {}

    record Status(TaskUpdate update) implements JournalEntry {}

    record Removed(TaskId task) implements JournalEntry {}

    /// The managers' addresses.
    record Managers(List<ManagerAddress> managers) implements JournalEntry {
        public Managers {
            managers = List.copyOf(managers);
        }
    }

    /// The named resources of the node that a task holds.
    record Named(TaskId task, List<GenericResource> resources) implements JournalEntry {
        public Named {
            resources = List.copyOf(resources);
        }
    }

    default int kind() {
        return switch (this) {
            case Spec _ -> 1;
            case Task _ -> 2;
            case Status _ -> 3;
            case Removed _ -> 4;
            case Managers _ -> 5;
            case Named _ -> 6;
        };
    }

    default byte[] payload() {
        return switch (this) {
            case Spec spec -> RecordCodec.of(Spec.class).encode(spec);
            case Task task -> RecordCodec.of(Task.class).encode(task);
            case Status status -> RecordCodec.of(Status.class).encode(status);
            case Removed removed -> RecordCodec.of(Removed.class).encode(removed);
            case Managers managers -> RecordCodec.of(Managers.class).encode(managers);
            case Named named -> RecordCodec.of(Named.class).encode(named);
        };
    }

    /// @throws MalformedException if the payload is not an entry
    static JournalEntry decode(int kind, byte[] payload) {
        return switch (kind) {
            case 1 -> RecordCodec.of(Spec.class).decode(payload);
            case 2 -> RecordCodec.of(Task.class).decode(payload);
            case 3 -> RecordCodec.of(Status.class).decode(payload);
            case 4 -> RecordCodec.of(Removed.class).decode(payload);
            case 5 -> RecordCodec.of(Managers.class).decode(payload);
            case 6 -> RecordCodec.of(Named.class).decode(payload);
            default -> throw new MalformedException("journal entry of kind " + kind);
        };
    }
}
