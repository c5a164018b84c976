package belt.provision.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.shell.PackageScripts;
import belt.provision.system.PackageManager.Recommended;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The scripts, with programs that only write down how they were called.
class PackageManagerTest {
    @TempDir private Path folder;

    private String sh(String script) throws Exception {
        Process process =
                new ProcessBuilder("/bin/sh", "-c", "PATH=" + folder + ":$PATH\n" + script)
                        .redirectErrorStream(true)
                        .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(script + "\n" + said).isZero();
        return said;
    }

    private void program(String name, String script) throws IOException {
        Path file = folder.resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void installsAMissingProgramOnce(PackageManager manager) throws Exception {
        program("dpkg", "");
        program("cloud-init", "");
        program(
                manager.program(),
                "cd "
                        + folder
                        + "; case $* in *' -s '* | *--assumeno* | *--dry-run*) ;; *belt-sample) echo called >>calls; cp dpkg belt-sample ;; esac");
        String script =
                PackageScripts.programInstaller().text()
                        + "manager="
                        + manager.program()
                        + "; ensure_program belt-sample";
        assertThat(sh(script)).isEqualTo("installing belt-sample\n");
        assertThat(sh(script)).isEmpty();
        assertThat(folder.resolve("calls")).hasContent("called");
    }

    @Test
    void waitsForTheLockOfAptsLists() throws Exception {
        for (String name : List.of("dpkg", "cloud-init", "sleep")) {
            program(name, "");
        }
        program(
                "apt-get",
                """
                cd "${0%/*}"
                case $* in
                *update) echo >>tries; [ $(wc -l <tries) = 10 ] || { echo 'E: Could not get lock'; exit 100; }; touch lists ;;
                *Lock::Timeout=600*'--allow-downgrades belt-sample') [ -e lists ] && touch installed ;;
                esac
                """);
        sh(
                PackageManager.APT.install(
                        List.of("belt-sample"), Recommended.NONE, List.of("--allow-downgrades")));
        assertThat(folder.resolve("installed")).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "DNF, dnf, -y -q install b",
        "YUM, yum, -y -q install b",
        "ZYPPER, zypper, -n -q install --no-recommends b",
        "APK, apk, -q --wait 600 add b"
    })
    void installsWhatIsMissing(PackageManager manager, String program, String call)
            throws Exception {
        program("rpm", "for n; do :; done; [ \"$n\" = a ]");
        program(
                program,
                "[ \"$1\" != info ] || { [ \"$3\" = a ]; exit; }; echo \"$*\" >>"
                        + folder
                        + "/calls");
        sh(manager.install(List.of("a", "b")));
        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(2).endsWith(call);
    }

    @Test
    void aVersionOfDebianMayHaveAWildcard() throws Exception {
        program("dpkg-query", "printf 'installed=1.22.1-9\\n'");
        program("apt-get", "");
        assertThat(sh(PackageManager.APT.query(List.of("x", "x=1.22.*", "x=1.22.1-9", "x=1.2"))))
                .isEqualTo("x\nx=1.22.*\nx=1.22.1-9\n,\n");
    }

    /// Uses the real apt with a private database, and a dpkg that only records its calls.
    @Test
    void removesOnlyThePackagesThatThePlanShowed() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/apt-get")), "needs apt-get");
        program("cloud-init", "");
        program("dpkg", "case $* in *--remove*) touch \"${0%/*}/removed\" ;; esac");
        sh(
                """
                cd '%s'
                mkdir -p empty lists/partial archives/partial
                package() { printf 'Package: %%s\\nVersion: 1\\nArchitecture: all\\n' "$1"; }
                { package theirs; echo 'Status: install ok installed'; } >status
                echo >ours.deb
                { package ours; printf 'Conflicts: theirs\\nFilename: ./ours.deb\\nSize: 1\\n'
                  echo "SHA256: $(sha256sum <ours.deb | cut -c-64)"; } >Packages
                echo "deb [trusted=yes] \\"file:$PWD\\" ./" >sources.list
                cat >apt.conf <<END
                Dir { State "$PWD"; State::status "$PWD/status"; Cache "$PWD"; Log "$PWD"; Etc "$PWD"; };
                Dir { Etc::parts "empty"; Bin::dpkg "$PWD/dpkg"; };
                DPkg::Inhibit-Shutdown "false";
                END
                """
                        .formatted(folder));
        String apt = "export APT_CONFIG='" + folder + "/apt.conf'\n";
        String install = "(" + PackageManager.APT.install(List.of("ours")) + ")";

        assertThat(sh(apt + "! " + install))
                .contains("would remove or replace installed packages: theirs");
        sh(apt + "removable=theirs-too; ! " + install);
        sh(apt + "! (" + PackageScripts.ensureProgram("ours").text() + ")");
        assertThat(folder.resolve("removed")).doesNotExist();

        sh(apt + "removable='other theirs'; " + install);
        assertThat(folder.resolve("removed")).exists();
    }
}
