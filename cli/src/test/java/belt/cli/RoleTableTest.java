package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Runs every command with every role, in a healthy and in a failing cluster, and compares the exit codes with the tables in
/// `src/test/resources/roles`, which `-Dgolden.update` rewrites. Machines have no SSH here, so admin and owner only plan their changes.
@Tag("full")
@TestMethodOrder(MethodOrderer.MethodName.class)
class RoleTableTest {
    /// They start another program, serve until they are interrupted, or need a cloud or an engine.
    private static final Set<String> NOT_RUN =
            Set.of(
                    "docker",
                    "manage",
                    "shell",
                    "dashboard",
                    "port-forward",
                    "compose build",
                    "compose cp",
                    "compose kill",
                    "compose pull",
                    "compose run",
                    "compose top",
                    "image pull",
                    "image push",
                    "account add");

    /// These replace the lines of {@link CommandLines} that do not fit this cluster, or do not wait for their tasks.
    private static final String LINES =
            """
            why web
            why node2
            stack deploy --resolve-image never -c shop.yaml shop
            compose up -d -f shop.yaml -p shop
            service rollback --detach old_web
            service scale web=2
            service update --image hello:2 web
            compose exec -p old web true
            undo 4
            init node1
            join node1
            swarm init node1
            plan stop node1
            cluster restore saved.backup node1
            events --since 1m --until 0s
            monitor up --detach node1
            monitor push http://127.0.0.1:1/write
            firewall plan --admin-cidr 127.0.0.1
            firewall apply --admin-cidr 127.0.0.1
            swarm list nodes://127.0.0.1
            resize 1gb node1
            rm node1
            start node1
            stop node1
            restart node1
            machine kill node1
            machine restart node1
            machine rm node1
            machine start node1
            machine stop node1
            swarm leave --force node1
            node upgrade node1
            up demo.yaml
            use
            active
            ls
            doctor node1
            create 512mb --bare web9
            provider check fake
            machine env node1
            """;

    @TempDir private Path top;

    private static List<String> linesOf(String command) {
        List<String> own =
                LINES.lines()
                        .filter(line ->
                                new CommandLines.Row(CommandLines.Kind.READS, line)
                                        .command()
                                        .equals(command))
                        .toList();
        return own.isEmpty() ? List.of(rowOf(command).line()) : own;
    }

    private static CommandLines.Row rowOf(String command) {
        return CommandLines.ROWS.stream()
                .filter(row -> row.command().equals(command))
                .min(Comparator.comparing(CommandLines.Row::kind))
                .orElseThrow();
    }

    @Test
    void healthy() throws IOException {
        check("healthy", false);
    }

    @Test
    @Tag("full")
    void failing() throws IOException {
        check("failing", true);
    }

    private void check(String name, boolean failing) throws IOException {
        var table = new StringBuilder("metrics\tread\tdeploy\tadmin\towner\tcommand\n");
        var faults = new ArrayList<String>();
        var world = new RoleWorld(Files.createTempDirectory(top, name), failing);
        try {
            for (String command : new TreeSet<>(Belt.tree().names())) {
                if (NOT_RUN.contains(command)) {
                    table.append("-\t".repeat(5)).append(command).append('\n');
                    continue;
                }
                for (String line : linesOf(command)) {
                    long before = world.changeCount();
                    table.append(row(world, rowOf(command).kind(), line, faults));
                    if (world.changeCount() != before) {
                        world.close();
                        world = new RoleWorld(Files.createTempDirectory(top, name), failing);
                    }
                }
            }
        } finally {
            world.close();
        }
        Path golden = Path.of("src/test/resources/roles", name + ".tsv");
        if (System.getProperty("golden.update") != null) {
            Files.writeString(golden, table);
        }
        assertThat(faults).isEmpty();
        assertThat(golden).hasContent(table.toString());
    }

    private static String row(
            RoleWorld world, CommandLines.Kind kind, String line, List<String> faults)
            throws IOException {
        boolean plans = kind != CommandLines.Kind.READS && kind != CommandLines.Kind.REFUSES;
        var exits = new LinkedHashMap<String, Integer>();
        for (String role : List.of(RoleWorld.OWNER, "admin", "metrics", "read", "deploy")) {
            boolean privileged = role.equals(RoleWorld.OWNER) || role.equals("admin");
            long before = world.changeCount();
            RoleWorld.Outcome outcome =
                    world.run(role, (plans && privileged ? "--plan " : "") + line);
            exits.put(role, outcome.exit());
            boolean denied =
                    outcome.exit() == Exit.NO_CREDENTIALS
                            || outcome.output().contains("operator.no-ca");
            String what = role + ": " + line + "\n" + outcome.output();
            if (world.changeCount() != before
                    && (denied || !role.equals("deploy"))
                    && !privileged) {
                faults.add("changed the cluster without permission: " + what);
            }

            if (outcome.exit() == Exit.BUG) {
                faults.add("crashed: " + what);
            }
            if (role.equals("admin")
                    && !Objects.equals(exits.get(RoleWorld.OWNER), outcome.exit())) {
                faults.add("differs from the owner: " + what);
            }
        }
        return RoleWorld.ROLES.stream()
                        .map(role -> exits.get(role) + "\t")
                        .collect(Collectors.joining())
                + exits.get(RoleWorld.OWNER)
                + "\t"
                + line
                + "\n";
    }

    @Test
    void nothingIsDeniedOnlyBecauseTheClusterFails() throws IOException {
        assertThat(denials("failing")).isSubsetOf(denials("healthy"));
    }

    private static List<String> denials(String table) throws IOException {
        var denials = new ArrayList<String>();
        for (String line :
                Files.readAllLines(Path.of("src/test/resources/roles", table + ".tsv"))) {
            List<String> cells = List.of(line.split("\t", -1));
            for (int i = 0; i < RoleWorld.ROLES.size(); i++) {
                // operator.no-ca is a denial with the exit code of invalid input.
                if (cells.get(i).equals(Integer.toString(Exit.NO_CREDENTIALS))
                        || cells.get(i).equals(Integer.toString(Exit.BAD_INPUT))) {
                    denials.add(RoleWorld.ROLES.get(i) + ": " + cells.getLast());
                }
            }
        }
        return denials;
    }
}
