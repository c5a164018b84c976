package belt.provider.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.linux.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ansible's modules need Python on a machine.
class BasePythonIT {
    @Test
    void aBaseHasThePythonOfTheHost(@TempDir Path folder) throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "chroot needs root");
        assumeTrue(
                Stream.of("python3", "tini", "docker.io", "openssh-server", "iptables")
                        .allMatch(name ->
                                Files.exists(Path.of("/var/lib/dpkg/info", name + ".list"))),
                "packages are missing: apt-get install python3 tini docker.io openssh-server iptables");
        var bases = new Bases(folder);
        Path root = bases.root(bases.ensure(BaseSource.of(Path.of("/")), MachineRecord.Init.TINI));

        assertThat(
                        Command.of(
                                        "chroot",
                                        root.toString(),
                                        "/usr/bin/python3",
                                        "-c",
                                        "import json, ssl, zipfile; print(json.dumps([1]))")
                                .output())
                .contains("[1]");
    }
}
