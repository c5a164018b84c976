package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.client.NetworkSummary;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.SharedFile.Kind;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.operations.workspace.file.FileProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds what the cluster would refuse halfway, before anything is changed.
public final class StackChecks {
    /// Every node has them by itself.
    private static final Set<String> NODES_OWN = Set.of("host", "bridge", "none");

    private StackChecks() {}

    /// @throws BeltException.NotFound if something external is not there
    /// @throws BeltException.InvalidInput if a config has other content in the cluster, or two services want one port
    public static void check(StackSpec wanted, LiveStack live, StackPlan.Leftovers leftovers) {
        for (String name : wanted.externalNetworks()) {
            if (!NODES_OWN.contains(name)) {
                network(name, live);
            }
        }
        for (Kind kind : Kind.values()) {
            for (String name : wanted.externalFiles(kind)) {
                if (live.file(kind, name).isEmpty()) {
                    throw missing(
                                    kind.word(),
                                    name,
                                    live.files().getOrDefault(kind, List.of()).stream()
                                            .map(SharedFile::name)
                                            .toList())
                            .withRemedy("belt " + kind.word() + " create " + name + " FILE");
                }
            }
        }
        wanted.files()
                .getOrDefault(Kind.CONFIG, Map.of())
                .forEach((name, spec) ->
                        live.file(Kind.CONFIG, name)
                                .filter(file -> !file.data().equals(spec.text("Data")))
                                .ifPresent(file -> {
                                    throw changed(file);
                                }));
        published(wanted, live, leftovers);
    }

    private static void network(String name, LiveStack live) {
        NetworkSummary network =
                live.network(name)
                        .orElseThrow(() ->
                                missing(
                                                "network",
                                                name,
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

    private static BeltException missing(String what, String name, Collection<String> there) {
        var problem =
                new BeltException.NotFound(
                        StackProblem.NOT_THERE,
                        "the file calls the " + what + " " + name + " external, and there is none");
        String hint = Nearest.hint(name, there);
        return hint.isEmpty() ? problem : problem.withDetail(hint);
    }

    /// Content is immutable: running tasks and new ones would see different content.
    static BeltException changed(SharedFile file) {
        return new BeltException.InvalidInput(
                        StackProblem.CONTENT,
                        "the "
                                + file.kind().word()
                                + " "
                                + file.name()
                                + " has other content in the cluster, where it never changes")
                .withDetail(
                        "give it a new name in the file, as in name: "
                                + file.name()
                                + "-2; its services are updated then");
    }

    static void published(StackSpec wanted, LiveStack live, StackPlan.Leftovers leftovers) {
        var taken = new HashMap<String, String>();
        var others = new ArrayList<ServiceSummary>();
        for (ServiceSummary service : live.services()) {
            boolean gone =
                    LiveStack.belongs(service.labels(), wanted.name())
                            && leftovers != StackPlan.Leftovers.KEEP;
            if (!wanted.services().containsKey(service.name()) && !gone) {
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
                            String key = name.substring(wanted.name().length() + 1);
                            throw new BeltException.InvalidInput(
                                    FileProblem.CANNOT_RUN,
                                    wanted.compose().place(key)
                                            + ": service "
                                            + key
                                            + ": port "
                                            + port
                                            + " is published by "
                                            + owner
                                            + " already");
                        }
                    }
                });
    }

    /// The ports of the routing mesh that a spec asks for, `8080/tcp`.
    static List<String> ports(JsonObject spec) {
        return PublishedPort.in(spec).stream()
                .filter(PublishedPort::everywhere)
                .map(PublishedPort::key)
                .toList();
    }
}
