package belt.provision;

import belt.core.BeltException;
import belt.provider.IpAddress;
import belt.provision.facts.HostFacts;
import belt.provision.problem.ProvisionProblem;
import belt.provision.system.NodePaths;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The addresses in a node's `beltd.yaml`. The rules: docs/design/provision.md.
///
/// @param cluster `advertise-addr`
/// @param site `site`; empty for the default site
/// @param publicAddress `public-addr`; empty if it has none beside `cluster`
/// @param translated whether the operator's address is on none of the machine's interfaces
/// @param member whether the node is in a cluster already
/// @param moved whether it is a member whose cluster address or public address was another one
public record NodeAddresses(
        String cluster,
        String site,
        String publicAddress,
        boolean translated,
        boolean member,
        boolean moved) {
    /// Decides them. Host names are looked up on this host.
    ///
    /// @throws BeltException.InvalidInput if no interface has the cluster address, or a name is unknown
    public static NodeAddresses of(String node, WantedNetwork wanted, HostFacts facts) {
        return of(node, wanted, facts, IpAddress::resolve);
    }

    /// @param lookUp as {@link IpAddress#resolve}
    static NodeAddresses of(
            String node,
            WantedNetwork wanted,
            HostFacts facts,
            Function<String, List<String>> lookUp) {
        return new Choice(node, wanted, facts, lookUp).make();
    }

    /// The site that a machine's `beltd.yaml` names; empty if it names none.
    public static String presentSite(HostFacts facts) {
        return present(facts, "site");
    }

    private static String present(HostFacts facts, String key) {
        Matcher line =
                Pattern.compile("(?m)^" + key + ": *[\"']?([^\"'\\s]*)")
                        .matcher(facts.content(NodePaths.CONFIG).orElse(""));
        return line.find() ? line.group(1) : "";
    }

    private record Choice(
            String node,
            WantedNetwork wanted,
            HostFacts facts,
            Function<String, List<String>> lookUp) {
        NodeAddresses make() {
            boolean member = facts.files().containsKey(NodePaths.NODE_CERTIFICATE);
            Optional<String> operators = own(wanted.operatorAddress());
            String told = wanted.told().clusterAddress();
            String cluster =
                    told.isEmpty()
                            ? kept(member).or(() -> operators).orElseGet(this::fallback)
                            : named(told);
            String site = wanted.told().site();
            String open = publicAddress(operators.filter(_ -> !told.isEmpty()));
            String before = present(facts, "public-addr");
            String advertised = present(facts, "advertise-addr");
            if (member && site.isEmpty() && !presentSite(facts).isEmpty()) {
                // the cluster knows it there, also if the operator's records were lost
                site = presentSite(facts);
                open = open.isEmpty() ? before : open;
            }
            open = open.equals(cluster) && IpAddress.isPublic(open) ? "" : open;
            return new NodeAddresses(
                    cluster,
                    site,
                    open,
                    !addresses().isEmpty() && operators.isEmpty(),
                    member,
                    member
                            && !(open.equals(before)
                                    && (advertised.isEmpty() || advertised.equals(cluster))));
        }

        private List<HostFacts.Address> addresses() {
            return facts.network().addresses();
        }

        /// Other members know a member by the address that it has, even if that is a name or a router's.
        private Optional<String> kept(boolean member) {
            return Optional.of(present(facts, "advertise-addr"))
                    .filter(address ->
                            member && (has(address) || address.equals(wanted.operatorAddress())));
        }

        private boolean has(String address) {
            return addresses().stream().anyMatch(each -> IpAddress.same(each.number(), address));
        }

        /// The first address of a host that an interface has; without facts about those, the first of all.
        private Optional<String> own(String host) {
            return lookUp.apply(host).stream()
                    .filter(each -> addresses().isEmpty() || has(each))
                    .findFirst();
        }

        private Optional<String> ofDevice(String device) {
            return addresses().stream()
                    .filter(each -> each.device().equals(device))
                    .map(HostFacts.Address::number)
                    .findFirst();
        }

        private String fallback() {
            return ofDevice(facts.network().defaultRoute())
                    .or(() ->
                            choices().size() == 1
                                    ? Optional.of(choices().getFirst().number())
                                    : Optional.empty())
                    .orElseThrow(() ->
                            refused(
                                    wanted.operatorAddress()
                                            + " is not on any of its interfaces, and it has no default route"));
        }

        private String named(String told) {
            return ofDevice(told)
                    .or(() -> own(told))
                    .or(() ->
                            Optional.of(told)
                                    .filter(_ ->
                                            addresses().isEmpty())) // beltd knows interfaces, too
                    .orElseThrow(() -> refused(whyNot(told)));
        }

        private String whyNot(String told) {
            if (IpAddress.find(told).isPresent()) {
                return "its cluster address " + told + " is not on any of its interfaces";
            }
            List<String> numbers = lookUp.apply(told);
            return numbers.isEmpty()
                    ? "its cluster address "
                            + told
                            + " is neither one of its interfaces with an address nor a known host name"
                    : "its cluster address "
                            + told
                            + " is "
                            + numbers.getFirst()
                            + ", which is not on any of its interfaces";
        }

        /// @param operators the operator's address, if an interface has it and the cluster uses another one
        private String publicAddress(Optional<String> operators) {
            String told = wanted.told().publicAddress();
            if (told.isEmpty()) {
                return operators.filter(IpAddress::isPublic).orElse("");
            }
            return lookUp.apply(told).stream()
                    .findFirst()
                    .orElseThrow(() ->
                            new BeltException.InvalidInput(
                                            ProvisionProblem.CLUSTER_ADDRESS,
                                            node
                                                    + ": its public address "
                                                    + told
                                                    + " cannot be resolved")
                                    .withDetail(
                                            "the machine was not changed; run the command again with another public-address")
                                    .withRemedy(correction("public-address=ADDRESS")));
        }

        /// Without the interfaces of the engine and of belt.
        private List<HostFacts.Address> choices() {
            return addresses().stream()
                    .filter(each -> !each.device().matches("docker.*|belt.*|br-[0-9a-f]{12}"))
                    .toList();
        }

        private BeltException refused(String why) {
            String there =
                    choices().stream()
                            .map(each -> each.device() + " (" + each.number() + ")")
                            .collect(Collectors.joining(", "));
            return new BeltException.InvalidInput(
                            ProvisionProblem.CLUSTER_ADDRESS,
                            node + ": " + why + (there.isEmpty() ? "" : "; it has " + there))
                    .withDetail(
                            "the machine was not changed; run the command again with one of these as its cluster-address")
                    .withRemedy(
                            correction(
                                    "cluster-address="
                                            + choices().stream()
                                                    .map(HostFacts.Address::device)
                                                    .findFirst()
                                                    .orElse("INTERFACE")));
        }

        private String correction(String option) {
            return "belt create any " + node + " --driver generic --define " + option;
        }
    }
}
