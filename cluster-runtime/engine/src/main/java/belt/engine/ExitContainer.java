package belt.engine;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.core.tar.TarOutput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The container of a trial, which runs {@link ExitProgram} and depends on nothing of a user.
///
/// @param name of the container and its image; one trial at a time may use it
/// @param hostConfig what differs from the engine's defaults
record ExitContainer(EngineApi api, String name, Map<String, Object> hostConfig) {
    /// @return false if there is no program for this CPU
    boolean importImage() throws IOException, InterruptedException {
        byte[] program = ExitProgram.find(System.getProperty("os.arch", "")).orElse(null);
        if (program == null) {
            return false;
        }
        var archive = new ByteArrayOutputStream();
        var tar = new TarOutput(archive);
        tar.file("exit", 0755, Instant.EPOCH, program);
        tar.finish();
        new EngineImages(api).importArchive(name, new ByteArrayInputStream(archive.toByteArray()));
        return true;
    }

    void create() throws InterruptedException {
        Map<String, Object> body =
                Map.of("Image", name, "Cmd", List.of("/exit"), "HostConfig", hostConfig);
        api.post("/containers/create?name=" + name, JsonObject.of(body));
    }

    JsonObject start() throws InterruptedException {
        try {
            return api.post("/containers/" + name + "/start", null);
        } catch (BeltException.InvalidInput e) {
            // The engine blames the request if a program is missing, even its own runtime.
            throw new BeltException.OperationFailed(
                    EngineProblem.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    int awaitExitCode() throws InterruptedException {
        return (int) api.post("/containers/" + name + "/wait", null).number("StatusCode");
    }

    /// Removes the container and the image, if they exist.
    void remove() throws InterruptedException {
        for (String path : List.of("/containers/" + name + "?force=1", "/images/" + name)) {
            try {
                api.delete(path);
            } catch (BeltException.NotFound | BeltException.Conflict _) {
                // It is gone, or about to be.
            }
        }
    }
}
