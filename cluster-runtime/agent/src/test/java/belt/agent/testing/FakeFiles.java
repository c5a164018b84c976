package belt.agent.testing;

import belt.agent.files.FileRequests;
import belt.agent.files.MemoryFiles;
import belt.api.Message;
import belt.api.TaskMessage;
import belt.api.TaskMessage.FileReply;
import belt.core.Bytes;
import belt.core.codec.RecordCodec;
import belt.model.SecretValues;
import belt.model.TaskId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A leader with secrets and configs, and a real in-memory folder of a node for them.
public final class FakeFiles implements AutoCloseable {
    private final Map<String, FileReply> stored = new ConcurrentHashMap<>();
    private final FileRequests requests = new FileRequests(this::answer);
    private volatile boolean away;
    public final Path folder;
    public final MemoryFiles files;

    public FakeFiles() throws IOException {
        this(Files.createTempDirectory(Path.of("/dev/shm"), "belt-files-"));
    }

    public FakeFiles(Path folder) {
        this.folder = folder;
        this.files = new MemoryFiles(folder, requests);
    }

    /// @param template empty for none
    public FakeFiles with(String id, String template, String content) {
        var bytes = Bytes.of(content.getBytes(StandardCharsets.UTF_8));
        stored.put(id, new FileReply(new TaskId(""), id, template, bytes, ""));
        return this;
    }

    public FakeFiles with(SecretValues values) {
        var bytes = Bytes.of(RecordCodec.of(SecretValues.class).encode(values));
        stored.put(
                SecretValues.FILE, new FileReply(new TaskId(""), SecretValues.FILE, "", bytes, ""));
        return this;
    }

    /// Sets whether the leader is unreachable.
    public void away(boolean yes) {
        away = yes;
    }

    private boolean answer(Message message) {
        if (away || !(message instanceof TaskMessage.FileRequest(var task, var id))) {
            return false;
        }
        FileReply known = stored.get(id);
        requests.received(
                known == null
                        ? new FileReply(task, id, "", Bytes.empty(), "task has no secret " + id)
                        : new FileReply(task, id, known.template(), known.content(), ""));
        return true;
    }

    @Override
    public void close() throws IOException {
        Files.delete(folder); // all its files were removed
    }
}
