package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Fanout;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.RequestProblem;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.hostkey.KnownHosts;
import belt.provision.ssh.key.SshPublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/// `--strict-host-keys`: trusts no key that the operator has not checked. On the first unknown machine it fetches the
/// keys of the whole group, so that one question covers all machines that answer; machines that boot later get a later
/// question. Without a terminal unknown machines are rejected.
final class StrictFirstContact implements FirstContact {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final Environment.Terminal terminal;
    private final Prompt prompt;
    private final int parallel;
    private final KnownHosts known;
    private final List<SshTarget> group;

    /// Held while the operator is asked: other threads wait for the answer.
    private final ReentrantLock asking = new ReentrantLock();

    private final Map<Met, Boolean> answers = new HashMap<>();

    /// A machine and the key that it showed.
    private record Met(SshTarget target, SshPublicKey key) {
        @Override
        public String toString() {
            return target.describe() + "  " + key.type() + " " + key.fingerprint();
        }
    }

    /// @param group all machines that the invocation may log in to
    StrictFirstContact(
            Environment.Terminal terminal,
            Prompt prompt,
            int parallel,
            KnownHosts known,
            Collection<SshTarget> group) {
        this.terminal = terminal;
        this.prompt = prompt;
        this.parallel = parallel;
        this.known = known;
        this.group = List.copyOf(group);
    }

    @Override
    public boolean accept(SshTarget target, SshPublicKey key) {
        var met = new Met(target, key);
        if (!terminal.interactive()) {
            throw new BeltException.Refused(
                            SshProblem.HOST_KEY_UNKNOWN,
                            "cannot confirm an unknown host key without a terminal: " + met)
                    .withDetail(
                            "--strict-host-keys is set; without it, the first key that a machine presents is pinned")
                    .withRemedy("belt ssh --strict-host-keys " + target.node() + " true"); // asks
        }
        asking.lock();
        try {
            if (!answers.containsKey(met)) {
                ask(met);
            }
            if (!answers.getOrDefault(met, false)) {
                throw new BeltException.Refused(
                        RequestProblem.CONFIRM, "its host key was not confirmed: " + met);
            }
            return true;
        } finally {
            asking.unlock();
        }
    }

    private void ask(Met first) {
        var all = new ArrayList<Met>(List.of(first));
        meetOthers(first.target()).stream()
                .filter(each -> !answers.containsKey(each))
                .forEach(all::add);
        all.sort(Comparator.comparingInt(this::place)); // not in the order of replies
        String question =
                all.size() == 1
                        ? "first connection to " + first + "\nTrust this host key?"
                        : all.stream()
                                .map(each -> "\n  " + each)
                                .collect(
                                        Collectors.joining(
                                                "",
                                                "first connection to " + all.size() + " machines:",
                                                "\nTrust these host keys?"));
        boolean yes = prompt.ask(question);
        all.forEach(each -> answers.put(each, yes));
    }

    private int place(Met met) {
        return group.indexOf(met.target());
    }

    /// Fetches the keys of all machines that are not pinned and answer now, without logging in.
    private Collection<Met> meetOthers(SshTarget first) {
        Queue<Met> met = new ConcurrentLinkedQueue<>();
        FirstContact look =
                (target, key) -> {
                    met.add(new Met(target, key));
                    return false;
                };
        var client = new SshClient(new SshClient.Settings(List.of(), known, look, POLL_INTERVAL));
        List<Fanout.Job<Boolean>> looks =
                group.stream()
                        .filter(target -> !target.equals(first) && known.keysOf(target).isEmpty())
                        .map(target -> new Fanout.Job<>(target.node(), () -> look(client, target)))
                        .toList();
        try {
            new Fanout(parallel).run(looks); // silent ones are checked later
            return met;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BeltException.Refused(
                    CoreProblem.INTERRUPTED, "interrupted while checking host keys", e);
        }
    }

    private static boolean look(SshClient client, SshTarget target) throws InterruptedException {
        client.connect(target).close();
        return true;
    }
}
