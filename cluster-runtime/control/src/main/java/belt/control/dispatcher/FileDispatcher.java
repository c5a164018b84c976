package belt.control.dispatcher;

import belt.api.TaskMessage.FileReply;
import belt.api.TaskMessage.FileRequest;
import belt.control.secret.StoredSecrets;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.codec.RecordCodec;
import belt.model.NodeId;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.Store;
import belt.store.SystemState;
import belt.store.View;
import java.util.Optional;

/// Sends nodes the secrets, stored secrets and configs of their own tasks, and no others.
final class FileDispatcher {
    private final Store store;

    FileDispatcher(Store store) {
        this.store = store;
    }

    FileReply answer(NodeId node, FileRequest request) {
        try {
            FileReply reply =
                    store.read(view ->
                                    findSpec(view, node, request)
                                            .flatMap(spec -> findReply(view, spec, request)))
                            .orElseGet(() ->
                                    refusal(
                                            request,
                                            "task "
                                                    + request.task()
                                                    + " has no secret or config "
                                                    + request.file()));
            return reply.content().length() > SecretValues.MAX_BYTES
                    ? refusal(
                            request,
                            "the stored secrets of task "
                                    + request.task()
                                    + " are too large to be sent together")
                    : reply;
        } catch (BeltException e) {
            return refusal(request, String.valueOf(e.getMessage()));
        }
    }

    private static FileReply refusal(FileRequest request, String why) {
        return new FileReply(request.task(), request.file(), "", Bytes.empty(), why);
    }

    private static Optional<ServiceSpec> findSpec(View view, NodeId node, FileRequest request) {
        return view.task(request.task())
                .filter(task -> node.equals(task.nodeId()) && isWanted(task))
                .flatMap(task -> view.spec(task.serviceId(), task.specVersion()));
    }

    private static Optional<FileReply> findReply(View view, ServiceSpec spec, FileRequest request) {
        if (request.file().equals(SecretValues.FILE)) {
            SecretValues values =
                    new StoredSecrets(view, spec.project())
                            .values(SecretReferences.in(spec.container()));
            return Optional.of(
                    new FileReply(
                            request.task(),
                            request.file(),
                            "",
                            Bytes.of(RecordCodec.of(SecretValues.class).encode(values)),
                            ""));
        }
        return SystemState.findFile(view, request.file())
                .filter(file ->
                        spec.container().files().anyMatch(each -> each.id().equals(file.id())))
                .map(file ->
                        SystemState.mayMount(spec, file)
                                ? new FileReply(
                                        request.task(),
                                        file.id(),
                                        file.template(),
                                        StoredSecrets.content(view, spec, file),
                                        "")
                                : refusal(
                                        request,
                                        "secret "
                                                + file.name()
                                                + " is reserved for belt: give the service its own secret"));
    }

    private static boolean isWanted(Task task) {
        return !task.state().terminal() && !task.desired().after(TaskState.RUNNING);
    }
}
