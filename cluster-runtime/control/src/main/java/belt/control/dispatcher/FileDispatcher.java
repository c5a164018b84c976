package belt.control.dispatcher;

import belt.api.TaskMessage.FileReply;
import belt.api.TaskMessage.FileRequest;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.model.Cluster;
import belt.model.NodeId;
import belt.model.StoredFile;
import belt.model.Task;
import belt.model.TaskState;
import belt.pki.storage.DataKey;
import belt.store.Store;
import belt.store.SystemState;
import belt.store.View;
import java.util.Optional;

/// Sends nodes the secrets and configs of their own tasks, and no others.
final class FileDispatcher {
    private final Store store;

    FileDispatcher(Store store) {
        this.store = store;
    }

    private record Found(StoredFile file, Cluster cluster, boolean allowed) {}

    FileReply answer(NodeId node, FileRequest request) {
        Optional<Found> found = store.read(view -> find(view, node, request));
        if (found.isEmpty()) {
            return refusal(
                    request,
                    "task " + request.task() + " has no secret or config " + request.file());
        }
        StoredFile file = found.get().file();
        if (!found.get().allowed()) {
            return refusal(
                    request,
                    "secret "
                            + file.name()
                            + " is reserved for belt: give the service its own secret");
        }
        try {
            Bytes content =
                    DataKey.of(found.get().cluster().dataKey()).open(file.sealed(), file.id());
            return new FileReply(request.task(), file.id(), file.template(), content, "");
        } catch (BeltException e) {
            return refusal(request, String.valueOf(e.getMessage()));
        }
    }

    private static FileReply refusal(FileRequest request, String why) {
        return new FileReply(request.task(), request.file(), "", Bytes.empty(), why);
    }

    private static Optional<Found> find(View view, NodeId node, FileRequest request) {
        Cluster cluster = view.cluster();
        return cluster == null
                ? Optional.empty()
                : view.task(request.task())
                        .filter(task -> node.equals(task.nodeId()) && isWanted(task))
                        .flatMap(task -> view.spec(task.serviceId(), task.specVersion()))
                        .filter(spec ->
                                spec.task()
                                        .container()
                                        .files()
                                        .anyMatch(each -> each.id().equals(request.file())))
                        .flatMap(spec ->
                                SystemState.findFile(view, request.file())
                                        .map(file ->
                                                new Found(
                                                        file,
                                                        cluster,
                                                        SystemState.mayMount(spec, file))));
    }

    private static boolean isWanted(Task task) {
        return !task.state().terminal() && !task.desired().after(TaskState.RUNNING);
    }
}
