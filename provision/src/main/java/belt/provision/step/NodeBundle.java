package belt.provision.step;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.core.tar.TarInput;
import belt.provision.problem.ProvisionProblem;
import belt.provision.system.Glibc;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/// The archive with `beltd` and its Java runtime for one architecture.
///
/// @param archive a `.tar.gz` that contains `bin/`, `runtime/`, `lib/`
/// @param sha256 its checksum in hex
/// @param version the folder's name under `/opt/belt`
/// @param arch its architecture, as `uname -m` reports it
/// @param glibc the version that it needs; empty if it does not say
public record NodeBundle(Path archive, String sha256, String version, String arch, String glibc) {
    public NodeBundle {
        if (!version.matches("[A-Za-z0-9][A-Za-z0-9._+-]*") || version.equals("current")) {
            throw new BeltException.InvalidInput(
                    ProvisionProblem.BUNDLE_DAMAGED, "invalid bundle version '" + version + "'");
        }
    }

    public NodeBundle(Path archive, String sha256, String version, String arch) {
        this(archive, sha256, version, arch, "");
    }

    /// Reads the checksum from the file beside the archive (`<archive>.sha256`, as `sha256sum` writes it) and checks the
    /// archive against it.
    ///
    /// @throws BeltException.NotFound if one of them does not exist
    /// @throws BeltException.InvalidInput if they do not match
    public static NodeBundle open(Path archive, String version, String arch) {
        Path sums = archive.resolveSibling(archive.getFileName() + ".sha256");
        try {
            if (!Files.isReadable(archive) || !Files.isReadable(sums)) {
                throw new BeltException.NotFound(
                        ProvisionProblem.NO_BUNDLE, "no node bundle " + archive);
            }
            String said = Files.readString(sums, StandardCharsets.UTF_8).strip().split("\\s+")[0];
            String is = Sha256.ofFile(archive);
            if (!is.equals(said)) {
                throw new BeltException.InvalidInput(
                        ProvisionProblem.BUNDLE_DAMAGED,
                        archive
                                + " has checksum "
                                + is
                                + ", but "
                                + sums.getFileName()
                                + " lists "
                                + said);
            }
            return new NodeBundle(archive, is, version, arch, Glibc.neededBy(archive));
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    ProvisionProblem.BUNDLE_DAMAGED, "cannot read " + archive + ": " + e, e);
        }
    }

    /// Identifies the files that it needs outside its folder; empty if it is too old to say. A worker can upgrade itself only between
    /// bundles that agree in this.
    public String readSetup() {
        try (InputStream in = openTar()) {
            var tar = new TarInput(in);
            for (var name = tar.nextFile(); name.isPresent(); name = tar.nextFile()) {
                if (name.get().equals("SETUP")) {
                    return new String(tar.readNBytes(64), StandardCharsets.UTF_8).strip();
                }
            }
            return "";
        } catch (IOException _) { // an installation over SSH reports what is wrong
            return "";
        }
    }

    /// Opens the archive as an uncompressed tar stream.
    public InputStream openTar() throws IOException {
        InputStream file = Files.newInputStream(archive);
        try {
            return new BufferedInputStream(new GZIPInputStream(file, 1 << 16), 1 << 16);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }
}
