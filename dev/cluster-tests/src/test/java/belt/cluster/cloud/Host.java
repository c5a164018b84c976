package belt.cluster.cloud;

import belt.provider.MachineSize;
import belt.provider.local.GuestMachine;
import belt.provider.testkit.CloudGuest;
import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/// A real host that boots the {@link Image}, with the seed that cloud-init's data source NoCloud reads.
///
/// @param machine its disks and processes
/// @param image its root
record Host(GuestMachine machine, Image image) {
    private static final int CPUS = 2;

    static Host create(Path folder, Image image, CloudGuest guest)
            throws IOException, InterruptedException {
        GuestMachine machine =
                GuestMachine.create(
                        folder.resolve(guest.id()),
                        guest.seed().hostName(),
                        "127.0.1.1",
                        new MachineSize("", guest.memoryBytes(), CPUS));
        Path settings = Files.createDirectories(machine.layer().resolve("etc/cloud/cloud.cfg.d"));
        String user = guest.seed().user();
        writeYaml(
                settings.resolve("99-user.cfg"),
                Map.of(
                        "disable_root", !user.equals("root"),
                        "system_info", Map.of("default_user", Map.of("name", user))));
        useInternet(machine.layer());
        return new Host(machine, image);
    }

    /// Gives the machine the test bed's name server and certificate authority.
    private static void useInternet(Path layer) throws IOException {
        Files.writeString(
                layer.resolve("etc/resolv.conf"), "nameserver " + Services.ADDRESS + "\n");
        String authority = Files.readString(Laptop.AUTHORITY);
        Path trusted = Files.createDirectories(layer.resolve("etc/ssl/certs"));
        Files.writeString(trusted.resolve("ca-certificates.crt"), authority);
        // update-ca-certificates rebuilds the bundle from this directory.
        Path local = Files.createDirectories(layer.resolve("usr/local/share/ca-certificates"));
        Files.writeString(local.resolve("belt-test-bed.crt"), authority);
    }

    /// A namespace for a host. The bed has no metadata service, and nothing is sent in search of one.
    static Namespace network(String name) throws InterruptedException {
        Namespace network = Namespace.create(name);
        network.ip("route add unreachable 169.254.169.254");
        return network;
    }

    /// The seed is written at each start, since the public address may be another.
    void start(CloudGuest guest, Namespace network) throws IOException, InterruptedException {
        Path seed = Files.createDirectories(machine.layer().resolve("var/lib/cloud/seed/nocloud"));
        writeYaml(
                seed.resolve("meta-data"),
                Map.of(
                        "instance-id", guest.id(),
                        "local-hostname", guest.seed().hostName(),
                        "public-keys", guest.seed().keys(),
                        "ami-launch-index", "" + guest.seed().launchIndex(),
                        "local-ipv4", guest.addresses().privateAddress(),
                        "public-ipv4", guest.addresses().publicAddress()));
        Files.writeString(seed.resolve("user-data"), guest.seed().userData());
        machine.start(image.root(), network.kernel());
    }

    /// Whether cloud-init reached the stage that runs user data at least this long ago.
    boolean startedUserData(CloudGuest guest, Duration ago) throws IOException {
        Path marker =
                machine.layer()
                        .resolve(
                                "var/lib/cloud/instances/"
                                        + guest.id()
                                        + "/sem/config_scripts_user");
        return Files.exists(marker)
                && Files.getLastModifiedTime(marker).toInstant().plus(ago).isBefore(Instant.now());
    }

    private static void writeYaml(Path file, Map<String, Object> values) throws IOException {
        Files.writeString(file, new Gson().toJson(values) + "\n"); // JSON is YAML
    }
}
