package belt.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The ID that the firmware or hypervisor gives a machine. It survives reboots, and is not copied with the disk.
///
/// Some hypervisors assign a new UUID at each start, and a new kernel or boot loader can expose another ID. An ID other than a cloud's is
/// therefore followed by the machine's built-in MAC addresses, separated by commas, and one common part identifies the machine.
public final class HardwareId {
    /// The kernel gives the initial PID namespace a fixed inode number.
    private static final String HOST_NAMESPACE = "pid:[4026531836]";

    private static final Pattern UUID =
            Pattern.compile("(..)(..)(..)(..)-(..)(..)-(..)(..)(-.{17})");
    private static final Pattern PLACEHOLDER = Pattern.compile("[0:-]*|[f:-]*");
    private static final String PERMANENT_ADDRESS = "0";

    private HardwareId() {}

    /// Prefers a cloud's instance ID, which also survives a resize or a move to another host.
    ///
    /// @param root the directory that contains `proc` and `sys`
    /// @return empty if there is none, and in a container, which would see its host's
    public static Optional<String> read(Path root) {
        if (isContainer(root)) {
            return Optional.empty();
        }
        Path dmi = root.resolve("sys/class/dmi/id");
        return switch (value(dmi.resolve("sys_vendor")).orElse("")) {
            case "amazon ec2" ->
                    value(dmi.resolve("board_asset_tag")).filter(tag -> tag.startsWith("i-"));
            case "digitalocean", "hetzner" -> value(dmi.resolve("product_serial"));
            // Xen's UUID identifies a domain, which may be created anew at each start.
            case "xen" -> Optional.empty();
            default ->
                    value(dmi.resolve("product_uuid"))
                            .or(() ->
                                    value(
                                            root.resolve(
                                                    "sys/firmware/devicetree/base/serial-number")))
                            .map(id -> id + builtInAddresses(root));
        };
    }

    /// Omits virtual interfaces and addresses that software has set, because a copy of the disk would have them too.
    private static String builtInAddresses(Path root) {
        try (Stream<Path> cards = Files.list(root.resolve("sys/class/net"))) {
            return cards.filter(card -> Files.exists(card.resolve("device")))
                    .filter(card ->
                            PseudoFile.read(card.resolve("addr_assign_type"))
                                    .equals(Optional.of(PERMANENT_ADDRESS)))
                    .flatMap(card -> value(card.resolve("address")).stream())
                    .sorted()
                    .map(address -> "," + address)
                    .collect(Collectors.joining());
        } catch (IOException _) {
            return "";
        }
    }

    /// Whether two IDs name the same machine. The byte order of a UUID's first three fields depends on the SMBIOS version, which a
    /// firmware upgrade can change.
    public static boolean same(String one, String other) {
        List<String> parts = List.of(other.split(",", -1));
        return Stream.of(one.split(",", -1))
                .anyMatch(part -> parts.contains(part) || parts.contains(swapBytes(part)));
    }

    private static String swapBytes(String id) {
        Matcher uuid = UUID.matcher(id);
        return uuid.matches() ? uuid.replaceFirst("$4$3$2$1-$6$5-$8$7$9") : id;
    }

    private static boolean isContainer(Path root) {
        try {
            return !Files.readSymbolicLink(root.resolve("proc/self/ns/pid"))
                    .toString()
                    .equals(HOST_NAMESPACE);
        } catch (IOException _) {
            return false; // a kernel without PID namespaces
        }
    }

    private static Optional<String> value(Path file) {
        return PseudoFile.read(file)
                .map(text -> text.replace("\0", "").strip().toLowerCase(Locale.ROOT))
                .filter(text -> !PLACEHOLDER.matcher(text).matches());
    }
}
