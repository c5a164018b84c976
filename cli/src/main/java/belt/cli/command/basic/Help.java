package belt.cli.command.basic;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.help.CommandHelp;
import belt.cli.help.Overview;
import belt.cli.help.Topics;
import java.util.Optional;

/// `belt help`.
final class Help implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.BELT, "help", "Explain a command, a topic or a problem code")
                .arguments("[TOPIC…]")
                .example("belt help commands", "all commands")
                .example("belt help selectors", "how nodes are named and chosen")
                .example("belt help cluster new", "a command")
                .example("belt help pattern.invalid", "the code in brackets behind an error")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        String topic = String.join(" ", call.arguments());
        var overview = new Overview(call.tree(), call.io());
        Optional<Command> command = call.tree().find(topic);
        String text =
                switch (topic) {
                    case "" -> overview.text("");
                    case "commands" -> overview.commands();
                    case "compat" -> overview.compat();
                    case "topics" -> Topics.list();
                    default ->
                            command.isPresent()
                                    ? CommandHelp.text(command.get().spec())
                                    : call.tree().isGroup(topic)
                                            ? overview.text(topic)
                                            : Topics.text(topic);
                };
        call.io().out().print(text);
        return Exit.DONE;
    }
}
