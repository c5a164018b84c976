package belt.operations.up;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.Nodes;
import belt.provider.Machine;
import belt.provision.problem.ProvisionProblem;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.connect.SshProblem;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Finds dead and frozen machines within seconds, whereas provisioning would wait for them to boot.
final class SshCheck {
    private static final int MAX_PARALLEL = 64;

    /// Among many broken machines some always hang, so every command would pay for a generous limit.
    private static final int MANY = 16;

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SHORT_COMMAND_TIMEOUT = Duration.ofSeconds(3);
    private static final String BOOTED =
            "# cloud-init status\n[ ! -e /run/cloud-init/status.json ] || [ -e /run/cloud-init/result.json ]";

    private SshCheck() {}

    /// Finds the machines that accept connections but are frozen, or whose first boot has not ended. They are given up when no other machine
    /// has responded for a few seconds. A failed login passes, because provisioning explains it better.
    static List<Outcome<Machine>> runCommand(Supplier<ClusterSsh> ssh, List<Machine> machines)
            throws InterruptedException {
        if (machines.isEmpty()) {
            return List.of();
        }
        SshClient client = ssh.get().client(machines);
        Duration timeout = machines.size() > MANY ? SHORT_COMMAND_TIMEOUT : COMMAND_TIMEOUT;
        var outcomes = new HashMap<String, Outcome<Machine>>();
        for (int from = 0; from < machines.size(); from += MAX_PARALLEL) {
            var arrived = new LinkedBlockingQueue<Outcome<Machine>>();
            List<Thread> probes =
                    machines.stream()
                            .skip(from)
                            .limit(MAX_PARALLEL)
                            .map(each ->
                                    Thread.startVirtualThread(
                                            () -> arrived.add(probe(client, each))))
                            .toList();
            try {
                for (int i = 0; i < probes.size(); i++) {
                    Outcome<Machine> next = arrived.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
                    if (next == null) {
                        break;
                    }
                    outcomes.put(next.node(), next);
                }
            } finally {
                probes.forEach(Thread::interrupt);
            }
        }
        return machines.stream()
                .map(each -> outcomes.computeIfAbsent(each.name(), SshCheck::frozen))
                .toList();
    }

    private static Outcome<Machine> probe(SshClient client, Machine machine) {
        try (var session = client.connect(ClusterSsh.target(machine))) {
            if (session.run(RemoteCommand.of(BOOTED)).exitCode() == 1
                    && !Nodes.isExternal(machine)) {
                return new Outcome.Failed<>(
                        machine.name(),
                        new BeltException.StillRunning(
                                ProvisionProblem.BOOT_NOT_DONE,
                                machine.name() + ": cloud-init has not finished"));
            }
        } catch (BeltException _) {
            // reported by provisioning
        } catch (InterruptedException _) {
            return frozen(machine.name());
        }
        return new Outcome.Done<>(machine.name(), machine);
    }

    private static Outcome<Machine> frozen(String name) {
        return new Outcome.Failed<>(
                name,
                new BeltException.Unreachable(
                                SshProblem.NO_ANSWER,
                                name + ": accepts SSH connections but does not run commands")
                        .withDetail("belt repair waits longer for a slow machine"));
    }
}
