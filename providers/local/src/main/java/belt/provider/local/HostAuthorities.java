package belt.provider.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The certificate authorities that the host and its Docker Engine trust. Private keys are never copied.
///
/// @param root the host's root directory
record HostAuthorities(Path root) {
    /// Of Debian and Arch, Fedora, openSUSE, and Alpine.
    private static final List<String> BUNDLES =
            List.of(
                    "etc/ssl/certs/ca-certificates.crt",
                    "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                    "etc/ssl/ca-bundle.pem",
                    "etc/ssl/cert.pem");

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    /// Writes `authorities.crt`, and `certs.d/REGISTRY/belt-host.crt` for each registry with its own authority.
    ///
    /// @param extraBundle the path of a further bundle; empty for none
    void copyTo(Path folder, String extraBundle) throws IOException {
        Files.writeString(
                folder.resolve("authorities.crt"),
                certificates(
                        Stream.concat(
                                        BUNDLES.stream().map(root::resolve),
                                        Stream.of(Path.of(extraBundle)))
                                .toList()));
        for (Path registry : list(root.resolve("etc/docker/certs.d"))) {
            String text =
                    certificates(
                            list(registry).stream()
                                    .filter(file -> file.toString().endsWith(".crt"))
                                    .toList());
            if (!text.isEmpty()) {
                Path copy =
                        Files.createDirectories(
                                folder.resolve("certs.d/" + registry.getFileName()));
                Files.writeString(copy.resolve("belt-host.crt"), text);
            }
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static String certificates(List<Path> files) throws IOException {
        var found = new LinkedHashSet<String>();
        for (Path file : files) {
            if (Files.isRegularFile(file)) {
                CERTIFICATE
                        .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .forEach(each -> found.add(each.group() + "\n"));
            }
        }
        return String.join("", found);
    }
}
