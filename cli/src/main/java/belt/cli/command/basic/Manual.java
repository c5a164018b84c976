package belt.cli.command.basic;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.manual.ManPage;

/// `belt manual`, with which a package of belt gets its man page.
final class Manual implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.BELT, "manual", "Print the man page")
                .target(Spec.Target.NONE)
                .example("belt manual | man -l -", "open the man page")
                .unrecorded()
                .hide();
    }

    @Override
    public int run(Call call) {
        call.io().out().print(ManPage.of(call.tree()));
        return Exit.DONE;
    }
}
