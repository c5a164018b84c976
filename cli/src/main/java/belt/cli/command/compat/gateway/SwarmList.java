package belt.cli.command.compat.gateway;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.operations.workspace.discovery.HostPort;
import java.util.Map;

/// `belt swarm list`, as `swarm list` was: one address a line.
final class SwarmList implements Command {
    private final DiscoveryOptions discovery = new DiscoveryOptions();

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.MACHINES, "swarm list", "List the engines of a classic Swarm")
                .target(Spec.Target.NONE)
                .arguments("DISCOVERY")
                .options(discovery.opt())
                .example(
                        "belt swarm list consul://10.0.0.9:8500/swarm",
                        "print one HOST:PORT per line")
                .example("belt swarm list 'nodes://10.0.0.[1:3]:2376'", "expand an address range")
                .note(
                        "DISCOVERY is nodes://HOST:PORT,…, file://PATH, consul://HOST/PATH, etcd://HOST/PATH or"
                                + " zk://HOST/PATH. The same formats work with belt import swarm.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var engines = discovery.parse(call, call.argument(0)).read();
        if (call.out().structured()) {
            call.out().list(view(), engines);
        } else {
            engines.forEach(each -> call.out().line(each.toString()));
        }
        return Exit.DONE;
    }

    private static View<HostPort> view() {
        return View.<HostPort>of("engine", HostPort::toString)
                .column("ADDRESS", HostPort::toString)
                .data(each -> Map.of("host", each.host(), "port", each.port()));
    }
}
