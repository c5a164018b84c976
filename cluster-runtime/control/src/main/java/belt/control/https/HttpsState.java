package belt.control.https;

import belt.control.https.acme.AcmeKeys;
import belt.control.ops.FileOps;
import belt.control.ops.ResourceOps;
import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Secret;
import belt.core.Sha256;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.ResourceChange;
import belt.model.ResourceType;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.TypedResource;
import belt.model.route.ProxyLabels;
import belt.model.state.AcmeAccount;
import belt.model.state.AcmeOrder;
import belt.model.state.HostCertificate;
import belt.model.state.HttpsKeyRotation;
import belt.model.state.ProxySettings;
import belt.pki.Pem;
import belt.pki.ServerCertificate;
import belt.store.Proposer;
import belt.store.Store;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Stores the ACME account, orders and certificates as resources, and the proxy's configuration as configs.
final class HttpsState {
    private final Store store;
    private final FileOps files;
    private final ResourceOps resources;

    HttpsState(Store store, Proposer proposer) {
        this.store = store;
        this.files = new FileOps(store, proposer);
        this.resources = new ResourceOps(store, proposer);
    }

    <T extends Record> List<TypedResource<T>> list(ResourceType<T> type) {
        return resources.list(type);
    }

    /// Returns the resource of this name, after creating it if necessary.
    <T extends Record> TypedResource<T> ensure(
            ResourceType<T> type, String name, T value, Supplier<Secret> secret) {
        if (resources.find(type, name).isEmpty()) {
            resources.apply(
                    ResourceChange.put(type, name, 0, value)
                            .withSecret(bytes(secret.get().reveal())));
        }
        return resources.find(type, name).orElseThrow(() -> removed(name));
    }

    /// @throws BeltException.Conflict if the order has changed since it was read
    void update(TypedResource<AcmeOrder> seen, AcmeOrder order) {
        resources.apply(
                ResourceChange.put(AcmeOrder.KIND, seen.name(), seen.meta().version(), order));
    }

    /// Has no effect while a service mounts the resource, or if it has changed since it was read.
    <T extends Record> void removeUnused(ResourceType<T> type, TypedResource<T> seen) {
        if (store.read(view -> view.usersOf(seen.secretId()).isEmpty())) {
            resources.tryApply(
                    List.of(ResourceChange.remove(type, seen.name(), seen.meta().version())));
        }
    }

    /// The key of an account or order.
    <T extends Record> KeyPair key(ResourceType<T> type, TypedResource<T> seen) {
        StoredResource stored =
                store.read(view -> view.resource(type, seen.name()))
                        .filter(each -> each.secretId().equals(seen.secretId()))
                        .orElseThrow(() -> removed(seen.name()));
        return AcmeKeys.parse(
                Secret.of(new String(resources.secret(stored).toArray(), StandardCharsets.UTF_8)));
    }

    Optional<TypedResource<AcmeAccount>> findAccount() {
        return resources.find(AcmeAccount.KIND, AcmeAccount.NAME);
    }

    ProxySettings settings() {
        return resources
                .find(ProxySettings.KIND, ProxySettings.NAME)
                .map(TypedResource::value)
                .orElse(ProxySettings.DEFAULT);
    }

    Optional<TypedResource<HttpsKeyRotation>> findRotation() {
        return resources.find(HttpsKeyRotation.KIND, HttpsKeyRotation.NAME);
    }

    /// Whether a key rotation asks for this certificate to be replaced.
    boolean isRetired(TypedResource<HostCertificate> certificate) {
        return findRotation()
                .filter(each -> each.value().retired().contains(certificate.secretId()))
                .isPresent();
    }

    /// Removes the account and all orders, and retires the issued certificates. Has no effect if one of them changes meanwhile.
    void startRotation(TypedResource<HttpsKeyRotation> request, List<String> warnings) {
        List<String> issued =
                list(HostCertificate.KIND).stream()
                        .filter(each -> each.value().source() instanceof HostCertificate.Issued)
                        .map(TypedResource::secretId)
                        .toList();
        var changes = new ArrayList<ResourceChange>();
        changes.add(
                ResourceChange.put(
                        HttpsKeyRotation.KIND,
                        request.name(),
                        request.meta().version(),
                        new HttpsKeyRotation(request.value().id(), true, issued, warnings)));
        findAccount()
                .ifPresent(each ->
                        changes.add(
                                ResourceChange.remove(
                                        AcmeAccount.KIND, each.name(), each.meta().version())));
        list(AcmeOrder.KIND)
                .forEach(each ->
                        changes.add(
                                ResourceChange.remove(
                                        AcmeOrder.KIND, each.name(), each.meta().version())));
        resources.tryApply(changes);
    }

    void createAccount() {
        Secret key = AcmeKeys.create();
        ensure(
                AcmeAccount.KIND,
                AcmeAccount.NAME,
                new AcmeAccount(AcmeKeys.thumbprint(key)),
                () -> key);
    }

    void putCertificate(RouteTable.Entry entry, ServerCertificate certificate) {
        String host = entry.route().host();
        Duration life = Duration.between(certificate.notBefore(), certificate.notAfter());
        ensure(
                HostCertificate.KIND,
                name("cert", host, entry.source() + Pem.of(certificate.chain())),
                new HostCertificate(
                        host,
                        entry.source(),
                        certificate.notAfter(),
                        certificate.notAfter().minus(life.dividedBy(3))),
                certificate::pem);
    }

    /// Returns the id of the proxy's config or secret of this name, after creating it if necessary.
    String ensureFile(FileKind kind, String name, String text) {
        return store.read(view -> view.fileByName(kind, name))
                .map(StoredFile::id)
                .orElseGet(() ->
                        files.create(
                                new FileSpec(
                                        kind,
                                        name,
                                        Map.of(ProxyLabels.PART, ProxyLabels.CONFIGURATION),
                                        "",
                                        bytes(text))));
    }

    void removeUnusedFiles() {
        store.read(view ->
                        view.files().stream()
                                .filter(file ->
                                        ProxyLabels.CONFIGURATION.equals(
                                                file.labels().get(ProxyLabels.PART)))
                                .map(StoredFile::id)
                                .filter(id -> view.usersOf(id).isEmpty())
                                .toList())
                .forEach(files::remove);
    }

    /// The certificate to serve for a host: the newest from the route's source or, until there is one, the newest from any source.
    static Optional<TypedResource<HostCertificate>> best(
            List<TypedResource<HostCertificate>> certificates, RouteTable.Entry entry) {
        return certificates.stream()
                .filter(each -> entry.route().host().equals(each.value().host()))
                .max(
                        Comparator.comparing((TypedResource<HostCertificate> each) ->
                                        isFrom(each, entry))
                                .thenComparing(each -> each.meta().createdAt())
                                .thenComparingLong(each -> each.meta().version()));
    }

    static boolean isFrom(TypedResource<HostCertificate> certificate, RouteTable.Entry entry) {
        return entry.source().equals(certificate.value().source());
    }

    /// A name within the limit of 64 characters that is the same for the same host name and text.
    static String name(String word, String host, String text) {
        return "belt-"
                + word
                + "-"
                + host.substring(0, Math.min(host.length(), 40)).replace('*', '_')
                + "-"
                + Sha256.ofText(host + "\n" + text).substring(0, 12);
    }

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static BeltException removed(String name) {
        return new BeltException.NotFound(ControlProblem.NOT_FOUND, name + " was removed");
    }
}
