package belt.cli.command.basic;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.help.CommandHelp;
import belt.cli.help.ManualPages;
import belt.cli.help.Overview;
import belt.cli.help.Topics;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import java.util.ArrayList;
import java.util.Optional;

/// `belt help`.
final class Help implements Command {
    private static final int MAX_WIDTH = 120;

    private final Opt<Boolean> search =
            Opt.flag("-k, --search").help("search the manual for these words");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.BELT,
                        "help",
                        "Show help for a command, manual page or problem code")
                .target(Spec.Target.NONE)
                .arguments("[TOPIC…]")
                .options(search)
                .example("belt help topics", "list the topics and manual pages")
                .example("belt help https", "read a manual page")
                .example("belt help --search reverse proxy", "search the manual")
                .example("belt help cluster new", "show help for a command")
                .example("belt help pattern.invalid", "explain the code at the end of an error")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        String topic = String.join(" ", call.arguments());
        call.io().out().print(call.has(search) ? searchResults(topic) : text(call, topic));
        return Exit.DONE;
    }

    private static String text(Call call, String topic) {
        var overview = new Overview(call.tree(), call.io());
        return switch (topic) {
            case "" -> overview.text("");
            case "commands" -> overview.commands();
            case "compat" -> overview.compat();
            case "topics" -> Topics.list();
            default -> named(call, overview, topic);
        };
    }

    /// If a command or topic has a manual page of the same name, the page follows its help.
    private static String named(Call call, Overview overview, String topic) {
        var parts = new ArrayList<String>();
        Optional<Command> command = call.tree().find(topic);
        if (command.isPresent()) {
            parts.add(CommandHelp.text(command.get().spec()));
        } else if (call.tree().isGroup(topic)) {
            parts.add(overview.text(topic));
        } else if (Topics.NAMES.contains(topic)) {
            parts.add(Topics.text(topic));
        }
        int columns = call.io().terminals().out() ? call.io().columns().getAsInt() : 0;
        int width = columns > 0 ? Math.min(columns, MAX_WIDTH) : MAX_WIDTH;
        var manual = new ManualPages();
        manual.find(topic, width).ifPresent(parts::add);
        return parts.isEmpty() ? Topics.problem(topic, manual, width) : String.join("\n", parts);
    }

    private static String searchResults(String query) {
        if (query.isBlank()) {
            return Topics.list();
        }
        String results = new ManualPages().search(query);
        if (results.isEmpty()) {
            throw new BeltException.InvalidInput(
                            CliProblem.UNKNOWN_TOPIC,
                            "no section of the manual contains '" + query + "'")
                    .withRemedy("belt help topics");
        }
        return results + "\nRun belt help PAGE to read one of these pages.\n";
    }
}
