package belt.operations.applications.stack;

import belt.client.NetworkSummary;
import belt.client.Preflight;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.StackLabel;
import belt.model.FileKind;
import belt.model.NetworkSpec;
import belt.model.ServiceName;
import belt.model.ServiceSpec;
import belt.operations.workspace.file.FileProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds what the cluster would refuse halfway, before anything is changed.
public final class StackChecks {
    /// Networks that every node has.
    private static final Set<String> NODE_NETWORKS = Set.of("host", "bridge", "none");

    private StackChecks() {}

    /// Runs the manager's validation on every object. Needs no cluster.
    public static void validate(StackSpec stack) {
        StackSource source = stack.source();
        stack.networks()
                .forEach((name, spec) ->
                        at(source.place(ObjectName.network(name)), () -> Preflight.check(spec)));
        stack.files()
                .forEach(spec ->
                        at(
                                source.place(ObjectName.file(spec.kind(), spec.name())),
                                () -> Preflight.check(spec)));
        stack.services()
                .forEach((name, spec) ->
                        at(source.place(ObjectName.service(name)), () -> Preflight.check(spec)));
    }

    /// Rejects new values with which no container could start. A rollback skips this check, because it restores stored values.
    public static void checkContainers(StackSpec stack, LiveStack live) {
        stack.services()
                .forEach((name, spec) ->
                        Preflight.checkContainer(
                                live.service(name).map(ServiceSummary::spec).orElse(null),
                                spec,
                                key -> stack.source().place(name, key) + ": "));
    }

    /// Rejects a name that another project uses, and a change to the name of a deployed service, whose anonymous volumes depend on it.
    ///
    /// @param inactive the names of the services whose profiles are not enabled
    public static void checkNames(StackSpec stack, LiveStack live, Set<String> inactive) {
        if (stack.isPartial()) {
            return;
        }
        var byKey = new HashMap<String, String>();
        var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(stack.services().keySet());
        stack.services()
                .forEach((name, spec) -> byKey.put(ServiceName.key(stack.name(), spec), name));
        for (ServiceSummary service : live.services()) {
            String owner = service.labels().get(StackLabel.NAME);
            if (stack.name().equals(owner)) {
                String key = ServiceName.key(stack.name(), service.spec());
                String hashed = ServiceName.hashed(stack.name() + "_" + key);
                String next =
                        byKey.getOrDefault(
                                key, inactive.contains(hashed) ? hashed : service.name());
                if (!next.equals(service.name())) {
                    throw new BeltException.InvalidInput(
                                    FileProblem.CANNOT_RUN,
                                    "in project %s, service %s is deployed as %s, but would become %s and lose its anonymous volumes"
                                            .formatted(stack.name(), key, service.name(), next))
                            .withDetail(
                                    "a service whose name differs only in dots, hyphens or case was added or removed; undo that change, or remove both services first");
                }
            } else if (owner != null && names.contains(service.name())) {
                throw new BeltException.InvalidInput(
                                FileProblem.CANNOT_RUN,
                                "the service name %s already belongs to project %s"
                                        .formatted(service.name(), owner))
                        .withDetail("rename the service or this project");
            }
        }
    }

    /// Rejects newly published ports that the nodes use themselves.
    public static void checkNodePorts(
            StackSpec stack, LiveStack live, Supplier<List<String>> reserved) {
        for (ServiceSpec spec : stack.services().values()) {
            ServiceSpec stored = live.service(spec.name()).map(ServiceSummary::spec).orElse(null);
            try {
                Preflight.checkNodePorts(stored, spec, reserved);
            } catch (BeltException.InvalidInput e) {
                throw new BeltException.InvalidInput(
                        e.code(),
                        stack.source().place(spec.name(), "ports") + ": " + e.getMessage(),
                        e);
            }
        }
    }

    /// Runs a check, and adds a place in a file to the message of its failure.
    public static void at(String place, Runnable check) {
        try {
            check.run();
        } catch (BeltException e) {
            throw new BeltException.InvalidInput(e.code(), place + ": " + e.getMessage(), e);
        }
    }

    /// @throws BeltException.NotFound if something external does not exist
    /// @throws BeltException.InvalidInput if an object is invalid, or conflicts with another one
    public static void check(StackSpec wanted, LiveStack live, Leftovers leftovers) {
        checkOwn(wanted, live, leftovers);
        requireExternal(wanted, live);
    }

    /// Like {@link #check}, but without external objects.
    public static void checkOwn(StackSpec wanted, LiveStack live, Leftovers leftovers) {
        validate(wanted.mergedWith(live));
        wanted.networks()
                .forEach((name, spec) -> {
                    if (!wanted.name().isEmpty()
                            && !spec.driver().equals(NetworkSpec.OVERLAY)
                            && live.network(name).filter(NetworkSummary::swarm).isEmpty()) {
                        throw wanted.cannotRun(
                                        ObjectName.network(name),
                                        "the driver " + spec.driver() + " does not connect nodes")
                                .withDetail("remove the driver, or set driver: overlay");
                    }
                });
        checkPublished(wanted, live, leftovers);
    }

    public static void requireExternal(StackSpec wanted, LiveStack live) {
        for (ObjectName object : wanted.source().external()) {
            switch (object.kind()) {
                case NETWORK -> requireNetwork(object, live);
                case SECRET -> requireFile(object, live.files(FileKind.SECRET));
                case CONFIG -> requireFile(object, live.files(FileKind.CONFIG));
                case SERVICE, VOLUME -> {}
            }
        }
    }

    private static void requireFile(ObjectName file, Stream<SharedFile> existing) {
        List<String> names = existing.map(SharedFile::name).toList();
        if (!names.contains(file.name())) {
            throw missing(file, names)
                    .withRemedy("belt " + file.kind().word() + " create " + file.name() + " FILE");
        }
    }

    private static void requireNetwork(ObjectName object, LiveStack live) {
        String name = object.name();
        if (NODE_NETWORKS.contains(name) || live.networkNames().containsKey(name)) {
            return;
        }
        NetworkSummary network =
                live.network(name)
                        .orElseThrow(() ->
                                missing(
                                                object,
                                                live.networks().stream()
                                                        .map(NetworkSummary::name)
                                                        .toList())
                                        .withRemedy("belt network create " + name));
        if (!network.swarm()) {
            throw new BeltException.InvalidInput(
                            StackProblem.NOT_THERE,
                            "the external network "
                                    + name
                                    + " belongs to one node (driver "
                                    + network.driver()
                                    + "), not to the cluster")
                    .withRemedy("belt network create NAME");
        }
    }

    private static BeltException missing(ObjectName object, Collection<String> existing) {
        var problem =
                new BeltException.NotFound(
                        StackProblem.NOT_THERE,
                        "the " + object + " is declared as external, but does not exist");
        String hint = Nearest.hint(object.name(), existing);
        return hint.isEmpty() ? problem : problem.withDetail(hint);
    }

    /// @param place how the message refers to the service
    /// @throws BeltException.InvalidInput if an update would change the service's mode, which the manager refuses
    public static void requireSameMode(String place, ServiceSpec before, ServiceSpec after) {
        if (before.mode().getClass() != after.mode().getClass()) {
            throw new BeltException.InvalidInput(
                            FileProblem.CANNOT_RUN,
                            place + ": the mode of an existing service cannot be changed")
                    .withDetail("remove the service, then run this command again")
                    .withRemedy("belt service rm " + before.name());
        }
    }

    private static void checkPublished(StackSpec wanted, LiveStack live, Leftovers leftovers) {
        var taken = new HashMap<String, String>();
        var others = new ArrayList<ServiceSummary>();
        for (ServiceSummary service : live.services()) {
            boolean removed =
                    wanted.has(service.labels()) && leftovers.removesService(service.labels());
            if (!wanted.services().containsKey(service.name()) && !removed) {
                ports(service.spec()).forEach(port -> taken.put(port, service.name()));
                others.add(service);
            }
        }
        StackRoutes.check(wanted, others);
        wanted.services()
                .forEach((name, spec) -> {
                    for (String port : ports(spec)) {
                        String owner = taken.put(port, name);
                        if (owner != null && !owner.equals(name)) {
                            throw wanted.cannotRun(
                                    ObjectName.service(name),
                                    "port " + port + " is already published by " + owner);
                        }
                    }
                });
    }

    /// The ports of the routing mesh that a spec asks for, such as `8080/tcp`.
    public static List<String> ports(ServiceSpec spec) {
        return PublishedPort.in(spec).stream()
                .filter(PublishedPort::everywhere)
                .map(PublishedPort::key)
                .toList();
    }
}
