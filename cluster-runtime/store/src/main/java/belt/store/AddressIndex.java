package belt.store;

import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.net.AddressPool;
import belt.net.Cidr;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The allocated addresses of each network, derived from tasks, services and attached containers. Only the address
/// allocated last is stored, with the network.
final class AddressIndex {
    private final Map<String, List<AddressPool>> pools = new HashMap<>();

    /// Adds a network, without any allocated addresses.
    void put(Network network) {
        pools.put(network.id(), network.subnets().stream().map(AddressIndex::pool).toList());
    }

    void remove(String network) {
        pools.remove(network);
    }

    private static AddressPool pool(Network.Subnet subnet) {
        var reserved = new ArrayList<BigInteger>();
        Cidr.number(subnet.gateway()).ifPresent(reserved::add);
        subnet.reserved().forEach(each -> Cidr.number(each).ifPresent(reserved::add));
        return new AddressPool(
                Cidr.parse(subnet.range()),
                Cidr.parse(subnet.addresses()),
                reserved,
                Cidr.number(subnet.last()).orElse(null));
    }

    /// The network with the address allocated last in each of its subnets.
    Network withLast(Network network) {
        List<AddressPool> own = pools.getOrDefault(network.id(), List.of());
        if (own.isEmpty()) {
            return network;
        }
        var subnets = new ArrayList<Network.Subnet>();
        for (int i = 0; i < own.size(); i++) {
            Cidr range = own.get(i).subnet();
            String last = own.get(i).last().map(range::address).orElse("");
            subnets.add(network.subnets().get(i).withLast(last));
        }
        return network.withSubnets(subnets);
    }

    /// Whether an address of each IP version of the network is free. Always true for networks that the nodes create
    /// themselves, which have no addresses here.
    boolean hasFree(String network) {
        List<AddressPool> own = pools.get(network);
        return own != null && hasFree(own, false) && hasFree(own, true);
    }

    int countFree(String network) {
        var byVersion = new HashMap<Boolean, BigInteger>();
        for (AddressPool pool : pools.getOrDefault(network, List.of())) {
            byVersion.merge(pool.subnet().isIpv6(), pool.countFree(), BigInteger::add);
        }
        return byVersion.values().stream()
                .reduce(BigInteger.valueOf(Integer.MAX_VALUE), BigInteger::min)
                .intValue();
    }

    private static boolean hasFree(List<AddressPool> pools, boolean ipv6) {
        boolean some = false;
        for (AddressPool pool : pools) {
            if (pool.subnet().isIpv6() == ipv6) {
                some = true;
                if (pool.hasFree()) {
                    return true;
                }
            }
        }
        return !some;
    }

    /// Chooses an address of each IP version of the network, from the first subnet of that version with a free one. The
    /// addresses stay free until their owner is stored. Call only after {@link #hasFree}.
    ///
    /// @param present addresses that are already determined; none of their IP version is chosen
    NetworkAttachment choose(String network, List<String> present) {
        var addresses = new ArrayList<>(present);
        List<AddressPool> own = pools.getOrDefault(network, List.of());
        for (boolean ipv6 : List.of(false, true)) {
            if (present.stream().noneMatch(each -> isIpv6(each) == ipv6)) {
                choose(own, ipv6).ifPresent(addresses::add);
            }
        }
        return new NetworkAttachment(network, addresses);
    }

    private static Optional<String> choose(List<AddressPool> pools, boolean ipv6) {
        for (AddressPool pool : pools) {
            if (pool.subnet().isIpv6() == ipv6) {
                Optional<BigInteger> address = pool.next();
                if (address.isPresent()) {
                    return Optional.of(text(pool.subnet(), address.get()));
                }
            }
        }
        return Optional.empty();
    }

    private static String text(Cidr subnet, BigInteger address) {
        return subnet.address(address) + "/" + subnet.prefix();
    }

    /// The requested address as it is stored; empty if it is in no subnet or not free.
    Optional<String> requested(String network, String address) {
        return Cidr.number(address)
                .flatMap(number ->
                        pools.getOrDefault(network, List.of()).stream()
                                .filter(pool -> isOf(pool, address) && pool.isFree(number))
                                .findFirst()
                                .map(pool -> text(pool.subnet(), number)));
    }

    private static boolean isOf(AddressPool pool, String address) {
        return pool.subnet().isIpv6() == isIpv6(address);
    }

    private static boolean isIpv6(String address) {
        return address.indexOf(':') >= 0;
    }

    void take(List<NetworkAttachment> attachments) {
        forEach(attachments, AddressPool::take);
    }

    void release(List<NetworkAttachment> attachments) {
        forEach(attachments, AddressPool::release);
    }

    private void forEach(List<NetworkAttachment> attachments, Use use) {
        for (NetworkAttachment attachment : attachments) {
            for (AddressPool pool : pools.getOrDefault(attachment.network(), List.of())) {
                for (String address : attachment.addresses()) {
                    if (isOf(pool, address)) {
                        Cidr.number(address).ifPresent(number -> use.on(pool, number));
                    }
                }
            }
        }
    }

    private interface Use {
        void on(AddressPool pool, BigInteger address);
    }
}
