package belt.agent.backup;

import belt.model.TaskId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Kills the processes of a hook. The engine cannot stop an exec, so they are found by a variable that they inherit.
final class HookProcesses {
    private static final int MAX_ROUNDS = 20;

    private HookProcesses() {}

    static String marker(TaskId task) {
        return "BELT_BACKUP_TASK=" + task.value();
    }

    static void kill(TaskId task) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            // Descendants count too: su and sudo clear the environment.
            List<ProcessHandle> found =
                    ProcessHandle.allProcesses()
                            .filter(process -> isMarked(process, task))
                            .flatMap(process ->
                                    Stream.concat(Stream.of(process), process.descendants()))
                            .toList();
            if (found.isEmpty()) {
                return;
            }
            found.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static boolean isMarked(ProcessHandle process, TaskId task) {
        try {
            return ("\0"
                            + Files.readString(
                                    Path.of("/proc/" + process.pid() + "/environ"),
                                    StandardCharsets.ISO_8859_1))
                    .contains("\0" + marker(task) + "\0");
        } catch (IOException _) {
            return false; // it has ended, or is a kernel thread
        }
    }
}
