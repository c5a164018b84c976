package belt.cli.command.basic;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.View;

/// `belt expand`.
final class Expand implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.MACHINES, "expand", "Expand patterns into a list of names")
                .target(Spec.Target.NONE)
                .arguments("PATTERN…")
                .example("belt expand 'node[1:4]'", "print node1 to node4, one per line")
                .example(
                        "belt expand '{sgp1,nyc3}-w[01:10:3]'",
                        "print every combination, with leading zeros")
                .example("belt expand 'node[1:4]' -o json", "print JSON")
                .note("For the pattern syntax, see belt help selectors.")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        var names = call.names(call.arguments());
        if (call.out().structured()) {
            call.out()
                    .list(
                            View.<String>of("name", name -> name)
                                    .column("NAME", name -> name)
                                    .unsorted(),
                            names);
        } else {
            names.forEach(call.out()::line);
        }
        return Exit.DONE;
    }
}
