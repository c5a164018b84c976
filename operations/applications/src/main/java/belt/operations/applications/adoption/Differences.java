package belt.operations.applications.adoption;

import belt.core.Sha256;
import belt.model.ComposeContainer;
import belt.model.ContainerSettings;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.Mount;
import belt.model.SecretReferences;
import belt.model.ServiceSpec;
import belt.model.route.Route;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.plan.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// What a checkout would change about the containers of Docker Compose. Only ports are shown with their values. Not thread-safe.
final class Differences {
    private final StackSpec stack;
    private final Set<Phrase> lines = new LinkedHashSet<>();
    private final Set<String> changes = new LinkedHashSet<>();
    private final Set<String> opened = new LinkedHashSet<>();

    /// @param stack as the files define it
    Differences(StackSpec stack) {
        this.stack = stack;
    }

    /// The lines of the plan.
    List<Phrase> lines() {
        return List.copyOf(lines);
    }

    /// What needs the risk `config-change`, such as `user of web`.
    List<String> changes() {
        return List.copyOf(changes);
    }

    /// What needs the risk `expose`.
    List<String> opened() {
        return List.copyOf(opened);
    }

    /// Records a difference that the plan describes elsewhere.
    void add(String what, String service) {
        changes.add(what + " of " + service);
    }

    /// Finds the services that would have more or fewer containers than now. Scheduled jobs have none between their runs.
    void compareReplicas(ExistingProject project) {
        if (project.containers().isEmpty()) {
            return; // The adoption is only being finished.
        }
        for (ServiceSpec service : stack.services().values()) {
            long present =
                    project.containers().stream()
                            .filter(each -> project.serviceOf(each).equals(service.name()))
                            .count();
            if (service.schedule().isPresent()
                    || (service.job() && present > 0)
                    || service.backup().isPresent()
                    || (service.replicated() ? service.replicas() == present : present > 0)) {
                continue;
            }
            if (present == 0) {
                addService(service);
            } else {
                lines.add(
                        Phrase.of(
                                "adopt.replicas",
                                "{0}: changes the replicas from {1} to {2}",
                                service.name(),
                                present,
                                service.replicas()));
                add("replicas", service.name());
            }
        }
    }

    private void addService(ServiceSpec service) {
        lines.add(Phrase.of("adopt.added", "{0}: is not on the server yet", service.name()));
        changes.add("the new service " + service.name());
        ComposeContainer.Port.of(service).stream()
                .filter(ComposeContainer.Port::admitsOtherMachines)
                .forEach(port -> opened.add("the port " + port + " of " + service.name()));
    }

    /// @param replaced selects the read-only mounts whose source on the server is no longer used
    void compare(
            ComposeContainer old, ServiceSpec service, Predicate<ComposeContainer.Data> replaced) {
        List<String> stored =
                service.env().stream()
                        .filter(entry -> !SecretReferences.in(entry).isEmpty())
                        .map(entry -> entry.split("=", 2)[0])
                        .toList();
        if (!stored.isEmpty()) {
            lines.add(
                    Phrase.of(
                            "adopt.stored",
                            "{0}: the variables {1} use stored secrets, which cannot be compared with the server's values",
                            old.service(),
                            String.join(", ", stored)));
            stored.forEach(name -> add("variable " + name, old.service()));
        }
        List<String> variables =
                old.changedVariables(service.container().env()).stream()
                        .filter(name -> !stored.contains(name))
                        .toList();
        if (!variables.isEmpty()) {
            lines.add(
                    Phrase.of(
                            "adopt.environment",
                            "{0}: changes the variables {1}; compare your .env file with the one on the server",
                            old.service(),
                            String.join(", ", variables)));
            variables.forEach(name -> add("variable " + name, old.service()));
        }
        if (old.settings().isEmpty()) {
            lines.add(
                    Phrase.of(
                            "adopt.unknown",
                            "{0}: ports, files and settings cannot be compared until you run belt upgrade",
                            old.service()));
            add("any setting", old.service());
            return;
        }
        compareSettings(old, service);
        comparePorts(old, service);
        compareMounts(old, service, replaced);
    }

    private void compareSettings(ComposeContainer old, ServiceSpec service) {
        var keys =
                new ArrayList<>(old.changedSettings(ContainerSettings.of(service, stack.name())));
        if (service.job()) {
            keys.remove(ContainerSettings.RESTART); // Jobs have their own rules for retries.
        }
        if (!keys.isEmpty()) {
            lines.add(
                    Phrase.of(
                            "adopt.settings",
                            "{0}: changes the settings {1}",
                            old.service(),
                            String.join(", ", keys)));
        }
        // The time that a container gets to stop is no part of what runs.
        keys.remove(ContainerSettings.GRACE_PERIOD);
        keys.forEach(key -> add(key, old.service()));
    }

    private void comparePorts(ComposeContainer old, ServiceSpec service) {
        List<ComposeContainer.Port> wanted = ComposeContainer.Port.of(service);
        List<ComposeContainer.Port> added =
                wanted.stream().filter(port -> !old.ports().contains(port)).toList();
        List<ComposeContainer.Port> removed =
                old.ports().stream().filter(port -> !wanted.contains(port)).toList();
        if (!added.isEmpty() || !removed.isEmpty()) {
            lines.add(
                    Phrase.of(
                            "adopt.ports",
                            "{0}: changes the ports from {1} to {2}",
                            old.service(),
                            text(old.ports()),
                            text(wanted)));
        }
        List<ComposeContainer.Port> wider =
                added.stream()
                        .filter(ComposeContainer.Port::admitsOtherMachines)
                        .filter(port -> old.ports().stream().noneMatch(was -> was.covers(port)))
                        .toList();
        wider.forEach(port -> opened.add("the port " + port + " of " + old.service()));
        // A port that only loses its address needs no second consent.
        if (added.size() > wider.size()
                || removed.stream()
                        .anyMatch(was -> wider.stream().noneMatch(port -> port.covers(was)))) {
            add("ports", old.service());
        }
        for (Route route : service.routes()) {
            List<ComposeContainer.Port> same =
                    old.ports().stream().filter(port -> port.target() == route.port()).toList();
            if (!same.isEmpty()
                    && same.stream().noneMatch(ComposeContainer.Port::admitsOtherMachines)
                    && route.redirect().isEmpty()
                    && !route.isProtected()) {
                opened.add(
                        "the private port %s of %s through the route %s"
                                .formatted(same.getFirst(), old.service(), route.place()));
            }
        }
    }

    private static String text(List<ComposeContainer.Port> ports) {
        return ports.isEmpty()
                ? "none"
                : String.join(" ", ports.stream().map(Object::toString).sorted().toList());
    }

    private void compareMounts(
            ComposeContainer old, ServiceSpec service, Predicate<ComposeContainer.Data> replaced) {
        var targets = new HashSet<String>();
        for (FileKind kind : FileKind.values()) {
            for (FileReference file :
                    kind == FileKind.SECRET
                            ? service.container().secrets()
                            : service.container().configs()) {
                String target = normalized(kind.path(file.target()));
                targets.add(target);
                compareFile(
                        old,
                        target,
                        stack.findFile(kind, file.name())
                                .filter(spec -> !spec.labels().containsKey(SecretReferences.LABEL))
                                .map(spec -> spec.content().toArray())
                                // An empty file is stored as a newline.
                                .map(content ->
                                        content.length == 1
                                                        && content[0] == '\n'
                                                        && old.hasFile(target, Sha256.ofText(""))
                                                ? Sha256.ofText("")
                                                : Sha256.ofBytes(content)));
            }
        }
        for (Mount mount : service.container().mounts()) {
            String target = normalized(mount.target());
            targets.add(target);
            ComposeContainer.Data data =
                    old.mounts().stream()
                            .filter(each -> normalized(each.target()).equals(target))
                            .findFirst()
                            .orElse(null);
            if (data == null) {
                if (!mount.type().equals("tmpfs")) {
                    addMount(old, target, "adopt.new-mount", "{0}: adds a mount at {1}");
                }
            } else if (data.writable() == mount.readOnly()) {
                addMount(old, target, "adopt.mount-mode", "{0}: changes whether {1} is read-only");
            } else if (replaced.test(data)) {
                compareFile(old, target, findDigest(service, mount));
            }
        }
        old.mounts().stream()
                .filter(data -> data.isBind() && !targets.contains(normalized(data.target())))
                .forEach(data ->
                        addMount(
                                old,
                                data.target(),
                                "adopt.lost-mount",
                                "{0}: removes the mount at {1}"));
    }

    private void addMount(ComposeContainer old, String target, String id, String text) {
        lines.add(Phrase.of(id, text, old.service(), target));
        add(target, old.service());
    }

    /// @param digest of the new content; empty if it is unknown
    private void compareFile(ComposeContainer old, String target, Optional<String> digest) {
        if (digest.isEmpty() || !old.files().containsKey(target)) {
            addMount(
                    old,
                    target,
                    "adopt.unknown-file",
                    "{0}: {1} is new, or cannot be compared with the server's");
        } else if (!old.hasFile(target, digest.get())) {
            addMount(old, target, "adopt.file", "{0}: changes the content of {1}");
        }
    }

    /// Empty unless the mount is a readable file of the checkout.
    private Optional<String> findDigest(ServiceSpec service, Mount mount) {
        Path file = Path.of(mount.source());
        boolean shipped =
                stack.source().binds().stream()
                        .anyMatch(bind ->
                                bind.local()
                                        && bind.service().equals(service.name())
                                        && bind.mount().target().equals(mount.target()));
        try {
            return shipped && Files.isRegularFile(file)
                    ? Optional.of(Sha256.ofFile(file))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static String normalized(String target) {
        return Path.of("/", target).normalize().toString();
    }
}
