package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.operations.access.ssh.ClusterSsh;
import belt.provider.Machine;

/// `belt ip`: only the address on stdout, since scripts use it in `$(…)`.
final class Ip implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.MACHINES, "ip", "Print the IP addresses of machines")
                .target(Spec.Target.MACHINES)
                .arguments("SELECTOR…")
                .example("belt ip node2", "print node2's address")
                .example("ssh root@$(belt ip node2)", "use the address in another command")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        for (Machine machine : call.selection().of(call.arguments())) {
            String address = ClusterSsh.target(machine).host();
            call.out()
                    .result(Result.of("machine", machine.name()).with("address", address), address);
        }
        return Exit.DONE;
    }
}
