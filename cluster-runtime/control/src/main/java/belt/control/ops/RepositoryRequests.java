package belt.control.ops;

import belt.core.codec.RecordCodec;
import belt.model.AccessEvent;
import belt.model.Edit;
import belt.model.ResourceChange;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.SnapshotPage;
import belt.model.backup.VolumeSnapshot;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The requests and results that are stored for the jobs that work on a backup repository.
public final class RepositoryRequests {
    private RepositoryRequests() {}

    /// Empty for other tasks, and until the client that created the job has stored its request.
    static Optional<RepositoryRequest> find(View view, Task task) {
        return view.spec(task.serviceId(), task.specVersion())
                .filter(RepositoryRequest::isJob)
                .flatMap(_ -> view.find(RepositoryRequest.KIND, task.serviceId().value()));
    }

    /// The entry in the history if the change asks for the files of snapshots.
    static Optional<Edit> findDownload(ResourceChange change) {
        return Optional.ofNullable(change.payload())
                .filter(_ -> change.type().equals(RepositoryRequest.KIND))
                .map(payload -> RecordCodec.of(RepositoryRequest.class).decode(payload.toArray()))
                .map(request -> request.exports().stream().map(VolumeSnapshot::volume).toList())
                .filter(volumes -> !volumes.isEmpty())
                .map(volumes -> AccessEvent.VOLUME_DOWNLOAD.edit(String.join(", ", volumes)));
    }

    static Action storing(ServiceId job, SnapshotPage page) {
        return new Action.PutResource(
                SnapshotPage.KIND.encode(job.value() + "." + page.index(), page),
                Action.ANY_VERSION);
    }

    /// Removes what is stored for a service, and anything that was written for another one during its removal.
    public static List<Action> removedWith(View view, ServiceId service) {
        var actions = new ArrayList<Action>();
        for (var kind : List.of(RepositoryRequest.KIND, SnapshotPage.KIND)) {
            for (var stored : view.resources(kind)) {
                var job = new ServiceId(stored.name().split("\\.", 2)[0]);
                if (job.equals(service) || view.service(job).isEmpty()) {
                    actions.add(
                            new Action.RemoveResource(
                                    kind.name(), stored.name(), Action.ANY_VERSION));
                }
            }
        }
        return actions;
    }
}
