package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.core.BeltException;
import belt.operations.applications.service.Resource;
import belt.operations.applications.service.ResourceKind;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The options that add to a list or a map of a spec, a line for each: `--mount` for `service create`, `--mount-add` and
/// `--mount-rm` for `service update`.
final class ServiceLists {
    /// @param read makes an element of a list
    /// @param identity an added element replaces the one that has the same
    /// @param removal what `-rm` names of an element
    @SuppressWarnings("ArrayRecordComponent") // passed on as varargs, and never compared
    private record Member(
            Opt<List<String>> add,
            Opt<List<String>> remove,
            Function<String, Object> read,
            Function<Object, String> identity,
            Function<Object, String> removal,
            String[] path) {}

    private final boolean update;
    private final List<Member> lists = new ArrayList<>();
    private final List<Member> maps = new ArrayList<>();
    private final Member networks;
    private final Opt<List<String>> capAdd =
            Opt.list("--cap-add", "CAPABILITY").help("give it a capability of Linux");
    private final Opt<List<String>> capDrop =
            Opt.list("--cap-drop", "CAPABILITY").help("take one away");

    /// @param update whether they are options of `service update`
    ServiceLists(boolean update) {
        this.update = update;
        networks =
                objects(
                        "network",
                        "NAME",
                        "attach it to a network; or name=NAME,alias=NAME",
                        "NAME",
                        SpecElements::network,
                        ResourceKind.NETWORK.path(),
                        "Target");
        files(ResourceKind.SECRET, "Secret", "/run/secrets/NAME");
        files(ResourceKind.CONFIG, "Config", "/NAME");
        objects(
                "mount",
                "MOUNT",
                "type=volume,source=data,target=/data; or bind, tmpfs",
                "TARGET",
                SpecElements::mount,
                ServiceField.MOUNTS.path(),
                "Target");
        objects(
                "ulimit",
                "NAME=SOFT[:HARD]",
                "a limit of its processes: nofile=1024:4096",
                "NAME",
                SpecElements::ulimit,
                ServiceField.ULIMITS.path(),
                "Name");
        objects(
                "placement-pref",
                "spread=LABEL",
                "spread its tasks evenly: spread=node.labels.zone",
                "LABEL",
                SpecElements::preference,
                ServiceField.PREFERENCES.path(),
                "Spread",
                "SpreadDescriptor");
        objects(
                "generic-resource",
                "KIND=N",
                "what else a node must have free: gpu=1",
                "KIND",
                SpecElements::genericResource,
                ServiceField.RESERVATIONS.path("GenericResources"),
                "DiscreteResourceSpec",
                "Kind");
        texts("dns", "ADDRESS", "a name server", ServiceField.DNS.path("Nameservers"));
        texts("dns-search", "DOMAIN", "a domain to search", ServiceField.DNS.path("Search"));
        texts(
                "dns-option",
                "OPTION",
                "an option of the resolver",
                ServiceField.DNS.path("Options"));
        texts("group", "GROUP", "a further group of its user", ServiceField.GROUPS.path());
        // --host is belt's own option for the node that is asked
        lists.add(
                new Member(
                        Opt.list(update ? "--host-add" : "--add-host", "NAME:ADDRESS")
                                .help("a line of its /etc/hosts"),
                        removal("host", "NAME"),
                        SpecElements::host,
                        String::valueOf,
                        line -> String.valueOf(line).replaceFirst("^\\S+\\s+", ""),
                        ServiceField.HOSTS.path()));
        pairs("container-label", "a label of its containers", ServiceField.CONTAINER_LABELS.path());
        pairs("sysctl", "a kernel value of its containers", ServiceField.SYSCTLS.path());
        pairs("log-opt", "an option of the log driver", ServiceField.LOG_DRIVER.path("Options"));
    }

    private Opt<List<String>> addition(String name, String label, String help) {
        return Opt.list("--" + name + (update ? "-add" : ""), label).help(help);
    }

    private static Opt<List<String>> removal(String name, String label) {
        return Opt.list("--" + name + "-rm", label).help("take one away");
    }

    private static Function<Object, String> member(String... path) {
        return element ->
                (element instanceof JsonObject object ? object : JsonObject.of((Map<?, ?>) element))
                        .text(path);
    }

    private Member objects(
            String name,
            String label,
            String help,
            String removed,
            Function<String, Object> read,
            String[] path,
            String... key) {
        var member =
                new Member(
                        addition(name, label, help),
                        removal(name, removed),
                        read,
                        member(key),
                        member(key),
                        path);
        lists.add(member);
        return member;
    }

    /// A new one takes the place of the one at its target, which is how a secret is rotated.
    private void files(ResourceKind kind, String member, String place) {
        lists.add(
                new Member(
                        addition(
                                kind.word(),
                                "NAME",
                                "give it a "
                                        + kind.word()
                                        + " as "
                                        + place
                                        + "; or source=NAME,target=PATH"),
                        removal(kind.word(), "NAME"),
                        text -> SpecElements.file(member, text),
                        member("File", "Name"),
                        member(member + "Name"),
                        kind.path()));
    }

    private void texts(String name, String label, String help, String[] path) {
        lists.add(
                new Member(
                        addition(name, label, help),
                        removal(name, label),
                        text -> text,
                        String::valueOf,
                        String::valueOf,
                        path));
    }

    private void pairs(String name, String help, String[] path) {
        maps.add(
                new Member(
                        addition(name, "KEY=VALUE", help),
                        removal(name, "KEY"),
                        text -> text,
                        String::valueOf,
                        String::valueOf,
                        path));
    }

    Spec addTo(Spec spec) {
        for (Member each : Stream.concat(lists.stream(), maps.stream()).toList()) {
            spec.options(each.add());
            if (update) {
                spec.options(each.remove());
            }
        }
        return spec.options(capAdd, capDrop);
    }

    /// Whether the names of the cluster's networks are needed to {@link #apply} them to an existing spec.
    boolean changesNetworks(Call call) {
        return !call.get(networks.add()).isEmpty() || !call.get(networks.remove()).isEmpty();
    }

    /// Changes a spec by what was given. Secrets and configs are named, and have no id yet.
    ///
    /// @param known the cluster's networks: a stored spec has their ids where the options have names
    void apply(Call call, JsonObject spec, List<Resource> known) {
        UnaryOperator<String> networkName =
                word ->
                        known.stream()
                                .filter(network -> network.id().equals(word))
                                .map(Resource::name)
                                .findFirst()
                                .orElse(word);
        for (Member each : lists) {
            applyList(
                    call,
                    each,
                    spec,
                    each.equals(networks) ? networkName : UnaryOperator.identity());
        }
        for (Member each : maps) {
            List<String> removed = update ? call.get(each.remove()) : List.of();
            if (!removed.isEmpty() || !call.get(each.add()).isEmpty()) {
                Map<String, String> map = spec.textMap(each.path());
                removed.forEach(map::remove);
                map.putAll(KeyValues.of(call.get(each.add())));
                spec.put(map, each.path());
            }
        }
        capabilities(call, spec);
    }

    private void applyList(Call call, Member member, JsonObject spec, UnaryOperator<String> name) {
        List<String> removed = update ? call.get(member.remove()) : List.of();
        List<String> added = call.get(member.add());
        if (removed.isEmpty() && added.isEmpty()) {
            return;
        }
        var elements = new ArrayList<Object>();
        if (spec.find(member.path()) instanceof List<?> present) {
            elements.addAll(present);
        }
        for (String word : removed) {
            if (!elements.removeIf(
                    each -> name.apply(member.removal().apply(each)).equals(name.apply(word)))) {
                call.out().warnOnce(member.remove() + " " + word + ": the service has none");
            }
        }
        Function<Object, String> identity = member.identity().andThen(name);
        for (String word : added) {
            Object element = read(member, word);
            elements.removeIf(each -> identity.apply(each).equals(identity.apply(element)));
            elements.add(element);
        }
        spec.put(elements, member.path());
    }

    private static Object read(Member member, String word) {
        try {
            return member.read().apply(word);
        } catch (IllegalArgumentException | BeltException.InvalidInput e) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    member.add() + " '" + word + "': " + e.getMessage(),
                    e);
        }
    }

    /// Adding one that was dropped only takes that back, and the other way round.
    private void capabilities(Call call, JsonObject spec) {
        if (call.get(capAdd).isEmpty() && call.get(capDrop).isEmpty()) {
            return;
        }
        var added = new TreeSet<>(spec.texts(ServiceField.CAP_ADD.path()));
        var dropped = new TreeSet<>(spec.texts(ServiceField.CAP_DROP.path()));
        List<String> more = call.get(capAdd).stream().map(SpecElements::capability).toList();
        call.get(capDrop).stream()
                .map(SpecElements::capability)
                .filter(each -> !more.contains(each))
                .forEach(each -> {
                    if (!added.remove(each)) {
                        dropped.add(each);
                    }
                });
        more.forEach(each -> {
            if (!dropped.remove(each)) {
                added.add(each);
            }
        });
        spec.put(List.copyOf(added), ServiceField.CAP_ADD.path())
                .put(List.copyOf(dropped), ServiceField.CAP_DROP.path());
    }
}
