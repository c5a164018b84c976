package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An operator's shell for a cluster of local machines: `belt` is on its path, `docker` talks to node1, and
/// `on NODE …` is the docker command for another node.
final class Terminal {
    static final List<String> NODES = List.of("node1", "node2", "node3", "node4");

    private static final String MANAGERS =
            "docker node ls --format '{{.ManagerStatus}}' | sort | xargs";

    private final StringBuilder profile = new StringBuilder();
    private final Duration stallTimeout;
    private @Nullable Operator operator;

    Terminal() {
        this(Running.STALL_TIMEOUT);
    }

    /// @param stallTimeout how long a script may run without printing anything new
    Terminal(Duration stallTimeout) {
        this.stallTimeout = stallTimeout;
    }

    /// Begins a new shell in an operator's folder.
    void open(Operator operator) {
        this.operator = operator;
        profile.setLength(0);
        profile.append(
                "set -eo pipefail; export CLONE='%s'; PATH=$CLONE:$PATH\n"
                        .formatted(Operator.CLONE));
    }

    /// Makes the functions of a test resource available to later scripts.
    void source(String resource) {
        profile.append(". \"$CLONE/dev/cluster-tests/src/test/resources/" + resource + "\"\n");
    }

    /// Makes the machines, node2 and node4 with the current engine. Each one's address is in a variable of its name from
    /// then on.
    void createMachines() throws InterruptedException {
        ok("belt cluster new --driver local demo; belt use demo; belt create 1gb node1 node3");
        ok("belt create --image " + Images.currentEngine() + " 1gb node2 node4");
        NODES.forEach(node -> profile.append(node + "=" + ok("belt ip " + node) + "\n"));
        profile.append(ok("belt active node1 >&2; belt env --shell bash"));
        profile.append("\non() { docker -H tcp://${!1}:2376 \"${@:2}\"; }\n");
    }

    /// Makes what is missing of a cluster of all machines with the service `web` and the image `hello:2`.
    ///
    /// @param managers 1 for node1 alone, 3 for node2 and node3 too
    void needCluster(int managers) throws InterruptedException {
        // the leader calls a node ready for some seconds after its beltd has ended
        await("for n in node{1..4}; do on $n ps >&2 && echo up; done | xargs", "up up up up");
        ok(
                """
                if ! docker node ls; then
                    docker swarm init --advertise-addr $node1
                    for n in node{2..4}; do on $n swarm join --token $(docker swarm join-token -q worker) $node1:2377; done
                fi
                for n in node{1..4}; do on $n tag hello hello:2; done
                docker service inspect web || docker service create -d --no-resolve-image --name web --replicas 2 -p 8080:80 hello
                """);
        awaitNodes();
        if (!ok("docker node ls -q -f role=manager | wc -l").equals(Integer.toString(managers))) {
            await(MANAGERS, "Leader( Reachable Reachable)?");
            ok("belt node " + (managers == 1 ? "demote" : "promote") + " node2 node3");
        }
        await(MANAGERS, managers == 1 ? "Leader" : "Leader Reachable Reachable");
        awaitReplicas("web", 2);
    }

    /// Runs a script that prepares tests, unless it has run on these machines.
    void once(String name, String script) {
        ok("[ ! -e %1$s.done ] || exit 0\n%2$s\ntouch %1$s.done".formatted(name, script));
    }

    boolean isOpen() {
        return operator != null;
    }

    Operator operator() {
        return Objects.requireNonNull(operator, "the terminal is not open");
    }

    Running begin(String script) {
        try {
            return operator().beginRun(List.of("bash", "-c", profile + script)).loggedAs(script);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Operator.Result run(String script) {
        try {
            return begin(script).end(stallTimeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /// The standard output of a script that succeeds, without blanks around it.
    String ok(String script) {
        return ending(0, script).out().strip();
    }

    /// All that a script prints which fails with this exit code.
    String fails(int code, String script) {
        Operator.Result result = ending(code, script);
        return result.out() + result.err();
    }

    private Operator.Result ending(int code, String script) {
        Operator.Result result = run(script);
        assertThat(result.code()).as("%s%n%s", script, result).isEqualTo(code);
        return result;
    }

    /// Runs a script as root on a machine.
    String ssh(String node, String script) {
        return ok("belt ssh " + node + " -- '" + script.replace("'", "'\\''") + "'");
    }

    /// Repeats a script until its whole output matches a regular expression.
    void await(String script, String expected) throws InterruptedException {
        var pattern = Pattern.compile(expected, Pattern.DOTALL);
        Operator.await(
                expected + " from " + script,
                () -> run(script),
                result -> pattern.matcher(result.out().strip()).matches());
    }

    void awaitNodes() throws InterruptedException {
        await("docker node ls --format '{{.Status}}' | grep -c Ready", "4");
    }

    void awaitReplicas(String service, int count) throws InterruptedException {
        await(
                "docker service ls -f name=" + service + " --format '{{.Replicas}}'",
                count + "/" + count);
    }
}
