package belt.operations.applications.stack;

import belt.client.PublishedPort;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.core.ShellWords;
import belt.model.scale.Autoscale;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Merges a file's service into one that others may have changed: sets what the file gives, removes what it gave before and no
/// longer gives, and keeps everything else.
final class SharedService {
    /// Those that are compared entry by entry or shown with their values, and those that no file sets.
    private static final Set<ServiceField> NOT_WHOLE =
            EnumSet.of(
                    ServiceField.NAME,
                    ServiceField.LABELS,
                    ServiceField.MODE,
                    ServiceField.PORTS,
                    ServiceField.RUNTIME,
                    ServiceField.MEMORY,
                    ServiceField.CPUS,
                    ServiceField.CONSTRAINTS,
                    ServiceField.IMAGE,
                    ServiceField.ARGUMENTS,
                    ServiceField.ENV,
                    ServiceField.FORCE_UPDATE);

    private final ServiceDocument live;
    private final ServiceDocument wanted;
    private final Set<String> given;
    private final AppliedService last;
    private final List<String> changes = new ArrayList<>();
    private final List<String> foreign = new ArrayList<>();

    SharedService(
            ServiceDocument live, ServiceDocument wanted, Set<String> given, AppliedService last) {
        this.live = live;
        this.wanted = wanted;
        this.given = given;
        this.last = last;
    }

    Reconciler.Result merge() {
        ServiceDocument merged = live.withFrom(wanted, ServiceField.RUNTIME);
        if (!normalized(live.image()).equals(normalized(wanted.image()))) {
            changed("image", live.image(), wanted.image());
            merged = merged.withFrom(wanted, ServiceField.IMAGE);
        }
        boolean global = pick("mode", live.global(), wanted.global(), false);
        changed("mode", mode(live.global()), mode(global));
        List<String> command = pick("command", live.command(), wanted.command(), List.of());
        if (String.join(" ", live.command()).equals(String.join(" ", command))) {
            changed("command", ShellWords.join(live.command()), ShellWords.join(command));
        } else {
            changed("command", String.join(" ", live.command()), String.join(" ", command));
        }
        merged = merged.withCommand(command);
        if (live.job() || wanted.job()) {
            merged = whole(merged, ServiceField.MODE);
        } else if (global) {
            merged = merged.asGlobal();
        } else {
            long replicas = replicas();
            changed("replicas", Long.toString(live.replicas()), Long.toString(replicas));
            merged = merged.withReplicas(replicas);
        }
        long memory = pick("memory", live.memoryBytes(), wanted.memoryBytes(), 0L);
        changed("memory", Long.toString(live.memoryBytes()), Long.toString(memory));
        long cpus = pick("cpus", live.nanoCpus(), wanted.nanoCpus(), 0L);
        changed("cpus", Double.toString(live.nanoCpus() / 1e9), Double.toString(cpus / 1e9));
        merged =
                merged.withLimit(ServiceField.MEMORY, memory)
                        .withLimit(ServiceField.CPUS, cpus)
                        .with(ServiceField.LABELS, labels())
                        .with(
                                ServiceField.ENV,
                                entries("env", env(live.env()), env(wanted.env()), last.env()))
                        .with(
                                ServiceField.CONSTRAINTS,
                                entries(
                                        "constraints",
                                        constraints(live.constraints()),
                                        constraints(wanted.constraints()),
                                        last.constraints()))
                        .withPorts(
                                entries(
                                        "ports",
                                        ports(live.ports()),
                                        ports(wanted.ports()),
                                        last.ports()));
        for (ServiceField field : ServiceField.values()) {
            if (!NOT_WHOLE.contains(field) && field != wanted.commandField()) {
                merged = whole(merged, field);
            }
        }
        return new Reconciler.Result(merged, changes, foreign);
    }

    /// Those that follow the load stay, whether the file or somebody else has asked for that.
    private long replicas() {
        if (wanted.autoscale().isPresent()) {
            return wanted.keepingScaled(live.replicas()).replicas();
        }
        long replicas = pick("replicas", live.replicas(), wanted.replicas(), 1L);
        boolean theirs = !last.labels().contains(Autoscale.PREFIX + "max");
        return theirs
                ? live.withReplicas(replicas).keepingScaled(live.replicas()).replicas()
                : replicas;
    }

    /// A field that is the file's as a whole, if it gives it or gave it. Its value is not shown: it may hold a secret.
    private ServiceDocument whole(ServiceDocument merged, ServiceField field) {
        boolean ours = given.contains(field.key()) || last.keys().contains(field.key());
        if (!ours || comparable(live, field).equals(comparable(wanted, field))) {
            return merged;
        }
        changes.add((given.contains(field.key()) ? "" : "without ") + field.key());
        return merged.withFrom(wanted, field);
    }

    private static Optional<Object> comparable(ServiceDocument service, ServiceField field) {
        return new ServiceDocument(NormalizedSpec.of(service.json(), Map.of())).find(field);
    }

    /// `hello` and `hello:latest` are one image, as is one that a client has pinned to its digest.
    private static String normalized(String image) {
        int digest = image.indexOf('@');
        String name = digest < 0 ? image : image.substring(0, digest);
        boolean tagged = name.indexOf(':', name.lastIndexOf('/') + 1) >= 0;
        return tagged || name.isEmpty() ? name : name + ":latest";
    }

    private static String mode(boolean global) {
        return global ? "global" : "replicated";
    }

    private <T> T pick(String key, T present, T specified, T standard) {
        if (given.contains(key)) {
            return specified;
        }
        if (last.keys().contains(key)) {
            return standard;
        }
        if (!present.equals(standard)) {
            foreign.add(key + " " + present);
        }
        return present;
    }

    private void changed(String key, String before, String after) {
        if (!before.equals(after)) {
            changes.add(key + " " + shown(before) + " → " + shown(after));
        }
    }

    private static String shown(String value) {
        return value.isEmpty() ? "none" : value;
    }

    private Map<String, String> labels() {
        var theirs = new LinkedHashMap<>(live.labels());
        theirs.keySet().removeIf(label -> label.startsWith(Reconciler.MARKS));
        var labels = new LinkedHashMap<String, String>();
        entries("labels", labels(theirs), labels(wanted.labels()), last.labels())
                .forEach(label -> labels.put(label.getKey(), label.getValue()));
        return labels;
    }

    private static List<Part<Map.Entry<String, String>>> labels(Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(each -> new Part<>(each.getKey(), each.getValue(), each))
                .toList();
    }

    private static List<Part<String>> env(List<String> variables) {
        return variables.stream()
                .map(each -> new Part<>(AppliedService.name(each), each, each))
                .toList();
    }

    private static List<Part<String>> constraints(List<String> rules) {
        return rules.stream()
                .map(each -> {
                    String rule = AppliedService.withoutBlanks(each);
                    return new Part<>(rule, rule, each);
                })
                .toList();
    }

    private static List<Part<PublishedPort>> ports(List<PublishedPort> ports) {
        return ports.stream()
                .map(each -> new Part<>(each.toString(), each.toString(), each))
                .toList();
    }

    /// The present parts in their order, those of the file changed in place, new ones behind them. Changes list
    /// only names: a value may be a secret.
    private <T> List<T> entries(
            String what, List<Part<T>> present, List<Part<T>> specified, Set<String> ours) {
        var left = new LinkedHashMap<String, Part<T>>();
        specified.forEach(each -> left.put(each.name(), each));
        var merged = new ArrayList<T>();
        var words = new ArrayList<String>();
        for (Part<T> each : present) {
            Part<T> given = left.remove(each.name());
            if (given == null && ours.contains(each.name())) {
                words.add("-" + each.name());
            } else if (given == null) {
                merged.add(each.value());
                foreign.add(what + " " + each.name());
            } else if (given.content().equals(each.content())) {
                merged.add(each.value());
            } else {
                merged.add(given.value());
                words.add("~" + each.name());
            }
        }
        left.forEach((name, each) -> {
            merged.add(each.value());
            words.add("+" + name);
        });
        if (!words.isEmpty()) {
            changes.add(what + " " + String.join(" ", words));
        }
        return merged;
    }

    /// One of several things of a kind.
    ///
    /// @param name by which it is found again
    /// @param content by which a change is seen
    private record Part<T>(String name, String content, T value) {}
}
