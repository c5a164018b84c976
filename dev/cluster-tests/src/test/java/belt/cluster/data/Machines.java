package belt.cluster.data;

import belt.core.Outcome;
import belt.linux.CgroupLayout;
import belt.linux.Command;
import belt.linux.MountTable;
import belt.linux.ProcessNamespaces;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.ProviderContext;
import belt.provider.Selection;
import belt.provider.Surroundings;
import belt.provider.Waiting;
import belt.provider.local.DebianImage;
import belt.provider.local.LocalType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The hardware under the cluster. Each machine has an ext4 disk of its own, and all mount one more disk for backups.
/// Power is switched through the provider, because belt's commands would wait for the operation under test.
final class Machines {
    private final Shell shell;
    private final MachineProvider provider;
    private final List<Path> mounts = new ArrayList<>();

    Machines(Shell shell) {
        this.shell = shell;
        var around =
                new Surroundings(InstantSource.system(), Waiting.real(), Map.of(), shell.directory);
        provider =
                new LocalType()
                        .open(
                                ProviderContext.of(
                                        "app", shell.directory.resolve(".belt/app"), around));
    }

    Path disk(String name) {
        return shell.directory.resolve(".belt/app/local/disks").resolve(name);
    }

    Path backupDisk() {
        return shell.directory.resolve("backups");
    }

    Path volume(String name, String volume) {
        return disk(name).resolve("docker/volumes/" + volume + "/_data");
    }

    /// The directory that the containers of a data set see as `/data`.
    Path data(String name, DataSet data) throws IOException, InterruptedException {
        if (data != DataSet.PROJECT) {
            return volume(name, data.volume);
        }
        Path content = volume(name, data.volume).resolve("content");
        return Files.isSymbolicLink(content) ? root(name).resolve("srv/shop/store") : content;
    }

    /// Creates a bare machine. This clone's belt does that, since an older one lacks the image.
    void create(String name, boolean currentEngine) throws Exception {
        if (mounts.isEmpty()) {
            moveToOwnDisk(Files.createDirectory(backupDisk()));
        }
        shell.run(
                "\"$CLONE/belt\" create --bare "
                        + (currentEngine ? "--image " + DebianImage.CURRENT_ENGINE.id() : "")
                        + " 2gb "
                        + name);
        requireDone(provider.kill(List.of(machine(name))));
        moveToOwnDisk(disk(name));
        boot(name);
    }

    private void moveToOwnDisk(Path directory) throws Exception {
        Command.of(
                        "mkfs.ext4",
                        "-q",
                        "-m0",
                        "-E",
                        "lazy_journal_init=1",
                        "-d",
                        directory.toString(),
                        image(directory),
                        "8G")
                .output();
        mount(directory);
        mounts.add(directory);
    }

    private String image(Path directory) {
        return shell.directory.resolve(directory.getFileName() + ".img").toString();
    }

    private void mount(Path directory) throws InterruptedException {
        Command.of("mount", "-o", "loop,noinit_itable", image(directory), directory.toString())
                .output();
    }

    private void boot(String name) throws Exception {
        requireDone(provider.start(List.of(machine(name))));
        mountBackups(name);
    }

    /// Needed after each boot.
    void mountBackups(String name) throws Exception {
        String device =
                Command.of("mountpoint", "-d", backupDisk().toString())
                        .output()
                        .strip()
                        .replace(':', ' ');
        ssh(
                name,
                "mkdir -p /mnt/backups && mknod /dev/backups b "
                        + device
                        + " && mount /dev/backups /mnt/backups");
    }

    /// Kills the machine. Its disk loses what was not synced.
    void cutPower(String name) throws Exception {
        shell.run(
                "python3 \"$RESOURCES/power-loss.py\" %d %s %s"
                        .formatted(initPid(name), disk(name), image(disk(name))));
        requireDone(provider.kill(List.of(machine(name))));
    }

    void powerOn(String name) throws Exception {
        shell.checks.await(
                "the disk of " + name + " is unmounted",
                () -> Command.of("umount", disk(name).toString()).run().succeeded());
        shell.checks.await(
                "the disk of " + name + " is detached",
                () -> Command.of("losetup", "-j", image(disk(name))).output().isBlank());
        mount(disk(name));
        boot(name);
        ssh(name, "sysctl -q -p /etc/sysctl.d/90-belt.conf 2>/dev/null; /etc/belt/supervise start");
    }

    /// Makes the installation durable: the engine does not sync the images that it unpacks.
    void sync() throws InterruptedException {
        for (Path mount : mounts) {
            Command.of("sync", "-f", mount.toString()).output();
        }
    }

    String ssh(String name, String command) throws Exception {
        Files.writeString(
                shell.directory.resolve("known_hosts"),
                name + " " + machine(name).hostKeys().getFirst() + "\n");
        Files.writeString(
                shell.directory.resolve("ssh_config"),
                "Hostname %s\nHostKeyAlias %s\nUser root\nBatchMode yes\nIdentityFile .belt/app/id_ed25519\nUserKnownHostsFile known_hosts\nKexAlgorithms curve25519-sha256\n"
                        .formatted(address(name), name));
        return shell.run("ssh -F ssh_config " + name + " '" + command + "'");
    }

    String address(String name) throws InterruptedException {
        return machine(name).addresses().getFirst();
    }

    /// The root directory of a running machine.
    Path root(String name) throws IOException, InterruptedException {
        return Path.of("/proc/" + initPid(name) + "/root");
    }

    private long initPid(String name) throws IOException, InterruptedException {
        return CgroupLayout.detect(MountTable.own())
                .group("belt-local/" + machine(name).id())
                .processes()
                .stream()
                .filter(pid -> ProcessNamespaces.of(pid).isInit())
                .findFirst()
                .orElseThrow(() -> new IOException(name + " is not running"));
    }

    List<String> names() throws InterruptedException {
        return all().stream().map(Machine::name).toList();
    }

    private List<Machine> all() throws InterruptedException {
        return provider.list(new Selection.OfCluster());
    }

    private Machine machine(String name) throws InterruptedException {
        return all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("machine " + name + " was removed"));
    }

    void removeAll() throws InterruptedException {
        requireDone(
                provider.kill(
                        all().stream()
                                .filter(each -> mounts.contains(disk(each.name())))
                                .toList()));
        for (Path mount : mounts) {
            Command.of("umount", "--lazy", mount.toString()).run();
        }
        requireDone(provider.delete(all()));
    }

    private static void requireDone(List<Outcome<Machine>> outcomes) {
        for (Outcome<Machine> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<Machine> failed) {
                throw failed.problem();
            }
        }
    }
}
