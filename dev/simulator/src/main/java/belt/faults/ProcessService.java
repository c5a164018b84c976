package belt.faults;

import belt.simulator.SimulationFailed;
import belt.simulator.UnixHttp;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A service whose tasks are processes on the managers: what the cluster says of them, and what runs.
///
/// @param slots how many tasks it wants
record ProcessService(int slots) {
    private static final String NAME = "slots";

    void create(UnixHttp http) throws IOException, SimulationFailed {
        http.send(
                "POST",
                "/v1.45/services/create",
                """
                {"Name":"%s","Mode":{"Replicated":{"Replicas":%d}},
                 "TaskTemplate":{"Runtime":"belt/exec","ContainerSpec":{"Command":["sleep","1000000"]},
                  "RestartPolicy":{"Condition":"any","Delay":500000000}}}
                """
                        .formatted(NAME, slots));
    }

    /// The ids of the tasks that are to run.
    Set<String> wanted(UnixHttp http) throws IOException, SimulationFailed {
        String filters = "{\"service\":[\"" + NAME + "\"],\"desired-state\":[\"running\"]}";
        var ids = new HashSet<String>();
        http.list("/v1.45/tasks?filters=" + URLEncoder.encode(filters, StandardCharsets.UTF_8))
                .forEach(task -> ids.add(task.text("ID")));
        return ids;
    }

    /// The ids of the tasks that have a process, by slot.
    Map<String, Set<String>> running() {
        var running = new TreeMap<String, Set<String>>();
        ProcessHandle.allProcesses()
                .map(process -> environment(process.pid()))
                .filter(environment -> NAME.equals(environment.get("BELT_SERVICE_NAME")))
                .forEach(environment ->
                        running.computeIfAbsent(
                                        environment.getOrDefault("BELT_TASK_SLOT", ""),
                                        _ -> new TreeSet<>())
                                .add(environment.getOrDefault("BELT_TASK_ID", "")));
        return running;
    }

    private static Map<String, String> environment(long process) {
        try {
            String text =
                    Files.readString(
                            Path.of("/proc/" + process + "/environ"), StandardCharsets.ISO_8859_1);
            return text.lines()
                    .flatMap(line -> Arrays.stream(line.split("\0")))
                    .filter(entry -> entry.startsWith("BELT_"))
                    .map(entry -> entry.split("=", 2))
                    .filter(entry -> entry.length == 2)
                    .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1], (a, _) -> a));
        } catch (IOException e) {
            return Map.of(); // it has ended
        }
    }
}
