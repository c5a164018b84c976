package belt.operations.access.ssh;

import belt.provision.ssh.Logins;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshIdentity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Offers a machine only the keys under test. Jump hosts also get their usual keys, so that their refusal is not mistaken for the machine's.
final class ProbeLogins implements Logins {
    private final Logins usual;
    private final Function<String, List<SshIdentity>> tested;
    private final List<SshIdentity> retiring;

    /// The original of each jump host. They are renamed because a jump host can also be a machine under test.
    private final Map<SshTarget, SshTarget> hops = new ConcurrentHashMap<>();

    /// @param tested the keys by the name of a machine or jump host
    /// @param retiring usual keys on which jump hosts must not depend
    ProbeLogins(
            Logins usual, Function<String, List<SshIdentity>> tested, List<SshIdentity> retiring) {
        this.usual = usual;
        this.tested = tested;
        this.retiring = retiring;
    }

    @Override
    public SshTarget route(SshTarget target) {
        return renameHops(usual.route(target));
    }

    private SshTarget renameHops(SshTarget target) {
        SshTarget hop = target.jump();
        if (hop == null) {
            return target;
        }
        SshTarget renamed =
                renameHops(
                        new SshTarget(
                                "jump host " + hop.node(),
                                hop.host(),
                                hop.port(),
                                hop.user(),
                                hop.jump()));
        hops.put(renamed, hop);
        return target.via(renamed);
    }

    @Override
    public List<SshIdentity> identities(SshTarget target) {
        SshTarget hop = hops.get(target);
        if (hop == null) {
            return tested.apply(target.node());
        }
        return Stream.concat(
                        tested.apply(hop.node()).stream(),
                        usual.identities(hop).stream().filter(key -> !retiring.contains(key)))
                .toList();
    }
}
