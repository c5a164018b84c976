package belt.control.https;

import belt.control.https.acme.AcmeKeys;
import belt.control.ops.FileOps;
import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Secret;
import belt.core.Sha256;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.StoredFile;
import belt.model.route.ProxyLabels;
import belt.pki.Pem;
import belt.pki.ServerCertificate;
import belt.store.Proposer;
import belt.store.Store;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The ACME account, orders, certificates and the proxy's configuration as secrets and configs of the cluster. Keys are their content,
/// which is encrypted; what `belt why` tells is in their labels.
final class HttpsFiles {
    /// On orders and certificates: {@link RouteTable.Entry#source}.
    static final String SOURCE = ProxyLabels.PART + ".source";

    /// On a certificate: when two thirds of its time are over.
    static final String RENEW = ProxyLabels.PART + ".renew";

    private static final String ACCOUNT = "belt-acme-account";

    private final Store store;
    private final FileOps files;

    HttpsFiles(Store store, Proposer proposer) {
        this.store = store;
        this.files = new FileOps(store, proposer);
    }

    /// @param part a value of {@link ProxyLabels#PART}
    List<StoredFile> list(String part) {
        return store.read(view ->
                view.files().stream()
                        .filter(file -> part.equals(file.labels().get(ProxyLabels.PART)))
                        .toList());
    }

    /// The file of this name, which is made if there is none.
    StoredFile put(
            FileKind kind,
            String name,
            String part,
            Map<String, String> labels,
            Supplier<Secret> content) {
        return store.read(view -> view.fileByName(kind, name))
                .orElseGet(() -> {
                    var all = new HashMap<>(labels);
                    all.put(ProxyLabels.PART, part);
                    Bytes bytes = Bytes.of(content.get().reveal().getBytes(StandardCharsets.UTF_8));
                    return reread(files.create(new FileSpec(kind, name, all, "", bytes)));
                });
    }

    /// @throws BeltException.Conflict if the file has changed, as by another leader
    StoredFile relabel(StoredFile file, Map<String, String> labels) {
        files.relabel(file.id(), file.meta().version(), labels);
        return reread(file.id());
    }

    private StoredFile reread(String id) {
        return store.read(view -> view.file(id))
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                ControlProblem.NOT_FOUND,
                                "the secret or config " + id + " was removed"));
    }

    /// Has no effect while a service refers to it.
    void removeUnused(StoredFile file) {
        if (store.read(
                view -> view.file(file.id()).isPresent() && view.usersOf(file.id()).isEmpty())) {
            files.remove(file.id());
        }
    }

    Secret content(StoredFile file) {
        return Secret.of(new String(files.content(file).toArray(), StandardCharsets.UTF_8));
    }

    KeyPair key(StoredFile file) {
        return AcmeKeys.parse(content(file));
    }

    /// One key is the cluster's account at every CA.
    Optional<StoredFile> findAccount() {
        return list(ProxyLabels.ACCOUNT).stream()
                .filter(file -> file.name().equals(ACCOUNT))
                .findFirst();
    }

    void createAccount() {
        Secret key = AcmeKeys.create();
        put(
                FileKind.SECRET,
                ACCOUNT,
                ProxyLabels.ACCOUNT,
                Map.of(ProxySpec.THUMBPRINT, AcmeKeys.thumbprint(key)),
                () -> key);
    }

    static String thumbprint(StoredFile account) {
        return account.labels()
                .getOrDefault(ProxySpec.THUMBPRINT, "")
                .replaceAll("[^A-Za-z0-9_-]", "");
    }

    void putCertificate(RouteTable.Entry entry, ServerCertificate certificate) {
        String host = entry.route().host();
        Duration life = Duration.between(certificate.notBefore(), certificate.notAfter());
        put(
                FileKind.SECRET,
                name("cert", host, entry.source() + Pem.of(certificate.chain())),
                ProxyLabels.CERTIFICATE,
                Map.of(
                        ProxyLabels.HOST,
                        host,
                        SOURCE,
                        entry.source(),
                        ProxyLabels.EXPIRES,
                        certificate.notAfter().toString(),
                        RENEW,
                        certificate.notAfter().minus(life.dividedBy(3)).toString()),
                certificate::pem);
    }

    /// The certificate to show for a host name: the last one from the wanted source. Until there is one, that of a former source serves.
    static Optional<StoredFile> best(List<StoredFile> certificates, RouteTable.Entry entry) {
        return certificates.stream()
                .filter(file -> entry.route().host().equals(file.labels().get(ProxyLabels.HOST)))
                .max(
                        Comparator.comparing((StoredFile file) -> isFrom(file, entry))
                                .thenComparingLong(file -> file.meta().version()));
    }

    static boolean isFrom(StoredFile file, RouteTable.Entry entry) {
        return entry.source().equals(file.labels().get(SOURCE));
    }

    /// The time in a label; long ago if it has none.
    static Instant time(StoredFile file, String label) {
        try {
            return Instant.parse(file.labels().getOrDefault(label, ""));
        } catch (DateTimeException _) {
            return Instant.EPOCH;
        }
    }

    /// A name within the limit of 64 characters that is the same for the same host name and text.
    static String name(String word, String host, String text) {
        return "belt-"
                + word
                + "-"
                + host.substring(0, Math.min(host.length(), 40))
                + "-"
                + Sha256.ofText(host + "\n" + text).substring(0, 12);
    }
}
