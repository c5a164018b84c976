package belt.cli.hosts;

import belt.core.Sha256;
import belt.provision.system.NodePaths;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/// What `facts.sh` prints on a {@link Host}.
final class HostFactsText {
    private static final String FIXED =
            """
            os\tID=debian
            os\tVERSION_ID="12"
            arch\tx86_64
            kernel\t6.1.0
            systemd\tyes
            cgroups\t2
            hosts-know-name\tyes
            package-manager\tapt-get
            memory-kb\t1000000
            cpus\t2
            disk-kb\t10000000
            engine-path\t/usr/sbin/dockerd
            engine-version\t20.10.24
            engine-running\tyes
            engine-enabled\tyes
            login-in-group\tyes
            default-route\teth0
            """;

    private final StringBuilder text = new StringBuilder(FIXED);

    private HostFactsText() {}

    /// @param files paths whose mode and checksum are asked for
    /// @param contents paths whose content is asked for, too
    static String of(Host host, List<String> files, List<String> contents) {
        var facts = new HostFactsText();
        facts.say("hostname", host.name());
        facts.say("address", "eth0 " + host.address());
        facts.say("beltd-enabled", host.isEnabled() ? "yes" : "no");
        facts.say("beltd-running", host.runningVersion().isEmpty() ? "no" : "yes");
        host.bundles().forEach((version, sha256) -> facts.say("bundle", version + " " + sha256));
        facts.say("current", host.linked());
        facts.say("applied", host.text(NodePaths.APPLIED).strip());
        files.forEach(path -> host.findFile(path).ifPresent(file -> facts.file(path, file)));
        contents.forEach(path -> host.findFile(path).ifPresent(file -> facts.content(path, file)));
        facts.say("time", Long.toString(Instant.now().getEpochSecond()));
        return facts.text.toString();
    }

    private void file(String path, Host.File file) {
        say("file", path + " " + file.mode() + " " + file.text().map(Sha256::ofText).orElse(""));
    }

    private void content(String path, Host.File file) {
        file(path, file);
        byte[] bytes = file.text().orElse("").getBytes(StandardCharsets.UTF_8);
        say("content", path + " " + Base64.getEncoder().encodeToString(bytes));
    }

    private void say(String key, String value) {
        text.append(key).append('\t').append(value).append('\n');
    }
}
