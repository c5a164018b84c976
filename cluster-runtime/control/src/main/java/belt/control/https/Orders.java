package belt.control.https;

import belt.control.https.acme.AcmeClient;
import belt.control.https.acme.AcmeKeys;
import belt.control.https.acme.OrderFailed;
import belt.control.ops.RouteChecks;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Secret;
import belt.model.FileKind;
import belt.model.StoredFile;
import belt.model.route.Acme;
import belt.model.route.ProxyLabels;
import belt.pki.Pem;
import belt.pki.ServerCertificate;
import belt.store.Proposer;
import belt.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets and renews the certificates that CAs issue.
///
/// An order is a secret with the new certificate's key. The CA's URL for it is stored before anything is proved or signed, and each step
/// follows from what the CA says of that URL. So a new leader finishes the order that it finds, and no certificate is issued twice.
/// Failures and the time of the next attempt are stored too.
final class Orders implements Duty {
    private static final Logger LOG = LoggerFactory.getLogger(Orders.class);
    static final String URL = ProxyLabels.PART + ".url";

    /// Followed by the kind of the last failure: how many there have been of it.
    private static final String FAILURES = ProxyLabels.PART + ".failures.";

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMinutes(5);

    /// A CA whose certificates are old when they are issued must not be asked without end.
    private static final Duration MIN_USE = Duration.ofSeconds(30);

    private static final int MAX_PROBLEM = 400;

    private final Store store;
    private final HttpsFiles files;
    private final InstantSource clock;
    private final BiFunction<String, String, Optional<String>> nameCheck;

    /// Kept while an order is under way. The key is the CA and the id of the account's secret.
    private final Map<Map.Entry<Acme, String>, AcmeClient> clients = new HashMap<>();

    /// When to ask for an order that is under way, by the name of its secret.
    private final Map<String, Instant> polls = new HashMap<>();

    /// @param nameCheck as {@link NameCheck#findProblem}
    Orders(
            Store store,
            Proposer proposer,
            InstantSource clock,
            BiFunction<String, String, Optional<String>> nameCheck) {
        this.store = store;
        this.files = new HttpsFiles(store, proposer);
        this.clock = clock;
        this.nameCheck = nameCheck;
    }

    @Override
    public Optional<Instant> run() {
        List<StoredFile> certificates = files.list(ProxyLabels.CERTIFICATE);
        var times = new ArrayList<Instant>();
        var wanted = new HashSet<String>();
        for (RouteTable.Entry entry : store.read(RouteTable::of).secured().values()) {
            if (entry.isOwn()) {
                continue;
            }
            Instant renewal =
                    HttpsFiles.best(certificates, entry)
                            .filter(file -> HttpsFiles.isFrom(file, entry))
                            .map(Orders::renewal)
                            .orElse(Instant.EPOCH);
            if (renewal.isAfter(clock.instant())) {
                times.add(renewal);
            } else {
                StoredFile order = order(entry);
                wanted.add(order.name());
                attempt(entry, order).ifPresent(times::add);
            }
        }
        files.list(ProxyLabels.ORDER).stream()
                .filter(order -> !wanted.contains(order.name()))
                .forEach(files::removeUnused);
        polls.keySet().retainAll(wanted);
        if (polls.isEmpty()) {
            disconnect();
        }
        return times.stream().min(Comparator.naturalOrder());
    }

    private static Instant renewal(StoredFile certificate) {
        return later(
                HttpsFiles.time(certificate, HttpsFiles.RENEW),
                certificate.meta().createdAt().plus(MIN_USE));
    }

    /// Other settings make another order, which does not wait for the failures of the former.
    private StoredFile order(RouteTable.Entry entry) {
        String host = entry.route().host();
        var labels =
                new HashMap<>(Map.of(ProxyLabels.HOST, host, HttpsFiles.SOURCE, entry.source()));
        if (entry.acme().refuses(host)) {
            labels.put(
                    ProxyLabels.PROBLEM,
                    "no public CA issues one for a reserved name: give the route a certificate or https: false, or name a CA below acme");
        }
        Acme acme = entry.acme();
        String name =
                HttpsFiles.name(
                        "order",
                        host,
                        String.join("\n", acme.directory(), acme.email(), acme.root()));
        return files.put(FileKind.SECRET, name, ProxyLabels.ORDER, labels, AcmeKeys::create);
    }

    /// @return when there is more to do
    private Optional<Instant> attempt(RouteTable.Entry entry, StoredFile order) {
        Optional<StoredFile> account = files.findAccount();
        if (entry.acme().refuses(entry.route().host()) || account.isEmpty()) {
            return Optional.empty();
        }
        Instant due =
                later(
                        HttpsFiles.time(order, ProxyLabels.RETRY),
                        polls.getOrDefault(order.name(), Instant.EPOCH));
        if (due.isAfter(clock.instant())) {
            return Optional.of(due);
        }
        if (!store.read(view -> ProxySpec.answersFor(view, HttpsFiles.thumbprint(account.get())))) {
            return Optional.of(clock.instant().plus(POLL_INTERVAL));
        }
        polls.remove(order.name());
        try {
            return Optional.of(
                    order.labels().containsKey(URL)
                            ? advance(entry, order, account.get())
                            : place(entry, order, account.get()));
        } catch (OrderFailed e) {
            disconnect(); // the CA may have lost the account too
            return Optional.of(postpone(entry, order, e));
        }
    }

    private Instant place(RouteTable.Entry entry, StoredFile order, StoredFile account)
            throws OrderFailed {
        String host = entry.route().host();
        Optional<String> problem = nameCheck.apply(host, HttpsFiles.thumbprint(account));
        if (problem.isPresent()) {
            throw new OrderFailed(OrderFailed.Kind.NAME, problem.get(), Instant.EPOCH);
        }
        var labels = new HashMap<>(order.labels());
        labels.put(URL, client(entry, account).place(host));
        labels.remove(ProxyLabels.RETRY);
        labels.remove(ProxyLabels.PROBLEM);
        files.relabel(order, labels);
        LOG.info("ordered a certificate for {} at {}", host, entry.source());
        return poll(order, clock.instant());
    }

    private Instant advance(RouteTable.Entry entry, StoredFile order, StoredFile account)
            throws OrderFailed {
        AcmeClient.Progress progress =
                client(entry, account)
                        .advance(order.labels().getOrDefault(URL, ""), files.key(order));
        Instant now = clock.instant();
        return switch (progress) {
            case AcmeClient.Progress.Waiting(Instant notBefore) -> {
                Duration pause =
                        Duration.between(order.meta().updatedAt(), now)
                                .dividedBy(10)
                                .plus(POLL_INTERVAL);
                Instant wished = later(notBefore, now.plus(pause));
                yield poll(order, Collections.min(List.of(wished, now.plus(MAX_POLL_INTERVAL))));
            }
            case AcmeClient.Progress.Issued(String chain) -> {
                ServerCertificate certificate = issued(chain, order);
                files.putCertificate(entry, certificate);
                files.removeUnused(order);
                LOG.info(
                        "got a certificate for {}, valid until {}",
                        entry.route().host(),
                        certificate.notAfter());
                yield now;
            }
        };
    }

    private ServerCertificate issued(String chain, StoredFile order) throws OrderFailed {
        try {
            return ServerCertificate.parse(
                    Secret.of(chain + Pem.of(files.key(order).getPrivate()).reveal()));
        } catch (BeltException.InvalidInput e) {
            throw new OrderFailed(
                    OrderFailed.Kind.REFUSED,
                    "the CA's certificate is unusable: " + e.getMessage(),
                    Instant.EPOCH);
        }
    }

    private Instant poll(StoredFile order, Instant at) {
        polls.put(order.name(), at);
        return at;
    }

    private AcmeClient client(RouteTable.Entry entry, StoredFile account) throws OrderFailed {
        Acme acme = entry.acme();
        try {
            return clients.computeIfAbsent(
                    Map.entry(acme, account.id()),
                    _ ->
                            new AcmeClient(
                                    acme,
                                    acme.root().isEmpty()
                                            ? List.of()
                                            : Pem.certificates(
                                                    store.read(view ->
                                                            RouteChecks.text(
                                                                    view,
                                                                    FileKind.CONFIG,
                                                                    acme.root()))),
                                    files.key(account)));
        } catch (BeltException.InvalidInput e) {
            throw new OrderFailed(
                    OrderFailed.Kind.UNAVAILABLE,
                    "the CA cannot be asked: " + e.getMessage(),
                    Instant.EPOCH);
        }
    }

    private Instant postpone(RouteTable.Entry entry, StoredFile order, OrderFailed failure) {
        if (Thread.currentThread().isInterrupted()) {
            throw new BeltException.OperationFailed(
                    CoreProblem.INTERRUPTED, "the leader is stopping");
        }
        var labels = new HashMap<>(order.labels());
        String counter = FAILURES + failure.kind().name().toLowerCase(Locale.ROOT);
        String count = labels.getOrDefault(counter, "");
        int failures = count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0;
        Instant retry =
                later(failure.notBefore(), clock.instant().plus(failure.kind().pause(failures)))
                        .truncatedTo(ChronoUnit.SECONDS);
        String problem = String.valueOf(failure.getMessage()).replaceAll("[\\s\\p{Cntrl}]+", " ");
        labels.put(counter, Integer.toString(failures + 1));
        labels.put(ProxyLabels.RETRY, retry.toString());
        labels.put(
                ProxyLabels.PROBLEM, problem.substring(0, Math.min(problem.length(), MAX_PROBLEM)));
        if (failure.kind() == OrderFailed.Kind.REFUSED) {
            labels.remove(URL);
        }
        files.relabel(order, labels);
        LOG.warn("no certificate for {} before {}: {}", entry.route().host(), retry, problem);
        return retry;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private void disconnect() {
        clients.values().forEach(AcmeClient::close);
        clients.clear();
    }
}
