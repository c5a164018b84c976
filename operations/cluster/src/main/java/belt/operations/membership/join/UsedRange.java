package belt.operations.membership.join;

import belt.net.Cidr;
import belt.provider.Site;
import java.util.List;

/// Addresses that exist outside of the cluster's networks. Tasks on a network that has them too could not reach them.
///
/// @param range the addresses
/// @param owner who has them, to follow the range in a message: `the network of site aws/us-east-1`
public record UsedRange(Cidr range, String owner) {
    /// @param texts ranges or addresses; whatever else is among them is left out
    static List<UsedRange> of(List<String> texts, String owner) {
        return texts.stream()
                .flatMap(text -> Cidr.find(text).stream())
                .map(range -> new UsedRange(range, owner))
                .toList();
    }

    public static List<UsedRange> of(List<Site> sites) {
        return sites.stream()
                .flatMap(site ->
                        of(site.ranges(), "in use at site " + Site.shown(site.name())).stream())
                .toList();
    }

    @Override
    public String toString() {
        return (range.prefix() == range.bits() ? range.addressAt(0) : range.toString())
                + ", "
                + owner;
    }
}
