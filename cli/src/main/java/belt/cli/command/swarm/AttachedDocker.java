package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.client.ConnectionWatch;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.provider.Machine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks the result of a Docker CLI that attaches to a container. The CLI can take a lost connection for the end of the output.
record AttachedDocker(Call call, Apis apis, Machine machine) {
    /// @param words the arguments of docker
    /// @throws BeltException.Unreachable if docker reports success although the connection to the node was lost
    int run(List<String> words, Execution.Work docker) throws InterruptedException {
        try (ConnectionWatch watch = DockerWords.mayAttach(words) ? findWatch() : null) {
            int code = docker.run();
            if (code == 0 && watch != null) {
                watch.requireUnbroken();
            }
            return code;
        }
    }

    private @Nullable ConnectionWatch findWatch() {
        try {
            return apis.of(machine).processes().watch();
        } catch (BeltException e) {
            call.out().detail("cannot watch the connection: " + e.getMessage());
            return null;
        }
    }
}
