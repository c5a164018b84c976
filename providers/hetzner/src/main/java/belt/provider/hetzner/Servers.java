package belt.provider.hetzner;

import belt.core.BeltException;
import belt.provider.Batch;
import belt.provider.Machine;
import belt.provider.MachineBuilder;
import belt.provider.MachineNetwork;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.Price;
import belt.provider.Surroundings;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Lists and creates servers. Thread-safe.
final class Servers {
    /// Between two listings, for each page of the last one: waiting for thousands of machines then takes half of the budget's refill.
    private static final Duration PER_PAGE = Duration.ofSeconds(2);

    private final Api api;
    private final Catalogue catalogue;
    private final Names names;
    private final Surroundings around;
    private volatile Instant nextListing = Instant.MIN;

    Servers(Api api, Catalogue catalogue, Names names, Surroundings around) {
        this.api = api;
        this.catalogue = catalogue;
        this.names = names;
        this.around = around;
    }

    List<Item> select(String selector) throws InterruptedException {
        Instant now = around.clock().instant();
        if (nextListing.isAfter(now) && api.budget().remaining() < Budget.CALLS / 2) {
            around.waiting()
                    .pause(
                            Duration.between(now, nextListing),
                            "the request budget of the project at Hetzner");
        }
        List<Item> servers = api.all("servers", "label_selector", selector, "sort", "id");
        if (servers.size() > Api.PAGE) {
            nextListing =
                    around.clock()
                            .instant()
                            .plus(PER_PAGE.multipliedBy(Math.ceilDiv(servers.size(), Api.PAGE)));
        }
        return servers;
    }

    List<Machine> machines(String selector) throws InterruptedException {
        var machines = new ArrayList<Machine>();
        for (Item server : select(selector)) {
            machines.add(machine(server));
        }
        return machines;
    }

    Machine machine(Item server) throws InterruptedException {
        Map<String, String> labels = server.labels();
        String region = server.object("location").text("name");
        String address = server.object("public_net").object("ipv4").text("ip");
        String inside =
                server.objects("private_net").stream()
                        .map(each -> each.text("ip"))
                        .filter(each -> PrivateNetwork.of(each).isPresent())
                        .findFirst()
                        .orElse("");
        Item image = server.object("image");
        MachineBuilder machine =
                Machine.named(
                                labels.getOrDefault(Names.MACHINE, server.text("name")),
                                server.text("id"),
                                HetznerType.NAME,
                                Names.decode(labels.getOrDefault(Names.CLUSTER, "")))
                        .region(region)
                        .size(Catalogue.size(server.object("server_type")))
                        .image(image.has("name") ? image.text("name") : image.text("id"))
                        .addresses(
                                Stream.of(address, inside).filter(each -> !each.isEmpty()).toList())
                        .ssh("root", 22, null)
                        .labels(Names.decode(labels))
                        .createdAt(
                                Instant.from(
                                        DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(
                                                server.text("created"))))
                        .batch(labels.getOrDefault(Names.BATCH, ""))
                        .pricePerHour(
                                catalogue
                                        .findPrice(server.object("server_type"), region)
                                        .map(Price::perHour)
                                        .orElse(null))
                        .network(
                                new MachineNetwork(
                                        PrivateNetwork.of(inside)
                                                .map(each -> each.site().name())
                                                .orElse("hetzner/" + server.text("id")),
                                        inside.isEmpty() ? address : inside,
                                        address));
        String status = server.text("status");
        // a new server gets its private address after it is listed, and is off until then
        boolean young =
                machine.build()
                        .createdAt()
                        .plus(Duration.ofMinutes(5))
                        .isAfter(around.clock().instant());
        return (switch (status) {
                    case "running" ->
                            machine.state(
                                    young && inside.isEmpty()
                                            ? MachineState.NEW
                                            : MachineState.ACTIVE);
                    case "off" ->
                            young && inside.isEmpty()
                                    ? machine.state(MachineState.NEW)
                                    : machine.state(
                                            MachineState.STOPPED,
                                            "it is off, and Hetzner still charges for it");
                    case "initializing" -> machine.state(MachineState.NEW);
                    default -> machine.state(MachineState.CHANGING, status);
                })
                .build();
    }

    /// Makes the batch's only machine, or finds it: its name is unique. Tries other locations if its own is sold out.
    Machine create(Batch batch, String machine) throws InterruptedException {
        MachineSpec spec = batch.spec();
        List<String> places =
                Stream.concat(
                                Stream.of(spec.region()),
                                Stream.of(
                                                spec.resolved()
                                                        .getOrDefault(Planner.ELSEWHERE, "")
                                                        .split(","))
                                        .filter(each -> !each.isEmpty()))
                        .toList();
        String said = "";
        for (String place : places) {
            try {
                return machine(
                        api.call("POST", "/servers", body(batch, machine, place)).object("server"));
            } catch (BeltException e) {
                if (e.code() == HetznerProblem.NAME_TAKEN) {
                    return madeBefore(batch, machine);
                }
                if (e.code() != HetznerProblem.SOLD_OUT) {
                    throw e;
                }
                said = e.detail().orElse("");
            }
        }
        var soldOut =
                new BeltException.Refused(
                        HetznerProblem.SOLD_OUT,
                        "Hetzner has no " + spec.size() + " left in " + String.join(", ", places));
        throw said.isEmpty() ? soldOut : soldOut.withDetail(said);
    }

    private Map<String, Object> body(Batch batch, String machine, String place) {
        MachineSpec spec = batch.spec();
        var labels = new TreeMap<>(Names.encode(spec.labels()));
        labels.putAll(names.own());
        labels.putAll(Map.of(Names.BATCH, batch.id(), Names.MACHINE, machine));
        var body =
                new TreeMap<String, Object>(
                        Map.of(
                                "name",
                                names.server(machine),
                                "server_type",
                                spec.size(),
                                "image",
                                spec.image(),
                                "location",
                                place,
                                "labels",
                                labels));
        Optional.ofNullable(spec.resolved().get(Planner.KEY))
                .ifPresent(key -> body.put("ssh_keys", List.of(key)));
        Optional.ofNullable(spec.resolved().get(Planner.NETWORK_ID))
                .ifPresent(id -> body.put("networks", List.of(Long.valueOf(id))));
        Optional.ofNullable(spec.resolved().get(Planner.GROUP_ID))
                .ifPresent(id -> body.put("placement_group", Long.valueOf(id)));
        if (!spec.userData().isEmpty()) {
            body.put("user_data", spec.userData());
        }
        return body;
    }

    private Machine madeBefore(Batch batch, String machine) throws InterruptedException {
        String name = names.server(machine);
        return machine(
                api.all("servers", "name", name).stream()
                        .filter(each -> batch.id().equals(each.labels().get(Names.BATCH)))
                        .findFirst()
                        .orElseThrow(() ->
                                new BeltException.Conflict(
                                        HetznerProblem.NAME_TAKEN,
                                        "the project at Hetzner has another server called "
                                                + name)));
    }
}
