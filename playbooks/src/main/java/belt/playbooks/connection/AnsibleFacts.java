package belt.playbooks.connection;

import belt.core.shell.PackageScripts;
import belt.core.shell.ShellScript;
import belt.provision.system.PackageManager;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// What a play knows of a node from its start, under the names and with the words that Ansible has for it.
///
/// @param release the lines of os-release, by key
/// @param memoryKilobytes all of it
/// @param packageManager see {@link PackageManager}; empty if it has none that belt knows
public record AnsibleFacts(
        Map<String, String> release,
        String hostname,
        String architecture,
        String kernel,
        long memoryKilobytes,
        long cpus,
        boolean systemd,
        String packageManager) {
    /// Few programs are started: it runs on all nodes at the beginning of every play.
    public static final String SCRIPT =
            PackageScripts.detectManager()
                    .then(ShellScript.load(AnsibleFacts.class, "basic-facts.sh"))
                    .text();

    /// `ID` of os-release → distribution.
    private static final Map<String, String> DISTRIBUTIONS =
            Map.ofEntries(
                    Map.entry("rhel", "RedHat"),
                    Map.entry("centos", "CentOS"),
                    Map.entry("almalinux", "AlmaLinux"),
                    Map.entry("ol", "OracleLinux"),
                    Map.entry("amzn", "Amazon"),
                    Map.entry("opensuse-leap", "openSUSE Leap"),
                    Map.entry("opensuse-tumbleweed", "openSUSE Tumbleweed"),
                    Map.entry("sles", "SLES"),
                    Map.entry("arch", "Archlinux"));

    private static final Map<String, String> FAMILIES =
            Map.ofEntries(
                    Map.entry("debian", "Debian"),
                    Map.entry("ubuntu", "Debian"),
                    Map.entry("rhel", "RedHat"),
                    Map.entry("centos", "RedHat"),
                    Map.entry("fedora", "RedHat"),
                    Map.entry("rocky", "RedHat"),
                    Map.entry("almalinux", "RedHat"),
                    Map.entry("ol", "RedHat"),
                    Map.entry("amzn", "RedHat"),
                    Map.entry("suse", "Suse"),
                    Map.entry("opensuse", "Suse"),
                    Map.entry("sles", "Suse"),
                    Map.entry("alpine", "Alpine"),
                    Map.entry("arch", "Archlinux"));

    /// @param printed by {@link #SCRIPT}
    public static AnsibleFacts parse(String printed) {
        List<String> lines = printed.lines().toList();
        Map<String, String> release = new LinkedHashMap<>();
        for (String line : lines.subList(7, lines.size())) {
            int at = line.indexOf('=');
            if (at > 0) {
                release.put(
                        line.substring(0, at),
                        line.substring(at + 1).replaceAll("^['\"]|['\"]$", ""));
            }
        }
        return new AnsibleFacts(
                release,
                lines.get(0),
                lines.get(1),
                lines.get(2),
                Long.parseLong(lines.get(3)),
                Long.parseLong(lines.get(4)),
                lines.get(5).equals("yes"),
                lines.get(6));
    }

    /// The names of the network interfaces.
    public List<String> interfaces() {
        String names = release.getOrDefault("INTERFACES", "").strip();
        return names.isEmpty() ? List.of() : List.of(names.split(" +"));
    }

    /// All of them by name.
    public Map<String, Object> all() {
        Map<String, Object> known = new LinkedHashMap<>();
        known.put("ansible_hostname", hostname.replaceFirst("\\..*", ""));
        known.put("ansible_nodename", hostname);
        known.put("ansible_system", release.getOrDefault("SYSTEM", "Linux"));
        known.put("ansible_architecture", architecture);
        known.put("ansible_kernel", kernel);
        known.put("ansible_memtotal_mb", memoryKilobytes / 1024);
        known.put("ansible_processor_vcpus", cpus);
        known.put("ansible_service_mgr", systemd ? "systemd" : "service");
        if (!packageManager.isEmpty()) {
            known.put("ansible_pkg_mgr", packageManager.replace("apt-get", "apt"));
        }
        String id = release.getOrDefault("ID", "");
        if (id.isEmpty()) {
            return known;
        }
        known.put(
                "ansible_distribution",
                DISTRIBUTIONS.getOrDefault(
                        id, id.substring(0, 1).toUpperCase(Locale.ROOT) + id.substring(1)));
        String version = release.getOrDefault("VERSION_ID", "");
        if (id.equals("debian")) { // os-release has no minor version
            version = release.getOrDefault("DEBIAN_VERSION", version);
        }
        known.put("ansible_distribution_version", version);
        known.put("ansible_distribution_major_version", version.replaceFirst("\\..*", ""));
        String codename = release.getOrDefault("VERSION_CODENAME", "NA");
        known.put("ansible_distribution_release", codename);
        known.put(
                "ansible_lsb",
                Map.of(
                        "id",
                        String.valueOf(known.get("ansible_distribution")),
                        "codename",
                        codename,
                        "release",
                        version,
                        "major_release",
                        version.replaceFirst("\\..*", "")));
        var words = new ArrayList<>(List.of(id));
        words.addAll(List.of(release.getOrDefault("ID_LIKE", "").split("\\s+")));
        words.stream()
                .filter(FAMILIES::containsKey)
                .findFirst()
                .ifPresent(word -> known.put("ansible_os_family", FAMILIES.getOrDefault(word, "")));
        return known;
    }
}
