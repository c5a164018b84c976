package belt.cli.help;

import belt.cli.command.Spec;
import java.util.Map;
import java.util.Optional;

/// Commands of other programs and of earlier versions that do the job of a recommended one. They keep working, and only
/// `belt help compat` lists them.
final class Spellings {
    /// Each with what is recommended in its place; empty where belt has no command of its own for the job.
    private static final Map<String, String> RECOMMENDED =
            Map.ofEntries(
                    Map.entry("swarm init", "init"),
                    Map.entry("swarm join", "join"),
                    Map.entry("service logs", "logs"),
                    Map.entry("manager upgrade", "upgrade"),
                    Map.entry("node upgrade", "upgrade"),
                    Map.entry("manage", ""),
                    Map.entry("swarm list", ""),
                    Map.entry("import belt", ""),
                    Map.entry("import docker-machine", ""),
                    Map.entry("import swarm", ""),
                    Map.entry("machine active", "active"),
                    Map.entry("machine create", "create"),
                    Map.entry("machine env", "env"),
                    Map.entry("machine ip", "ip"),
                    Map.entry("machine ls", "ls"),
                    Map.entry("machine provision", "repair"),
                    Map.entry("machine regenerate-certs", "cert renew"),
                    Map.entry("machine restart", "restart"),
                    Map.entry("machine rm", "rm"),
                    Map.entry("machine scp", "scp"),
                    Map.entry("machine ssh", "ssh"),
                    Map.entry("machine start", "start"),
                    Map.entry("machine status", "status"),
                    Map.entry("machine stop", "stop"),
                    Map.entry("machine upgrade", "upgrade --engine"));

    private Spellings() {}

    static boolean isCompat(Spec spec) {
        return spec.group() == Spec.Group.DOCKER_MACHINE || RECOMMENDED.containsKey(spec.name());
    }

    /// The command that is recommended in place of this one, with `belt` in front.
    static Optional<String> findRecommended(Spec spec) {
        return Optional.ofNullable(RECOMMENDED.get(spec.name()))
                .filter(words -> !words.isEmpty())
                .map(words -> "belt " + words);
    }
}
