package belt.daemon.testkit;

import belt.client.Credentials;
import belt.core.Secret;
import belt.pki.IssuedCertificate;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.time.InstantSource;
import java.util.List;

/// The operator CA of a {@link TestCluster}, and the files that provisioning would make with it.
final class ApiCertificates {
    private final OperatorCa ca;
    private final Path clientFolder;
    private final Credentials client;

    /// @param operatorFolder has the CA in `pki`, or gets it
    /// @param clientFolder gets an administrator's certificate
    ApiCertificates(Path operatorFolder, Path clientFolder) {
        this.ca = loadOrCreate(operatorFolder.resolve("pki"));
        this.clientFolder = clientFolder;
        KeyPair pair = OperatorCa.newKeyPair();
        IssuedCertificate issued =
                ca.client(pair.getPublic(), new Operator("test", OperatorRole.ADMIN));
        write(clientFolder.resolve("ca.pem"), ca.rootPem());
        write(clientFolder.resolve("cert.pem"), issued.pem());
        write(clientFolder.resolve("key.pem"), Pem.of(pair.getPrivate()).reveal());
        this.client = Credentials.read(clientFolder);
    }

    private static OperatorCa loadOrCreate(Path folder) {
        Path root = folder.resolve("ca.pem");
        Path key = folder.resolve("ca-key.pem");
        if (!Files.exists(key)) {
            OperatorCa made = OperatorCa.create(InstantSource.system());
            write(root, made.rootPem());
            write(key, made.keyPem().reveal());
            return made;
        }
        try {
            return OperatorCa.of(
                    Files.readString(root),
                    Secret.of(Files.readString(key)),
                    InstantSource.system());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    OperatorCa ca() {
        return ca;
    }

    Path clientFolder() {
        return clientFolder;
    }

    Credentials client() {
        return client;
    }

    /// Fills a node's folder for TLS.
    void issueServer(String name, String address, Path folder) {
        KeyPair pair = OperatorCa.newKeyPair();
        write(folder.resolve("ca.pem"), ca.rootPem());
        write(
                folder.resolve("server.pem"),
                ca.server(pair.getPublic(), name, List.of(address)).pem());
        write(folder.resolve("server-key.pem"), Pem.of(pair.getPrivate()).reveal());
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(
                    file.getParent(),
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
            Files.writeString(file, text);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
