package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Modules whose work is that of other programs, on this machine.
@Tag("full")
class LocalFormsIT {
    @TempDir Path folder;

    @Test
    void pipInstallsAndRemovesInAVirtualEnvironment() throws Exception {
        assumeTrue(
                new ProcessBuilder("/bin/sh", "-c", "python3 -c 'import ensurepip'")
                                .start()
                                .waitFor()
                        == 0,
                "Python's venv is missing: apt-get install python3-venv");
        var play = new LocalPlay(folder, Map.of());
        play.sh(
                """
                mkdir tiny-1.0.dist-info
                printf 'Metadata-Version: 2.1\\nName: tiny\\nVersion: 1.0\\n' >tiny-1.0.dist-info/METADATA
                printf 'Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\nTag: py3-none-any\\n' >tiny-1.0.dist-info/WHEEL
                : >tiny-1.0.dist-info/RECORD
                python3 -m zipfile -c tiny-1.0-py3-none-any.whl tiny-1.0.dist-info
                """);
        String install =
                "- pip: {name: 'tiny>0.5,<2', virtualenv: '{{ d }}/env', virtualenv_command: python3 -m venv, extra_args: '--no-index -f {{ d }}'}\n";
        assertThat(
                        play.run(
                                install
                                        + install
                                        + "- pip: {name: tiny, virtualenv: '{{ d }}/env', state: absent}"))
                .containsExactly("pip: CHANGED", "pip: OK", "pip: CHANGED");
    }

    @Test
    void fileLeavesTheTargetOfALinkAloneWithoutFollow() throws Exception {
        var play = new LocalPlay(folder, Map.of());
        play.sh("touch target; chmod 644 target; ln -s target link");
        assertThat(
                        play.run(
                                """
                                - file: {path: link, mode: '0600', follow: no}
                                - file: {path: link, src: target, state: link, mode: '0600', follow: no}
                                - file: {path: link, mode: '0600', follow: yes}
                                """))
                .containsExactly("file: OK", "file: OK", "file: CHANGED");
    }
}
