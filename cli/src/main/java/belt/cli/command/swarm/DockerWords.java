package belt.cli.command.swarm;

import java.util.List;
import java.util.Set;

/// What a docker command line is about.
final class DockerWords {
    /// Options before docker's command that have a value of their own.
    private static final Set<String> WITH_VALUE =
            Set.of(
                    "--config",
                    "-c",
                    "--context",
                    "-H",
                    "--host",
                    "-l",
                    "--log-level",
                    "--tlscacert",
                    "--tlscert",
                    "--tlskey");

    private static final Set<String> FOR_MANAGERS =
            Set.of("node", "service", "stack", "swarm", "secret", "config");

    private static final Set<String> ATTACHING = Set.of("attach", "exec", "run", "start");

    private DockerWords() {}

    /// Docker's command, as `ps`; empty if there is none.
    static String command(List<String> words) {
        for (int at = 0; at < words.size(); at++) {
            String word = words.get(at);
            if (!word.startsWith("-")) {
                return word;
            }
            if (WITH_VALUE.contains(word)) {
                at++;
            }
        }
        return "";
    }

    /// Whether any manager can answer. All other commands are about one engine: its containers, images and volumes.
    static boolean areForManagers(List<String> words) {
        return FOR_MANAGERS.contains(command(words));
    }

    /// Whether the command can attach to the streams of a container. All other streams have HTTP's framing.
    static boolean mayAttach(List<String> words) {
        String command = command(words);
        return ATTACHING.contains(command)
                || (Set.of("container", "compose").contains(command)
                        && words.stream().anyMatch(ATTACHING::contains));
    }
}
