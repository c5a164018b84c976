package belt.provider.exec;

import belt.core.json.JsonObject;
import belt.provider.Account;
import belt.provider.FirewallPlan;
import belt.provider.FirewallRule;
import belt.provider.ImageOffer;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import belt.provider.MachineSize;
import belt.provider.MachineState;
import belt.provider.Price;
import belt.provider.RegionOffer;
import belt.provider.Site;
import belt.provider.SizeOffer;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts the protocol's objects to belt's records. A mismatch causes a {@link ProtocolException}.
final class Results {
    private Results() {}

    /// @param provider the provider's name
    static Machine machine(String provider, JsonObject from) {
        var state = Messages.word(from, "state", MachineState.values());
        String reason = from.text("stateReason");
        JsonObject ssh = from.object("ssh");
        String keyFile = ssh.text("keyFile");
        return Machine.named(
                        Messages.requireText(from, "name"),
                        Messages.requireText(from, "id"),
                        provider,
                        Messages.requireText(from, "cluster"))
                .region(from.text("region"))
                .size(from.text("size"))
                .resources(from.number("memoryBytes"), Messages.count(from, "cpus", 0))
                .image(from.text("image"))
                .addresses(from.texts("addresses"))
                .network(network(from))
                .ssh(ssh.textOr("root", "user"), port(ssh), keyFile.isEmpty() ? null : keyFile)
                .state(state, reason.isEmpty() ? null : reason)
                .hostKeys(from.texts("hostKeys"))
                .labels(from.textMap("labels"))
                .createdAt(Messages.instant(from, "createdAt"))
                .batch(from.text("batch"))
                .pricePerHour(from.decimalIfAny("pricePerHour"))
                .build();
    }

    private static MachineNetwork network(JsonObject from) {
        String site = from.text("site");
        if (!site.isEmpty() && !Site.isName(site)) {
            throw new ProtocolException(
                    "sent an invalid "
                            + from.placeOf()
                            + ".site (allowed: letters, digits, . _ / -): "
                            + site);
        }
        return new MachineNetwork(
                Site.named(site), from.text("clusterAddress"), from.text("publicAddress"));
    }

    private static int port(JsonObject ssh) {
        int port = Messages.count(ssh, "port", 22);
        if (port < 1 || port > 65535) {
            throw new ProtocolException("sent an invalid " + ssh.placeOf() + ".port: " + port);
        }
        return port;
    }

    static Account account(JsonObject from) {
        return new Account(
                from.text("id"),
                Messages.count(from, "machineLimit", 0),
                Messages.count(from, "machines", -1),
                new LinkedHashMap<>(from.textMap("facts")));
    }

    static MachineSize size(JsonObject from) {
        return new MachineSize(
                Messages.requireText(from, "text"),
                from.number("memoryBytes"),
                Messages.count(from, "cpus", 1));
    }

    static List<SizeOffer> sizes(JsonObject from) {
        return Messages.requireObjects(from, "sizes").stream()
                .map(each ->
                        new SizeOffer(
                                size(each),
                                each.number("diskBytes"),
                                price(each),
                                each.texts("regions")))
                .toList();
    }

    static List<RegionOffer> regions(JsonObject from) {
        return Messages.requireObjects(from, "regions").stream()
                .map(each ->
                        new RegionOffer(
                                Messages.requireText(each, "id"),
                                each.text("name"),
                                !each.has("available") || each.flag("available")))
                .toList();
    }

    static List<ImageOffer> images(JsonObject from) {
        return Messages.requireObjects(from, "images").stream()
                .map(each -> new ImageOffer(Messages.requireText(each, "id"), each.text("name")))
                .toList();
    }

    /// The member `price`; null if there is none.
    static @Nullable Price price(JsonObject from) {
        if (!from.has("price")) {
            return null;
        }
        JsonObject price = Messages.requireObject(from, "price");
        BigDecimal perHour = price.decimalIfAny("perHour");
        BigDecimal perMonth = price.decimalIfAny("perMonth");
        if (perHour == null) {
            throw new ProtocolException("sent no " + price.placeOf() + ".perHour");
        }
        return perMonth == null ? Price.hourly(perHour) : new Price(perHour, perMonth);
    }

    static FirewallPlan firewall(JsonObject from) {
        return new FirewallPlan(
                Messages.requireObjects(from, "changes").stream()
                        .map(each ->
                                new FirewallPlan.Change(
                                        Messages.word(each, "kind", FirewallPlan.Kind.values()),
                                        rule(Messages.requireObject(each, "rule"))))
                        .toList());
    }

    private static FirewallRule rule(JsonObject from) {
        JsonObject source = Messages.requireObject(from, "from");
        return new FirewallRule(
                Messages.word(from, "protocol", FirewallRule.Protocol.values()),
                Messages.count(from, "fromPort", 0),
                Messages.count(from, "toPort", 0),
                Messages.word(from, "to", FirewallRule.Members.values()),
                source.has("cidr")
                        ? new FirewallRule.Source.Range(Messages.requireText(source, "cidr"))
                        : new FirewallRule.Source.Cluster(
                                Messages.word(source, "cluster", FirewallRule.Members.values())),
                from.text("why"));
    }
}
