package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Call;
import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.cli.command.Spec;
import belt.cli.command.Tree;
import belt.cli.hosts.ChangeGate.Change;
import belt.cli.term.Interrupts;
import belt.cli.term.Signal;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The ways in which an operation ends too early, and what an operator who reads belt's words does then.
enum Interruption {
    /// The operator presses Ctrl-C, and later types the command that belt printed.
    CTRL_C,

    /// belt is gone: nothing more of it arrives anywhere. Later `belt op ls` shows the operation, and `belt op attach` continues.
    KILL;

    private static final Pattern TO_GO_ON =
            Pattern.compile("belt: interrupted; to continue: belt (.*)");

    /// Runs a command until one of its changes, which still takes effect.
    ///
    /// @return the words that continue
    String cut(HostedCluster cluster, String line, Change at) {
        Ended ended =
                interrupt(
                        cluster,
                        line,
                        at,
                        () ->
                                cluster.await(
                                        "its record", () -> !cluster.openOperations().isEmpty()));
        return this == KILL ? attach(cluster) : printed(ended.exit(), ended.err());
    }

    record Ended(int exit, String err) {}

    /// The same for a command that leaves no record to continue.
    Ended interrupt(HostedCluster cluster, String line, Change at, Runnable beforeKill) {
        BeltRun run = cluster.operator();
        var interrupts = new CompletableFuture<Interrupts>();
        run.tree = new Tree(List.of(new Tapped(run.tree, interrupts)));
        if (this == KILL) { // so that the minute of silence is over at once
            run.clock = Clock.offset(Clock.systemUTC(), Duration.ofMinutes(-2));
        }
        var reached = new CompletableFuture<Change>();
        cluster.gate().reset();
        cluster.gate()
                .at(
                        at,
                        () -> {
                            if (this == KILL) {
                                beforeKill.run();
                                cluster.gate().shut();
                            }
                            Signal.ctrlC(interrupts.join()); // after KILL, only to end its threads
                            reached.complete(at);
                        });
        int exit = run.run(HostedCluster.words(line));
        assertThat(reached).as("%s in %s%n%s", at, cluster.gate().changes(), run.err).isCompleted();
        cluster.gate().reset();
        return new Ended(exit, run.err);
    }

    private static String printed(int exit, String err) {
        Matcher recommended = TO_GO_ON.matcher(err);
        assertThat(exit).as(err).isEqualTo(130);
        assertThat(recommended.find()).as(err).isTrue();
        return recommended.group(1);
    }

    private static String attach(HostedCluster cluster) {
        List<String> open =
                cluster.belt("op ls -o 'template={{state}} {{id}}'")
                        .out
                        .lines()
                        .filter(each -> !each.matches("(done|failed) .*|.* drain/.*"))
                        .toList();
        assertThat(open).singleElement().asString().startsWith("interrupted ");
        return "op attach " + open.getFirst().substring("interrupted ".length());
    }

    /// belt's commands; the one that runs hands out what receives its signals.
    record Tapped(Tree tree, CompletableFuture<Interrupts> interrupts) implements Catalog {
        @Override
        public List<String> names() {
            return tree.names();
        }

        @Override
        public @Nullable Command find(String name) {
            return tree.find(name).map(this::tapped).orElse(null);
        }

        private Command tapped(Command command) {
            return new Command() {
                @Override
                public Spec spec() {
                    return command.spec();
                }

                @Override
                public int run(Call call) throws InterruptedException {
                    interrupts.complete(call.interrupts());
                    return command.run(call);
                }
            };
        }
    }
}
