package belt.cluster;

import belt.cluster.SequenceAction.Command;
import belt.cluster.SequenceAction.MachineEvent;
import belt.cluster.SequenceAction.Step;
import belt.cluster.SequenceProject.Service;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// Generates a project and a sequence of operations on it. The sequence depends only on the seed, never on what a tool did, so it also
/// contains commands that must fail, such as `exec` in a stopped service.
final class SequenceGenerator {
    /// The names that each container tries to reach.
    static final List<String> NAMES = List.of("web", "db", "tool", "worker", "worker.v2", "alias");

    /// The file that `cp` creates in the project directory.
    static final String DOWNLOAD = "download";

    /// Each round of this many steps has one reboot and one prune.
    private static final int ROUND = 20;

    private static final String REPOSITORY = "127.0.0.1:5000/app";

    private final int seed;
    private final SplittableRandom random;
    private final SequenceProject project;
    private final List<SequenceAction> actions = new ArrayList<>();
    private int step;

    /// Whether the previous step stopped or removed containers, which makes `up` and `start` more likely.
    private boolean stopped;

    SequenceGenerator(int seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        project = new SequenceProject(seed);
    }

    static List<Integer> ports(int seed) {
        int first = 10_000 + Math.floorMod(seed, 5_000) * 2;
        return List.of(first, first + 1);
    }

    /// A shorter sequence is a prefix of a longer one.
    List<Step> generate(int count) {
        int reboot = random.nextInt(5, 11);
        int prune = random.nextInt(12, 18);
        var steps = new ArrayList<Step>();
        for (step = 1; step <= count; step++) {
            String title;
            if (step == 1) {
                title = create();
            } else if (step % ROUND == reboot || step % ROUND == prune) {
                MachineEvent event =
                        step % ROUND == reboot ? MachineEvent.REBOOT : MachineEvent.PRUNE;
                actions.add(event);
                title = event.name();
            } else {
                title = operate();
            }
            steps.add(new Step(title, List.copyOf(actions)));
            actions.clear();
        }
        return steps;
    }

    private String create() {
        actions.add(new SequenceAction.Publish(seed + "-a", 1));
        actions.add(new SequenceAction.Publish(seed + "-b", 1));
        project.keys.put("volumes", "{store: {}, store2: {}}");
        project.keys.put("networks", "{back.end: {}}");
        project.keys.put("secrets", "{token: {file: secrets/token}}");

        Service db = addService("db");
        db.mounts.put("data", pick("store", "./data"));
        Service web = addService("web");
        web.keys.put("ports", "['%d:80']".formatted(ports(seed).getFirst()));
        web.mounts.put("site", "./site");
        if (oneIn(4)) {
            db.keys.put(
                    "healthcheck",
                    "{test: 'wget -qO- 127.0.0.1', interval: 1h, start_period: 5m, start_interval: 1s}");
            web.dependencies.put("db", "condition: service_healthy");
        } else if (!oneIn(3)) {
            web.dependencies.put("db", "condition: service_started, restart: " + oneIn(3));
        }
        if (oneIn(4)) {
            web.keys.remove("image");
            web.keys.put("build", "source");
            actions.add(new SequenceAction.Publish(seed + "-base", 1));
            write(
                    "source/Dockerfile",
                    "FROM %s%d-base\nCOPY build /".formatted(repository(), seed));
        }
        if (oneIn(4)) {
            Service job = addService("migrate");
            job.keys.put("entrypoint", "['true']");
            job.keys.remove("restart");
            web.dependencies.put("migrate", "condition: service_completed_successfully");
        }
        if (oneIn(2)) {
            pick(db, web).mounts.put("anonymous", "");
        }
        Service tool = addService("tool");
        tool.keys.put("profiles", "[extra]");
        if (oneIn(2)) {
            tool.dependencies.put("db", "condition: service_started");
            tool.mounts.put("site", "./site");
        }
        if (oneIn(4)) {
            addService("worker");
        }
        for (String path :
                List.of(
                        "conf/a",
                        "conf/b",
                        "site/a",
                        "site/b",
                        "site/uploads/a",
                        "secrets/token",
                        "source/build")) {
            write(path, "first");
        }
        if (oneIn(2)) {
            write("data/a", "first");
        }
        write(".env", "VARIABLE=1");
        write("values.env", "FROM_FILE=1");
        save();
        up(profile(), "", List.of());
        return "create";
    }

    private Service addService(String name) {
        Service service = project.service(name);
        service.keys.put("image", repository() + tag());
        service.keys.put("environment", pick("[SERVICE=@]", "[SERVICE=@, 'VARIABLE=${VARIABLE}']"));
        service.keys.put("restart", restartPolicy());
        if (oneIn(2)) {
            service.mounts.put("conf", "./conf");
        }
        if (oneIn(3)) {
            service.keys.put("env_file", "values.env");
        }
        if (oneIn(4)) {
            service.keys.put("secrets", "[token]");
        }
        return service;
    }

    private String operate() {
        if (stopped && !oneIn(3)) {
            stopped = false;
            if (oneIn(3)) {
                command(profile() + "start", selection());
            } else {
                up(profile(), "", List.of());
            }
            return "";
        }
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> usuallyUp(editDefinition());
            case 3, 4, 5 -> usuallyUp(editFile());
            case 6, 7 -> moveTag();
            case 8, 9 -> {
                var crash = new SequenceAction.Crash(server(), pick("KILL", "USR1", "USR2"));
                actions.add(crash);
                yield "send SIG%s to %s".formatted(crash.signal(), crash.service());
            }
            case 10 -> {
                actions.add(
                        new SequenceAction.SwitchCheckout(
                                project.namesOf(service ->
                                        service.mounts.containsValue("./site")
                                                || service.mounts.containsValue("./data"))));
                yield usuallyUp("switch checkout");
            }
            case 11 -> oneIn(3) ? rollBack() : renameProject();
            default -> {
                subcommand();
                yield "";
            }
        };
    }

    private void subcommand() {
        switch (random.nextInt(16)) {
            case 0, 1 -> up();
            case 2, 3 -> stop(step % 4 == 0 ? "kill" : "stop");
            case 4, 5 -> stop(pick("down", "down", "down --remove-orphans", "down -v"));
            case 6 -> stop(pick("rm -f", "rm -f -s", "rm -f -s -v"));
            case 7, 8 -> command(profile() + pick("restart", "restart", "start"), selection());
            case 9 -> writeData(server());
            case 10, 11 -> {
                String name = server();
                boolean alone = oneIn(2);
                List<String> words =
                        words("run --rm -T" + (alone ? " --no-deps" : ""), writer(name));
                actions.add(
                        new Command(
                                words,
                                words,
                                alone
                                        ? Set.of()
                                        : project.withDependencies(
                                                project.service(name).dependencies.keySet())));
            }
            case 12 -> {
                String target =
                        pick(server() + ":/layer", "db:/mnt/data", "web:/mnt/site")
                                + "/copy"
                                + step;
                command("cp values.env " + target, List.of());
                command("cp " + target + " " + DOWNLOAD, List.of());
            }
            case 13 -> command(profile() + pick("build", "pull"), selection());
            case 14 -> {
                command(profile() + pick("ps --services", "ps -a --services"), selection());
                command(profile() + "logs -n 1", selection());
                command("top", List.of());
            }
            default -> command(profile() + pick("config --services", "version"), List.of());
        }
    }

    private void stop(String subcommand) {
        writeData(pick("db", "web"));
        command(profile() + subcommand, selection());
        stopped = true;
    }

    private void writeData(String service) {
        command("exec -T", writer(service));
    }

    /// A command that leaves a new file in the container and in each writable mount.
    private List<String> writer(String service) {
        String script =
                "for d in /layer /mnt/*; do echo $SERVICE >$d/row%d; done 2>&-; echo $IMAGE $VARIABLE; exit %d"
                        .formatted(step, pick(0, 0, 42));
        return List.of(service, "sh", "-c", script);
    }

    private String editDefinition() {
        String name = server();
        String title =
                switch (random.nextInt(13)) {
                    case 0 -> set(name, "command", "[app, '%d']".formatted(step));
                    case 1 -> set(name, "environment", "[SERVICE=@, VARIABLE=%d]".formatted(step));
                    case 2 -> set(pick("db", "tool"), "image", repository() + tag());
                    case 3 ->
                            set("web", "ports", pick("[]", "['" + ports(seed).getLast() + ":80']"));
                    case 4 -> set(name, "networks", pick("[back.end]", "[default, back.end]"));
                    case 5 -> set("db", "networks", "{default: {aliases: [alias]}}");
                    case 6 -> set(name, "restart", restartPolicy());
                    case 7 -> set(name, "hostname", name);
                    case 8 -> {
                        String source = pick("store", "store2", "./data");
                        project.service("db").mounts.put("data", source);
                        actions.add(new SequenceAction.SwitchData(Set.of("db")));
                        yield "mount " + source + " in db";
                    }
                    case 9 -> {
                        if (project.service(name).mounts.remove("conf") == null) {
                            project.service(name).mounts.put("conf", "./conf");
                        }
                        yield "toggle ./conf in " + name;
                    }
                    default -> editWorker();
                };
        save();
        return title;
    }

    private String editWorker() {
        String name = project.services.containsKey("worker.v2") ? "worker.v2" : "worker";
        if (!project.services.containsKey(name)) {
            addService(name);
            return "add " + set(name, "deploy", "{replicas: %d}".formatted(pick(1, 2)));
        }
        if (oneIn(3)) {
            return oneIn(3)
                    ? set(name, "profiles", "[extra]")
                    : set(name, "deploy", "{replicas: %d}".formatted(pick(1, 2)));
        }
        Service worker = project.service(name);
        project.services.remove(name);
        if (name.equals("worker") && !oneIn(4)) {
            project.services.put("worker.v2", worker);
            return "rename worker";
        }
        return "remove " + name;
    }

    private String set(String service, String key, String value) {
        project.service(service).keys.put(key, value);
        return "%s.%s: %s".formatted(service, key, value);
    }

    private String editFile() {
        if (project.service("web").keys.containsKey("build") && oneIn(3)) {
            return write("source/build", "edit" + step);
        }
        return switch (random.nextInt(10)) {
            case 0 -> write(".env", "VARIABLE=" + step);
            case 1 -> write("values.env", "FROM_FILE=" + step);
            case 2 ->
                    write(
                            "compose.override.yaml",
                            "services: {db: {environment: [OVERRIDE=%d]}}".formatted(step));
            case 3 -> {
                String mistake =
                        pick(
                                "image: '" + repository() + "missing'",
                                "depends_on: [missing]",
                                "unknown: key");
                write("compose.override.yaml", "services: {db: {%s}}".formatted(mistake));
                up("", "", List.of());
                write("compose.override.yaml", "");
                yield "try " + mistake;
            }
            case 4 -> write(pick("conf/b", "site/b"), "");
            case 5, 6 ->
                    write(pick("conf", "site", "site/uploads", "data") + "/new" + step, "added");
            default -> write(pick("conf/a", "site/a", "data/a", "secrets/token"), "edit" + step);
        };
    }

    private String moveTag() {
        String tag = tag();
        actions.add(new SequenceAction.Publish(tag, step));
        if (oneIn(2)) {
            command(profile() + pick("pull", "pull", "down"), selection());
        }
        return usuallyUp("move tag " + tag);
    }

    /// The project is taken down first, because two copies would compete for its port under either tool.
    private String renameProject() {
        String name = "seed%d-%d".formatted(seed, step);
        writeData(pick("db", "web"));
        command("--profile extra down --remove-orphans", List.of());
        boolean directory = oneIn(2);
        if (directory) {
            actions.add(new SequenceAction.RenameDirectory(name));
        } else {
            project.keys.put("name", name);
            save();
        }
        actions.add(new SequenceAction.SwitchData(Set.copyOf(project.services.keySet())));
        up(profile(), "", List.of());
        return directory ? "rename the directory" : "rename the project";
    }

    /// The equivalent under Compose is to deploy the previous file again.
    private String rollBack() {
        List<String> service = List.of(server());
        up("", "--no-deps", service);
        set(service.getFirst(), "working_dir", "/tmp");
        save();
        up("", "--no-deps", service);
        project.service(service.getFirst()).keys.remove("working_dir");
        save();
        actions.add(
                new Command(
                        List.of("rollback", "-y"), words("up -d --no-deps", service), Set.of()));
        return "deploy an edit and undo it";
    }

    private String usuallyUp(String title) {
        if (!oneIn(4)) {
            up();
        }
        return title;
    }

    private void up() {
        up(
                profile(),
                oneIn(2)
                        ? ""
                        : pick(
                                "--force-recreate",
                                "--no-deps",
                                "--remove-orphans",
                                "--pull always",
                                "--wait",
                                "--build"),
                selection());
    }

    private void up(String profile, String option, List<String> names) {
        Set<String> selected =
                names.isEmpty()
                        ? project.namesOf(service ->
                                !profile.isEmpty() || !service.keys.containsKey("profiles"))
                        : Set.copyOf(names);
        List<String> words = words(profile + "up -d " + option, names);
        actions.add(
                new Command(
                        words,
                        words,
                        option.equals("--no-deps")
                                ? selected
                                : project.withDependencies(selected)));
    }

    private void command(String line, List<String> operands) {
        actions.add(new Command(words(line, operands), words(line, operands), Set.of()));
    }

    private static List<String> words(String line, List<String> operands) {
        var words = new ArrayList<>(Arrays.asList(line.strip().split(" ", -1)));
        words.addAll(operands);
        return words;
    }

    private String write(String path, String text) {
        actions.add(new SequenceAction.Edit(path, text, project.readersOf(path)));
        return (text.isEmpty() ? "delete " : "write ") + path;
    }

    private void save() {
        write("compose.yaml", project.toYaml());
    }

    private List<String> selection() {
        return oneIn(2)
                ? List.of()
                : pick(List.of(server()), List.of(server()), List.of("db", "web"));
    }

    /// A service that keeps running.
    private String server() {
        return pick(
                project.namesOf(service -> !service.keys.containsKey("entrypoint"))
                        .toArray(String[]::new));
    }

    private String profile() {
        return oneIn(3) ? "--profile extra " : "";
    }

    /// Each sequence has its own, because belt takes a new project with the services and images of a vanished one for a rename.
    private String repository() {
        return REPOSITORY + seed + ":";
    }

    private String tag() {
        return seed + pick("-a", "-b");
    }

    /// A sequence uses only one of the two equivalent policies. See {@link ComposeDifference#REBOOTS}.
    private String restartPolicy() {
        String always = seed % 2 == 0 ? "always" : "unless-stopped";
        return pick("'no'", always, always, "on-failure");
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
