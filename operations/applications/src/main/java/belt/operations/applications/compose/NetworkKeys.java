package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.net.Cidr;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Turns `container_name` and `links` into network aliases, and checks `network_mode` and static addresses.
record NetworkKeys(Compose compose, Map<String, LocatedService> services) {
    static final List<String> ADDRESSES = List.of("ipv4_address", "ipv6_address");

    void resolve() {
        for (LocatedService service : services.values()) {
            checkMode(service);
            String name = service.keys().text("container_name");
            for (String network : service.networks()) {
                ADDRESSES.forEach(key -> checkAddress(service, network, key));
                if (!name.isEmpty()) {
                    addAlias(service, network, name);
                }
            }
        }
        for (LocatedService service : services.values()) {
            service.keys().texts("links").forEach(link -> link(service, link));
            for (String link : service.keys().texts("external_links")) {
                if (target(link).equals(alias(link))) {
                    service.ignore(
                            "external_links",
                            target(link) + " is reachable only on a shared external network");
                } else {
                    service.reject(
                            "external_links",
                            "give "
                                    + target(link)
                                    + " the alias "
                                    + alias(link)
                                    + " on a shared external network instead");
                }
            }
        }
    }

    /// The key of the service that `network_mode` refers to.
    static Optional<String> findOwner(JsonObject service) {
        return Optional.of(service.text("network_mode"))
                .filter(mode -> mode.startsWith("service:"))
                .map(NetworkKeys::alias);
    }

    private void shareStack(LocatedService service, String mode) {
        String name = alias(mode);
        Optional<LocatedService> owner =
                services.values().stream()
                        .filter(other ->
                                !other.name().equals(service.name())
                                        && name.equals(
                                                mode.startsWith("service:")
                                                        ? other.name()
                                                        : other.keys().text("container_name")))
                        .findFirst();
        if (owner.isEmpty()) {
            service.reject(
                    "network_mode", name + " is not another enabled service of this project");
        } else if (!service.keys().objects("ports").isEmpty()) {
            service.reject("ports", "publish them on " + name + ", whose network it shares");
        } else {
            service.keys().put("service:" + owner.get().name(), "network_mode");
            service.dependOn(owner.get().name());
            service.keys().put(true, DependsOn.KEY, owner.get().name(), "restart");
        }
    }

    private void checkMode(LocatedService service) {
        String mode = service.keys().text("network_mode");
        if (!mode.isEmpty() && !service.networks().isEmpty()) {
            service.reject(
                    "network_mode", "it cannot be combined with networks; remove one of them");
        }
        if (mode.matches("(service|container):.+")) {
            shareStack(service, mode);
        }
        if (Set.of("host", "none").contains(mode) && !service.keys().objects("ports").isEmpty()) {
            service.ignore("ports", "network_mode is " + mode);
            service.keys().remove("ports");
        }
    }

    private void checkAddress(LocatedService service, String network, String key) {
        String address = service.keys().text("networks", network, key);
        if (address.isEmpty()) {
            return;
        }
        boolean reserved =
                compose.content().objects("networks", network, "ipam", "config").stream()
                        .anyMatch(pool -> contains(pool, address));
        service.keys().remove("networks", network, key);
        Pattern use = Pattern.compile("(?<![0-9.])" + Pattern.quote(address) + "(?![0-9a-f])");
        List<String> users =
                services.values().stream()
                        .filter(other -> use.matcher(other.keys().members().toString()).find())
                        .map(LocatedService::name)
                        .toList();
        String path = "networks." + network + "." + key;
        boolean mayBind =
                use.matcher(
                                service.keys().texts("entrypoint")
                                        + " "
                                        + service.keys().texts("command"))
                        .find();
        if (reserved
                && !mayBind
                && !service.keys().text("deploy", "endpoint_mode").equals("dnsrr")) {
            service.keys().put(address, "networks", network, key);
            service.note(
                    path,
                    "it becomes a virtual address; outgoing connections use another address of the subnet");
            return;
        }
        String reason =
                "the cluster assigns addresses; use the name "
                        + service.name()
                        + " instead of "
                        + address;
        if (users.isEmpty()) {
            service.ignore(path, reason);
        } else {
            service.reject(path, reason + " in " + String.join(", ", users));
        }
    }

    /// Unlike a link, an alias is visible to the whole network, so it must be unique there.
    private void link(LocatedService service, String link) {
        LocatedService target = services.get(target(link));
        if (target == null) {
            service.reject("links", target(link) + " is not an enabled service");
            return;
        }
        if (!service.keys().has(DependsOn.KEY, target.name())) {
            service.dependOn(target.name());
            service.keys().put(true, DependsOn.KEY, target.name(), "restart");
        }
        String alias = alias(link);
        List<String> shared =
                service.networks().stream().filter(target.networks()::contains).toList();
        if (shared.isEmpty() && service.keys().has("network_mode")) {
            service.reject(
                    "links",
                    "it needs a network shared with " + target.name() + "; remove network_mode");
        }
        if (shared.stream().anyMatch(network -> !hasName(target, network, alias))) {
            service.note("links", "every service on the network can resolve the alias " + alias);
        }
        for (String network : shared) {
            for (LocatedService other : services.values()) {
                if (!other.name().equals(target.name())
                        && hasName(other, network, alias)
                        && !hasName(target, network, alias)) {
                    service.reject(
                            "links",
                            alias
                                    + " already refers to "
                                    + other.name()
                                    + " on network "
                                    + network
                                    + "; choose another alias");
                }
            }
            addAlias(target, network, alias);
        }
    }

    private static boolean hasName(LocatedService service, String network, String name) {
        return service.networks().contains(network)
                && (service.name().equals(name)
                        || service.keys().texts("networks", network, "aliases").contains(name));
    }

    private static void addAlias(LocatedService service, String network, String alias) {
        if (!hasName(service, network, alias)) {
            service.append(alias, "networks", network, "aliases");
        }
    }

    private static String target(String link) {
        return link.replaceFirst(":.*", "");
    }

    private static String alias(String link) {
        return link.substring(link.indexOf(':') + 1);
    }

    /// Whether an entry of `ipam.config` contains an address.
    static boolean contains(JsonObject pool, String address) {
        return Cidr.find(pool.text("subnet"))
                .flatMap(subnet -> Cidr.find(address).filter(subnet::contains))
                .isPresent();
    }
}
