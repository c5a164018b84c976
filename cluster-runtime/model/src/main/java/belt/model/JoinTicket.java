package belt.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A join ticket for the machines of one creation call: each named machine may join with it once, until it expires. The
/// cluster stores only the digest of the ticket; the ticket itself is a join token that only the machines' first boot
/// receives.
///
/// @param id SHA-256 of the token's text, 64 hexadecimal digits
/// @param role the role of the machines; a manager waits for an operator's approval
/// @param batch the creation's batch, which shows operators where a node came from
/// @param names names of the machines that may join with it
/// @param expires end of validity; an admitted machine may repeat its request later
/// @param uses the machines that have joined with it
/// @param specs the labels and availability with which workers start, by name; a worker without an entry gets the defaults
public record JoinTicket(
        String id,
        Role role,
        String batch,
        List<String> names,
        Instant expires,
        List<Use> uses,
        Map<String, NodeSpec> specs) {
    public JoinTicket {
        names = List.copyOf(names);
        uses = List.copyOf(uses);
        specs = Map.copyOf(specs);
    }

    public JoinTicket(
            String id,
            Role role,
            String batch,
            List<String> names,
            Instant expires,
            List<Use> uses) {
        this(id, role, batch, names, expires, uses, Map.of());
    }

    /// The use of the ticket by one machine.
    ///
    /// @param name the machine
    /// @param node the node that the machine became
    /// @param key SHA-256 of the public key in its request, 64 hexadecimal digits
    /// @param from the source address of its connection
    public record Use(String name, NodeId node, String key, String from) {}

    public Optional<Use> useOf(String name) {
        return uses.stream().filter(use -> use.name().equals(name)).findFirst();
    }

    public Optional<Use> useBy(NodeId node) {
        return uses.stream().filter(use -> use.node().equals(node)).findFirst();
    }

    /// Whether all its machines have joined.
    public boolean usedUp() {
        return uses.size() >= names.size();
    }

    public JoinTicket with(Use use) {
        var all = new ArrayList<>(uses);
        all.add(use);
        return new JoinTicket(id, role, batch, names, expires, all, specs);
    }
}
