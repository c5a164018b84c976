package belt.cli;

import java.util.Map;
import java.util.Optional;

/// Words of other programs for what belt calls something else, where no similar word of belt's is meant.
final class ForeignWords {
    private static final Map<String, String> COMMANDS =
            Map.ofEntries(
                    Map.entry("drain", "belt node drain NODE"),
                    Map.entry("run", "belt service create IMAGE"),
                    Map.entry("ps", "belt service ps SERVICE"),
                    Map.entry("scale", "belt service scale SERVICE=2"),
                    Map.entry("compose pause", "belt compose stop"),
                    Map.entry("compose ls", "belt stack ls"),
                    Map.entry("context", "belt cluster ls"),
                    Map.entry("nodes", "belt node ls"),
                    Map.entry("volume create", "belt docker volume create"),
                    Map.entry("volume inspect", "belt docker volume inspect VOLUME"),
                    Map.entry("images", "belt image ls"),
                    Map.entry("image inspect", "belt docker image inspect IMAGE"),
                    Map.entry("image build", "belt docker image build FOLDER"),
                    Map.entry("container", "belt docker container ls"),
                    Map.entry("swarm ls", "belt node ls"),
                    Map.entry("swarm node", "belt node ls"),
                    Map.entry("swarm ps", "belt node ps"),
                    Map.entry("swarm unlock", "belt --host MANAGER docker swarm unlock"),
                    Map.entry("swarm unlock-key", "belt docker swarm unlock-key"),
                    Map.entry("swarm update", "belt docker swarm update"),
                    Map.entry("cluster create", "belt cluster new NAME"),
                    // classic Swarm
                    Map.entry("swarm manage", "belt manage"),
                    Map.entry("swarm create", "belt swarm join-token worker"),
                    // swarmctl
                    Map.entry("cluster inspect", "belt docker info"),
                    Map.entry("cluster unlock-key", "belt docker swarm unlock-key"),
                    Map.entry("node activate", "belt node update --availability active NODE"),
                    Map.entry("node pause", "belt node update --availability pause NODE"),
                    Map.entry("task", "belt node ps"),
                    Map.entry("task ls", "belt node ps"),
                    Map.entry("task inspect", "belt docker inspect TASK"),
                    Map.entry("task rm", "belt service update --force SERVICE"));

    private ForeignWords() {}

    /// Finds belt's command for such words.
    ///
    /// @param words one or two, as written behind `belt`
    static Optional<String> find(String words) {
        return Optional.ofNullable(COMMANDS.get(words));
    }
}
