package belt.daemon.config;

import belt.daemon.config.OwnAddresses.Device;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers which interface had each of the node's addresses, and finds the successor of an address that is gone. Not thread-safe.
final class AddressFollower {
    private static final Logger LOG = LoggerFactory.getLogger(AddressFollower.class);

    /// @param address the last address in use
    /// @param trusted the last address that the node's own card had
    private record Seen(String device, String mac, String address, String trusted) {
        boolean isOn(Device other) {
            return other.has(trusted) || other.mac().equals(mac);
        }
    }

    private final Path file;

    /// By the configured address or interface name.
    private Map<String, Seen> known = new HashMap<>();

    AddressFollower(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                for (String line : Files.readAllLines(file)) {
                    String[] words = line.split(" ", -1);
                    if (words.length == 5) {
                        known.put(words[0], new Seen(words[1], words[2], words[3], words[4]));
                    }
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}", file, e.toString());
        }
    }

    /// @param accepted whether the cluster has accepted the present hardware
    /// @return as {@link #hasLostCard}
    boolean update(List<String> configured, List<Device> devices, boolean accepted) {
        var next = new HashMap<String, Seen>();
        for (String address : configured) {
            Seen before = known.get(address);
            Device owner =
                    devices.stream().filter(each -> each.has(address)).findFirst().orElse(null);
            if (owner != null) {
                next.put(address, new Seen(owner.name(), owner.mac(), address, address));
            } else if (before != null) {
                findDevice(before, devices)
                        .map(device -> follow(before, device, accepted))
                        .or(() -> Optional.of(before).filter(_ -> !accepted))
                        .ifPresent(now -> next.put(address, now));
            } else {
                devices.stream()
                        .filter(each -> each.name().equals(address))
                        .flatMap(each ->
                                each.addresses().stream()
                                        .map(own -> new Seen(each.name(), each.mac(), own, own)))
                        .min(Comparator.comparing(seen -> seen.address().contains(":")))
                        .ifPresent(first -> next.put(address, first));
            }
        }
        if (!next.equals(known)) {
            known = next;
            save();
        }
        return hasLostCard(devices);
    }

    private static Seen follow(Seen before, Device device, boolean accepted) {
        String address = successor(before.address(), device);
        return accepted || before.isOn(device)
                ? new Seen(device.name(), device.mac(), address, address)
                : new Seen(device.name(), before.mac(), address, before.trusted());
    }

    /// Whether an address is gone together with its network card, as on a copy of the disk.
    boolean hasLostCard(List<Device> devices) {
        return known.entrySet().stream()
                .anyMatch(seen ->
                        devices.stream()
                                .noneMatch(each ->
                                        each.has(seen.getKey()) || seen.getValue().isOn(each)));
    }

    String current(String configured) {
        Seen seen = known.get(configured);
        return seen == null ? configured : seen.address();
    }

    private static Optional<Device> findDevice(Seen seen, List<Device> devices) {
        return devices.stream()
                .filter(each -> each.name().equals(seen.device()))
                .findFirst()
                .or(() ->
                        devices.stream()
                                .filter(each ->
                                        !each.mac().isEmpty() && each.mac().equals(seen.mac()))
                                .findFirst());
    }

    /// The address of the same family with the longest common prefix, so that a floating address is not preferred to a new lease.
    private static String successor(String address, Device device) {
        return device.addresses().stream()
                .filter(each -> each.contains(":") == address.contains(":"))
                .min(Comparator.comparing(each -> number(each).xor(number(address))))
                .orElse(address);
    }

    private static BigInteger number(String address) {
        return new BigInteger(1, InetAddress.ofLiteral(address).getAddress());
    }

    private void save() {
        var text = new StringBuilder();
        known.forEach((address, seen) ->
                text.append(
                                String.join(
                                        " ",
                                        address,
                                        seen.device(),
                                        seen.mac(),
                                        seen.address(),
                                        seen.trusted()))
                        .append('\n'));
        try {
            Files.createDirectories(file.resolveSibling(""));
            Path written = Files.writeString(Path.of(file + ".new"), text);
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }
}
