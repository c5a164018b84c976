package belt.cli.help;

import belt.cli.command.Spec;
import belt.cli.command.Tree;
import belt.cli.term.Io;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.stream.Stream;

/// The lists of commands: what `belt` alone prints, `belt GROUP`, `belt help commands` and `belt help compat`.
///
/// @param tree the commands
/// @param io where to look whether a cluster exists
public record Overview(Tree tree, Io io) {
    private static final int INDENT = 26;

    /// The first words that most work needs, by what one wants to do.
    private static final String FRONT =
            """
            belt: run a Compose project on a few servers, or operate a fleet of thousands

            start here
              up          Deploy the Compose project or belt.yaml in this directory
              down        Remove the cluster and all its machines

            run applications
              compose     Run a Docker Compose project
              stack       Deploy Compose files as Swarm stacks
              service     Create, scale, update and roll back services
              secret      Manage passwords and keys for services
              volume      Move, back up and restore volumes
              exec        Run a command in a container or on machines
              docker      Run the Docker CLI against the cluster

            build a fleet from ranges
              create      Create machines: belt create 4gb 'node[1:100]'
              swarm       Start a cluster and join nodes: belt swarm join node1 'node[2:100]'
              tune        Tune the kernel for the size of the cluster
              active      Select the node that receives your requests
              ls          List machines
              ip          Print a machine's IP address
              ssh         Log in to a machine
              rm          Remove machines

            monitor and troubleshoot
              dashboard   Show a live overview of the cluster
              why         Explain why tasks are not running
              logs        Show service and node logs
              doctor      Diagnose node and network problems

            maintain the cluster
              upgrade     Upgrade managers and workers while services keep running
              repair      Reprovision nodes to fix their configuration
              node        List, drain, promote and replace nodes
              cluster     List, back up and restore clusters

            Run belt COMMAND --help for help with a command, or belt help CODE for help with an error.
            Run belt help commands to list all commands, or belt help topics to browse the manual.
            Run belt help compat to list the commands from Docker Machine, Swarm and belt 2016.
            """;

    /// @param group a first word, to show its commands only; empty for the front page
    public String text(String group) {
        if (!group.isEmpty()) {
            return commandsOf(group);
        }
        return Files.isDirectory(io.directory().resolve(".belt"))
                ? FRONT
                : FRONT
                        + "\nThis directory has no cluster yet. To try belt on this machine, run as root: belt up quickstart\n";
    }

    /// Every recommended command.
    public String commands() {
        var text = new StringBuilder();
        var groups = new EnumMap<Spec.Group, List<Spec>>(Spec.Group.class);
        shown().filter(spec -> !Spellings.isCompat(spec))
                .forEach(spec ->
                        groups.computeIfAbsent(spec.group(), _ -> new ArrayList<>()).add(spec));
        groups.forEach((group, specs) -> {
            text.append(group.title()).append('\n');
            specs.forEach(spec -> row(text, spec.name(), spec.summary()));
            text.append('\n');
        });
        return text
                + "Run belt COMMAND --help for details, or belt help compat for compatibility commands.\n";
    }

    /// The other commands, each with the recommended one.
    public String compat() {
        var text =
                new StringBuilder(
                        "supported commands from Docker Machine, Swarm and earlier versions of belt\n");
        shown().filter(Spellings::isCompat)
                .sorted(Comparator.comparing(Spec::name))
                .forEach(spec ->
                        row(
                                text,
                                spec.name(),
                                Spellings.findRecommended(spec)
                                        .map(other -> "recommended: " + other)
                                        .orElse(spec.summary())));
        return text
                + "\nlist and remove are aliases for ls and rm. You can also prefix a command with swarmctl.\n";
    }

    private Stream<Spec> shown() {
        return tree.names().stream()
                .map(name -> tree.find(name).orElseThrow().spec())
                .filter(spec -> !spec.hidden());
    }

    private String commandsOf(String group) {
        var text = new StringBuilder();
        text.append("commands for belt ").append(group).append('\n');
        for (String name : tree.names()) {
            if (name.startsWith(group + " ")) {
                Spec spec = tree.find(name).orElseThrow().spec();
                if (!spec.hidden()) {
                    row(text, spec.name(), spec.summary());
                }
            }
        }
        text.append("\nbelt ").append(group).append(" COMMAND --help shows help for a command.\n");
        return text.toString();
    }

    private static void row(StringBuilder text, String name, String what) {
        text.append("  ").append(name).append(" ".repeat(Math.max(2, INDENT - name.length())));
        text.append(what).append('\n');
    }
}
