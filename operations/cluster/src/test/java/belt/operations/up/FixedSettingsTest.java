package belt.operations.up;

import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provider.ProviderOption;
import belt.provider.ProviderType;
import belt.provider.aws.AwsProviderType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixedSettingsTest {
    /// @return the key that differs; empty if none does
    private static String differing(String keys, String image, Map<String, String> labels) {
        Machine machine =
                Machine.named("m1", "i-1", "aws", "c")
                        .region("eu-west-1")
                        .image(image)
                        .labels(labels)
                        .state(MachineState.ACTIVE)
                        .build();
        String file =
                "{cluster: c, provider: aws, machines: [{name: m1, role: manager, " + keys + "}]}";
        return FixedSettings.find(member(file, 0, machine, new AwsProviderType()), Optional.empty())
                .map(FixedSettings.Difference::key)
                .orElse("");
    }

    private static FixedSettings.Member member(
            String file, int position, Machine machine, ProviderType type) {
        ClusterFile.Machines group = ClusterFileReader.parse("f", file).machines().getFirst();
        return new FixedSettings.Member(
                group, machine, type, CreationKeys.of(group, position, type.options()));
    }

    /// @return the key whose edit is refused for the first machine; empty if there is none
    private static String refused(ProviderType type, String before, String after) {
        Machine machine =
                Machine.named("m1", "i-1", type.name(), "c")
                        .region("eu-west-1")
                        .image("debian-12-amd64")
                        .build();
        String file =
                "{cluster: c, provider: " + type.name() + ", machines: [{role: manager, %s}]}";
        return FixedSettings.find(
                        member(file.formatted(after), 0, machine, type),
                        Optional.of(member(file.formatted(before), 0, machine, type).keys()))
                .map(FixedSettings.Difference::key)
                .orElse("");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    region: eu-west-1          | labels: {}                   | region
                    region: ireland            | region: ireland              | ''
                    region: ireland            | region: eu-west-1            | ''
                    region: eu-west-1          | options: {region: eu-west-1} | ''
                    image: ami-1               | labels: {}                   | image
                    image: ami-1               | image: ami-2                 | image
                    labels: {}                 | os: debian:12                | os
                    size: 4gb                  | labels: {}                   | size
                    size: 1gb                  | labels: {}                   | ''
                    options: {root-size: '30'} | options: {root-size: '40'}   | options.root-size
                    options: {root-size: '30'} | options: {root_size: '30'}   | ''
                    options: {root-size: '30'} | labels: {}                   | options.root-size
                    labels: {}                 | options: {subnet-id: s-1}    | options.subnet-id
                    options: {profile: a}      | options: {profile: b}        | ''
                    labels: {}                 | options: {account: work}     | ''
                    options: {ssh-keypath: a}  | options: {ssh-keypath: b}    | ''
                    """)
    void comparesWithTheKeysOfTheLastRun(String before, String after, String key) {
        assertThat(refused(new AwsProviderType(), "name: m1, " + before, "name: m1, " + after))
                .isEqualTo(key);
    }

    @Test
    void aCredentialInTheFileIsNeverStored() {
        ClusterFile file =
                ClusterFileReader.parse(
                        "f",
                        "{cluster: c, machines: [{name: m1, role: manager, options: {pin: '1234'}}]}");
        List<ProviderOption> known = List.of(ProviderOption.secret("pin", ""));
        assertThat(CreationKeys.of(file.machines().getFirst(), 0, known)).isEmpty();
    }

    @Test
    void aNewServerDoesNotChangeTheAddressesOfTheOthers() {
        List<ProviderOption> known =
                List.of(ProviderOption.of("address", ""), ProviderOption.of("address.*", ""));
        for (String keys :
                List.of(
                        "name: m1, options: {address: 192.0.2.1}",
                        "name: 'm[1:2]', options: {address: '192.0.2.1,192.0.2.2'}",
                        "name: 'm[1:2]', options: {address.m1: 192.0.2.1, address.m2: 192.0.2.2}")) {
            ClusterFile file =
                    ClusterFileReader.parse(
                            "f", "{cluster: c, machines: [{role: manager, " + keys + "}]}");
            assertThat(CreationKeys.of(file.machines().getFirst(), 0, known))
                    .isEqualTo(Map.of("options.address", "192.0.2.1"));
        }
    }

    private static String differing(String keys) {
        return differing(keys, "debian-12-amd64-20250101", Map.of());
    }

    @Test
    void findsKeysThatAnExistingMachineDoesNotMeet() {
        assertThat(differing("region: us-east-2")).isEqualTo("region");
        assertThat(differing("options: {region: us-east-2}")).isEqualTo("region");
        assertThat(differing("image: debian-13")).isEqualTo("image");
        assertThat(differing("image: ubuntu-24.04")).isEqualTo("image");
        assertThat(differing("os: 'debian:12'", "", Map.of("belt.os", "debian:13")))
                .isEqualTo("os");
        assertThat(differing("engine: false")).isEqualTo("engine");
        assertThat(differing("", "", Map.of("belt.engine", "none"))).isEqualTo("engine");
    }

    @Test
    void acceptsOtherNamesOfTheSameImageAndOmittedKeys() {
        assertThat(differing("")).isEmpty();
        assertThat(differing("region: eu-west-1, image: debian-12")).isEmpty();
        assertThat(differing("image: ami-0123456789")).isEmpty();
        assertThat(
                        differing(
                                "image: ubuntu-24.04",
                                "ubuntu/images/hvm-ssd/ubuntu-noble-24.04-amd64",
                                Map.of()))
                .isEmpty();
        assertThat(
                        differing(
                                "image: debian-12",
                                "debian-13",
                                Map.of("belt.replaces-image", "debian-12")))
                .isEmpty();
    }
}
