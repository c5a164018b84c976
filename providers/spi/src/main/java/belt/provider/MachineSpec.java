package belt.provider;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The spec of each machine of a request or a batch.
///
/// @param size in a request as the operator wrote it, in a batch the provider's name
/// @param region the region; in a request empty for the provider's default, in a batch resolved
/// @param image the image; in a request empty for the provider's default, in a batch resolved to an id
/// @param sshPublicKey the key to authorize, one line in authorized_keys form
/// @param userData a cloud-init document; empty for none
/// @param labels the operator's labels
/// @param resolved further values that the provider resolved or created for its call: ids of keys, subnets, groups.
///     Filled by {@link MachineProvider#plan} and {@link MachineProvider#prepare}, written into the journal, so no
///     secrets
public record MachineSpec(
        String size,
        String region,
        String image,
        String sshPublicKey,
        String userData,
        Map<String, String> labels,
        Map<String, String> resolved) {
    /// The key in `resolved` of the comma-separated regions that the provider may use if `region` is sold out.
    public static final String FALLBACK_REGIONS = "elsewhere";

    /// The key in `resolved` that marks an order for a size which the provider lists as sold out, but may still deliver.
    public static final String SOLD_OUT = "sold-out";

    public MachineSpec {
        labels = Map.copyOf(labels);
        resolved = Map.copyOf(resolved);
    }

    /// The provider's default region and image, no labels.
    public static MachineSpec of(String size, String sshPublicKey) {
        return new MachineSpec(size, "", "", sshPublicKey, "", Map.of(), Map.of());
    }

    public MachineSpec withSize(String text) {
        return new MachineSpec(text, region, image, sshPublicKey, userData, labels, resolved);
    }

    public MachineSpec withRegion(String text) {
        return new MachineSpec(size, text, image, sshPublicKey, userData, labels, resolved);
    }

    public MachineSpec withImage(String text) {
        return new MachineSpec(size, region, text, sshPublicKey, userData, labels, resolved);
    }

    public MachineSpec withUserData(String text) {
        return new MachineSpec(size, region, image, sshPublicKey, text, labels, resolved);
    }

    public MachineSpec withLabels(Map<String, String> all) {
        return new MachineSpec(size, region, image, sshPublicKey, userData, all, resolved);
    }

    public MachineSpec withResolved(Map<String, String> all) {
        return new MachineSpec(size, region, image, sshPublicKey, userData, labels, all);
    }

    /// Where a batch's machines may be created: its region, then the fallbacks.
    public List<String> possibleRegions() {
        return Stream.concat(
                        Stream.of(region),
                        Stream.of(resolved.getOrDefault(FALLBACK_REGIONS, "").split(",")))
                .filter(each -> !each.isEmpty())
                .toList();
    }
}
