package belt.provider.aws;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.provider.aws.api.AwsProblem;
import belt.provider.aws.api.Ec2Failures;
import belt.provider.aws.api.Ec2Region;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.ec2.model.KeyPairInfo;
import software.amazon.awssdk.services.ec2.model.ResourceType;

/// The cluster's SSH key at EC2: imported once per cluster and region, named after its digest, so that another key gets
/// another name.
record Keys(String cluster, AwsSettings settings) {
    /// The name of the key pair to launch with, imported if missing. Empty if there is no key.
    ///
    /// @throws BeltException.InvalidInput if the operator's own pair does not exist
    Optional<String> ensure(Ec2Region region, String publicKey) throws InterruptedException {
        Optional<String> own = settings.options().find("keypair-name");
        if (own.isPresent()) {
            requireOwn(region, own.get());
            return own;
        }
        if (publicKey.isBlank()) {
            return Optional.empty();
        }
        String name = name(publicKey);
        if (find(region, "key-name", name).isEmpty()) {
            importKey(region, name, publicKey);
        }
        return Optional.of(name);
    }

    /// Checks the operator's own pair, if one is named.
    void check(Ec2Region region) throws InterruptedException {
        Optional<String> own = settings.options().find("keypair-name");
        if (own.isPresent()) {
            requireOwn(region, own.get());
        }
    }

    private void requireOwn(Ec2Region region, String name) throws InterruptedException {
        if (find(region, "key-name", name).isEmpty()) {
            throw new BeltException.InvalidInput(
                            AwsProblem.KEY, "EC2 in " + region.name() + " has no key pair " + name)
                    .withDetail("key pairs belong to one region each");
        }
    }

    private void importKey(Ec2Region region, String name, String publicKey)
            throws InterruptedException {
        var material = SdkBytes.fromString(publicKey.strip() + "\n", StandardCharsets.UTF_8);
        try {
            region.call(
                    "ImportKeyPair",
                    ec2 ->
                            ec2.importKeyPair(each ->
                                    each.keyName(name)
                                            .publicKeyMaterial(material)
                                            .tagSpecifications(
                                                    Tags.on(
                                                            ResourceType.KEY_PAIR,
                                                            Map.of(Tags.CLUSTER, cluster)))));
        } catch (BeltException.InvalidInput e) {
            // another process imported it first, or the reply was lost
            if (!Ec2Failures.isDuplicate(e) && find(region, "key-name", name).isEmpty()) {
                throw e;
            }
        }
    }

    private String name(String publicKey) {
        String[] words = publicKey.strip().split("\\s+");
        String material = words.length > 1 ? words[1] : words[0];
        return "belt-" + cluster + "-" + Sha256.ofText(material).substring(0, 12);
    }

    /// Removes the pairs that belt imported for the cluster.
    void forget(Ec2Region region) throws InterruptedException {
        delete(region, find(region, "tag:" + Tags.CLUSTER, cluster));
    }

    /// Removes one of them.
    void remove(Ec2Region region, String publicKey) throws InterruptedException {
        delete(region, find(region, "key-name", name(publicKey)));
    }

    private static void delete(Ec2Region region, List<KeyPairInfo> pairs)
            throws InterruptedException {
        for (KeyPairInfo pair : pairs) {
            region.call(
                    "DeleteKeyPair",
                    ec2 -> ec2.deleteKeyPair(each -> each.keyPairId(pair.keyPairId())));
        }
    }

    private static List<KeyPairInfo> find(Ec2Region region, String filter, String value)
            throws InterruptedException {
        return region.call(
                        "DescribeKeyPairs",
                        ec2 ->
                                ec2.describeKeyPairs(
                                        each -> each.filters(Images.filter(filter, value))))
                .keyPairs();
    }
}
