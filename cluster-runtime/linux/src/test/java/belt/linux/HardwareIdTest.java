package belt.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HardwareIdTest {
    private static final String UUID = "01020304-0506-0708-090a-0b0c0d0e0f10";

    @TempDir private Path root;

    private Path directory(String path) throws IOException {
        return Files.createDirectories(root.resolve(path));
    }

    private void dmi(String name, String value) throws IOException {
        Files.writeString(directory("sys/class/dmi/id").resolve(name), value + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "QEMU, 4026531836, " + UUID,
        "QEMU, 4026532200, ''",
        "Amazon EC2, 4026531836, i-0123",
        "Hetzner, 4026531836, 4711",
        "DigitalOcean, 4026531836, 4711",
        "Xen, 4026531836, ''"
    })
    void readsTheMostStableIdOutsideOfContainers(String vendor, String namespace, String expected)
            throws IOException {
        dmi("sys_vendor", vendor);
        dmi("product_uuid", "01020304-0506-0708-090A-0B0C0D0E0F10");
        dmi("product_serial", "4711");
        dmi("board_asset_tag", "i-0123");
        Files.createSymbolicLink(
                directory("proc/self/ns").resolve("pid"), Path.of("pid:[" + namespace + "]"));

        assertThat(HardwareId.read(root).orElse("")).isEqualTo(expected);
    }

    @Test
    void fallsBackToTheDeviceTree() throws IOException {
        dmi("product_uuid", "00000000-0000-0000-0000-000000000000");
        assertThat(HardwareId.read(root)).isEmpty();

        Files.writeString(
                directory("sys/firmware/devicetree/base").resolve("serial-number"), "1000abcd\0");
        assertThat(HardwareId.read(root)).contains("1000abcd");
    }

    @ParameterizedTest
    @CsvSource({
        "QEMU, device, 0, 52:54:00:00:00:01, true",
        "QEMU, device, 0, 52:54:00:00:00:02, false",
        "QEMU, device, 3, 52:54:00:00:00:01, false",
        "QEMU, bridge, 0, 52:54:00:00:00:01, false",
        "Hetzner, device, 0, 52:54:00:00:00:01, false"
    })
    void aBuiltInAddressIdentifiesAMachineWithANewUuid(
            String vendor, String kind, String assignment, String nextAddress, boolean same)
            throws IOException {
        Path card = directory("sys/class/net/eth0");
        Files.createDirectory(card.resolve(kind));
        Files.writeString(card.resolve("addr_assign_type"), assignment + "\n");
        Files.writeString(card.resolve("address"), "52:54:00:00:00:01\n");
        dmi("sys_vendor", vendor);
        dmi("product_uuid", UUID);
        dmi("product_serial", "4711");
        String before = HardwareId.read(root).orElseThrow();

        Files.writeString(card.resolve("address"), nextAddress + "\n");
        dmi("product_uuid", UUID.replace('0', '7'));
        dmi("product_serial", "4712");

        assertThat(HardwareId.same(before, HardwareId.read(root).orElseThrow())).isEqualTo(same);
    }

    @Test
    void ignoresTheByteOrderOfAUuid() {
        assertThat(HardwareId.same(UUID, "04030201-0605-0807-090a-0b0c0d0e0f10")).isTrue();
        assertThat(HardwareId.same(UUID, "04030201-0605-0807-090a-0b0c0d0e0f11")).isFalse();
    }
}
