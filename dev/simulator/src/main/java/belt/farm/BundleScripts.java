package belt.farm;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.Objects;

/// The effects of the scripts that distribute and install node bundles. No bytes travel between machines.
record BundleScripts(BundleContents contents) {
    /// @return false if the script is not about bundles
    boolean apply(Execution run) throws IOException {
        Script script = run.script();
        SimulatedMachine machine = run.machine();
        if (script.has("PassOn")) {
            serve(run);
        } else if (script.has("/dev/tcp")) {
            machine.disk.write(script.variable("file"), "");
        } else if (script.has("tar -xzf")) {
            if (!Files.deleteIfExists(machine.disk.resolve(script.variable("archive")))) {
                throw new IllegalStateException("the archive has not arrived");
            }
            machine.bundles.put(script.variable("version"), script.variable("sha256"));
        } else if (script.startsWith("ln -sfn")) {
            machine.linkedVersion = script.find("ln -sfn '?([^ ']+)");
        } else if (script.has("-exec sha256sum")) {
            run.print(installed(script).checksums());
        } else if (script.startsWith("head -c")) {
            run.out()
                    .write(
                            Objects.requireNonNull(
                                    installed(script).files().get(script.find("/(lib/[^ ']+)"))));
            run.out().flush();
        } else {
            return false;
        }
        return true;
    }

    private static void serve(Execution run) throws IOException {
        String source = run.script().variable("source");
        String kept = run.script().variable("kept");
        if (source.equals("keep")) {
            run.machine().disk.write(kept, "");
        }
        if (!source.equals("kept") || run.machine().disk.exists(kept)) {
            run.print("open\nlistens\n");
            run.in().transferTo(OutputStream.nullOutputStream());
        }
    }

    private BundleContents.Contents installed(Script script) {
        return contents.of(script.find("/opt/belt/([^/ ']+)"));
    }
}
