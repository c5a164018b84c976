package belt.cli.command.play;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.inventory.MachineInventory;
import belt.cli.problem.CliProblem;
import belt.cli.term.Io;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.ShellWords;
import belt.core.json.Json;
import belt.operations.access.AccessWiring;
import belt.operations.workspace.invocation.Programs;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.inventory.HostPattern;
import belt.playbooks.inventory.Inventory;
import belt.playbooks.parse.AnsibleConfig;
import belt.provider.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `belt play --ansible`: the installed `ansible-playbook` runs the playbook on the cluster's machines.
///
/// @param inventories the operator's own; belt's comes after them, so that its addresses and logins win
/// @param limit the pattern of `--limit`
/// @param runs false if Ansible only reads or lists
record AnsibleRun(
        Call call,
        AnsibleConfig config,
        List<Path> inventories,
        Optional<String> limit,
        boolean runs) {
    private static final String PROGRAM = "ansible-playbook";
    private static final String DEFAULT_SSH_ARGS = "-C -o ControlMaster=auto -o ControlPersist=60s";

    /// The operator's command line with `--ansible`.
    static String instead(Call call) {
        List<String> words = call.invocation().command();
        return "belt play --ansible " + ShellWords.join(words.subList(1, words.size()));
    }

    /// Those of these options that the command line has, each as one word.
    private List<String> given(List<Opt<?>> wanted) {
        List<String> all = call.invocation().command();
        Iterator<String> words = all.subList(1, all.size() - call.arguments().size()).iterator();
        var given = new ArrayList<String>();
        while (words.hasNext()) {
            String word = words.next();
            String name = word.split("=", 2)[0];
            boolean valued =
                    call.spec().options().stream()
                            .anyMatch(option ->
                                    option.longName().equals(name) && option.takesNextWord());
            String whole = valued ? word + "=" + words.next() : word;
            if (!whole.equals(name + "=false") || valued) {
                wanted.stream()
                        .filter(option -> option.longName().equals(name))
                        .forEach(_ -> given.add(whole));
            }
        }
        return given;
    }

    /// @param same the options that Ansible has under the same names
    /// @return Ansible's exit code
    int run(List<Opt<?>> same) throws InterruptedException {
        for (Opt<?> own : List.<Opt<?>>of(Globals.CANARY, Globals.MAX_FAIL)) {
            if (call.given(own)) {
                throw new BeltException.InvalidInput(
                        CliProblem.BAD_ARGUMENTS,
                        "Ansible does not support "
                                + own.longName()
                                + ": set serial and max_fail_percentage in the play");
            }
        }
        Path program =
                Programs.find(call.io().environment(), PROGRAM)
                        .orElseThrow(() ->
                                new BeltException.NotFound(
                                                PlaybookProblem.NO_ANSIBLE,
                                                PROGRAM + " is not on the PATH")
                                        .withRemedy("apt-get install ansible"));
        boolean hasCluster = call.find(Globals.CONTEXT).or(call.workspace()::active).isPresent();
        List<Machine> all = hasCluster ? call.cluster().inventory().machines() : List.of();
        List<Machine> chosen = chosen(all);
        return Execution.of(
                        call,
                        PlannedChange.update(
                                "playbook", call.argument(0), Phrase.note("by " + PROGRAM)))
                .binding(chosen.stream().map(Machine::name).toList())
                .noting(() -> Play.noteFiles(call))
                .exit(() -> {
                    var line = new ArrayList<>(List.of(program.toString()));
                    line.addAll(given(same));
                    line.addAll(Collections.nCopies(call.find(Globals.VERBOSE).orElse(0), "-v"));
                    if (runs && !chosen.isEmpty()) {
                        pin(chosen);
                    }
                    return run(line, all, chosen);
                });
    }

    /// Without a selector only the plays for `localhost` run, unless something else chooses.
    private List<Machine> chosen(List<Machine> all) throws InterruptedException {
        List<String> selectors = call.arguments().subList(1, call.arguments().size());
        if (!selectors.isEmpty()) {
            return call.selection().of(selectors);
        }
        if (!runs || limit.isPresent() || !inventories.isEmpty()) {
            return all;
        }
        if (!all.isEmpty()) {
            call.out()
                    .warn(
                            "no SELECTOR specified: running only plays for localhost; add @all to include all machines");
        }
        return List.of();
    }

    /// Ansible accepts only host keys that are pinned. A machine that does not answer is its to report.
    private void pin(List<Machine> machines) throws InterruptedException {
        var ssh = new AccessWiring(call.invocation()).ssh();
        List<Fanout.Job<Boolean>> jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(
                                        machine.name(),
                                        () -> {
                                            ssh.meet(machine);
                                            return true;
                                        }))
                        .toList();
        for (Outcome<Boolean> outcome : new Fanout(call.get(Globals.PARALLEL)).run(jobs)) {
            if (outcome instanceof Outcome.Failed<Boolean>(_, var problem)) {
                call.out().warn(String.valueOf(problem.getMessage()));
            }
        }
    }

    private int run(List<String> options, List<Machine> known, List<Machine> chosen)
            throws InterruptedException {
        // Ansible refuses a limit that leaves none of the inventory's hosts
        List<Machine> all = chosen.isEmpty() ? List.of() : known;
        Inventory machines =
                all.isEmpty() ? Inventory.of(List.of()) : MachineInventory.of(call, all, true);
        try {
            Path folder = Files.createTempDirectory("belt-ansible");
            Path hosts = folder.resolve("hosts.json");
            Path limited = folder.resolve("limit");
            try {
                var line = new ArrayList<>(options);
                inventories.forEach(file -> line.add("--inventory=" + file));
                line.add(
                        "--inventory=" + Files.writeString(hosts, Json.pretty(document(machines))));
                List<String> patterns = patterns(all, chosen);
                if (!patterns.isEmpty()) {
                    line.add("--limit=@" + Files.writeString(limited, String.join("\n", patterns)));
                }
                line.add(call.io().path(call.argument(0)).toString());
                return start(line);
            } finally {
                Files.deleteIfExists(hosts);
                Files.deleteIfExists(limited);
                Files.delete(folder);
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    PlaybookProblem.NO_ANSIBLE, "cannot run " + PROGRAM + ": " + e.getMessage(), e);
        }
    }

    /// Leaves out the machines that were not chosen, and the hosts of other inventories that are no machines.
    private List<String> patterns(List<Machine> all, List<Machine> chosen) {
        List<String> names = chosen.stream().map(Machine::name).toList();
        if (limit.isEmpty()) {
            return chosen.size() == all.size() && inventories.isEmpty()
                    ? List.of()
                    : Stream.concat(names.stream(), Stream.of(HostPattern.LOCALHOST)).toList();
        }
        var patterns = new ArrayList<>(HostPattern.of(limit.get()).words());
        if (Inventory.namesOperator(
                limit.get())) { // an intersection would lose it: it is in no inventory
            all.stream()
                    .map(Machine::name)
                    .filter(name -> !names.contains(name))
                    .forEach(name -> patterns.add("!" + name));
        } else {
            patterns.add("&~(" + String.join("|", names).replace(".", "\\.") + ")$");
        }
        return patterns;
    }

    /// In the form of an inventory in YAML.
    private Map<String, Object> document(Inventory inventory) {
        Map<String, Object> hosts = new LinkedHashMap<>();
        inventory
                .hosts()
                .forEach((name, vars) -> {
                    Map<String, @Nullable Object> all = new LinkedHashMap<>(vars);
                    // the first value of an option counts for ssh, and these stand first
                    all.put(
                            "ansible_ssh_args",
                            all.remove("ansible_ssh_common_args")
                                    + " -o StrictHostKeyChecking=yes "
                                    + config.find("ssh_connection.ssh_args")
                                            .orElse(DEFAULT_SSH_ARGS));
                    hosts.put(name, all);
                });
        Map<String, Object> groups = new LinkedHashMap<>();
        for (String group : inventory.groups().keySet()) {
            Map<String, Object> members = new LinkedHashMap<>();
            inventory.members(group).forEach(name -> members.put(name, Map.of()));
            groups.put(group, Map.of("hosts", members));
        }
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("hosts", hosts);
        all.put("children", groups);
        return Map.of("all", all);
    }

    /// With belt's own streams: Ansible may ask for passwords, and receives Ctrl-C.
    @SuppressWarnings("ReferenceEquality") // the very stream of the process is meant
    private int start(List<String> line) throws IOException, InterruptedException {
        Io io = call.io();
        var builder = new ProcessBuilder(line).directory(io.directory().toFile());
        builder.environment().clear();
        builder.environment().putAll(Play.environment(call));
        builder.environment().put("ANSIBLE_HOST_KEY_CHECKING", "True");
        boolean own = io.in() == System.in; // a test's streams are not the process's
        if (own) {
            builder.inheritIO();
        } else {
            builder.redirectErrorStream(true);
        }
        io.out().flush();
        io.err().flush();
        try (var _ = call.interrupts().leaveToChild()) {
            Process process = builder.start();
            if (!own) {
                process.getOutputStream().close();
                process.getInputStream().transferTo(io.out());
            }
            return process.waitFor();
        }
    }
}
