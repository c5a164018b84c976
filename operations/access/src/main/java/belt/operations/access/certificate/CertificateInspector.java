package belt.operations.access.certificate;

import belt.client.ClusterClient;
import belt.client.NodeQuery;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.ShellWords;
import belt.core.Words;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.state.HostCertificate;
import belt.operations.access.api.Apis;
import belt.operations.access.api.NodeQueries;
import belt.operations.access.ssh.ApiRoutes;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.pki.CertificateRejected;
import belt.pki.Operator;
import belt.pki.Pem;
import belt.pki.Validity;
import belt.provider.Machine;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads a cluster's certificates: those on record, and those that nodes present.
public final class CertificateInspector {
    private static final int MAX_WARNINGS = 5;

    private final ClusterState cluster;
    private final InstantSource clock;

    private final StoppedMachines stopped;
    private final int parallel;
    private final Supplier<Apis> apis;

    public CertificateInspector(
            ClusterState cluster,
            InstantSource clock,
            Supplier<Apis> apis,
            StoppedMachines stopped,
            int parallel) {
        this.cluster = cluster;
        this.clock = clock;

        this.apis = apis;
        this.stopped = stopped;
        this.parallel = parallel;
    }

    /// The operator's certificates, those of the machines' APIs, and the node certificates of the machines that answer.
    public List<CertificateStatus> recorded(Collection<Machine> machines)
            throws InterruptedException {
        Instant now = now();
        var all = new ArrayList<>(ofOperator(now));
        Map<String, Outcome<NodeQuery.CertificateExpiry>> reports = ask(machines);
        all.addAll(
                collect(
                        machines,
                        machine -> Optional.of(ofApi(machine, reports.get(machine.name()), now))));
        all.addAll(ofNodes(reports));
        return List.copyOf(all);
    }

    /// The node certificates of the machines that answer and are in a cluster.
    public List<CertificateStatus> ofNodes(Collection<Machine> machines)
            throws InterruptedException {
        return ofNodes(ask(machines));
    }

    private List<CertificateStatus> ofNodes(
            Map<String, Outcome<NodeQuery.CertificateExpiry>> reports) {
        var found = new ArrayList<CertificateStatus>();
        for (var report : reports.values()) {
            if (report instanceof Outcome.Done<NodeQuery.CertificateExpiry>(var name, var expiry)) {
                expiry.node()
                        .ifPresent(end -> found.add(CertificateStatus.ofNode(name, end, now())));
            }
        }
        return found;
    }

    private Map<String, Outcome<NodeQuery.CertificateExpiry>> ask(Collection<Machine> machines)
            throws InterruptedException {
        Apis clients = apis.get();
        List<Machine> asked =
                machines.stream().filter(machine -> !StoppedMachines.isRecorded(machine)).toList();
        var reports = new LinkedHashMap<String, Outcome<NodeQuery.CertificateExpiry>>();
        if (!asked.isEmpty() && clients.hasCredentials()) {
            NodeQueries.open(clients, asked, Reporter.SILENT)
                    .ask(NodeQuery.certificateExpiry())
                    .forEach(report -> reports.put(report.node(), report));
        }
        return reports;
    }

    /// The certificates that the proxy serves for HTTPS routes, and those that it lacks.
    ///
    /// @throws BeltException if no manager answers
    public List<CertificateStatus> ofRoutes() throws InterruptedException {
        ClusterClient manager = apis.get().manager().client();
        var hosts = new TreeMap<String, CertificateStatus>();
        var served = new HashSet<String>();
        for (ServiceSummary service : manager.services().list()) {
            if (ProxyLabels.isProxy(service.labels())) {
                service.spec().container().secrets().forEach(each -> served.add(each.id()));
            }
            service.spec().routes().stream()
                    .filter(Route::https)
                    .map(Route::host)
                    .forEach(host ->
                            hosts.put(
                                    host,
                                    CertificateStatus.of(
                                            host, CertificateStatus.Kind.ROUTE, null, now())));
        }
        if (!hosts.isEmpty()) {
            manager.resources().list(HostCertificate.KIND).stream()
                    .filter(each -> served.contains(each.secretId()))
                    .forEach(each ->
                            hosts.replace(
                                    each.value().host(),
                                    CertificateStatus.ofRoute(each.value(), now())));
        }
        return List.copyOf(hosts.values());
    }

    private List<CertificateStatus> collect(
            Collection<Machine> machines, Function<Machine, Optional<CertificateStatus>> query)
            throws InterruptedException {
        var jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(machine.name(), () -> query.apply(machine)))
                        .toList();
        var found = new ArrayList<CertificateStatus>();
        for (var outcome : new Fanout(parallel).run(jobs)) {
            if (outcome instanceof Outcome.Done<Optional<CertificateStatus>>(_, var status)) {
                status.ifPresent(found::add);
            }
        }
        return found;
    }

    /// Once the recorded certificate is due, the node should have renewed it, so the node is asked. One that the leader issued is not recorded.
    private CertificateStatus ofApi(
            Machine machine, @Nullable Outcome<NodeQuery.CertificateExpiry> report, Instant now) {
        X509Certificate stored = read(cluster.serverCertificate(machine.name()));
        var recorded =
                CertificateStatus.of(machine.name(), CertificateStatus.Kind.SERVER, stored, now);
        if (stored != null && !Validity.of(stored).needsRenewal(now)) {
            return recorded;
        }
        if (report instanceof Outcome.Done<NodeQuery.CertificateExpiry>(_, var expiry)
                && expiry.api().isPresent()) {
            return CertificateStatus.ofServer(machine.name(), expiry.api().get(), now);
        }
        if (stored == null
                && report instanceof Outcome.Failed<?> failed
                && failed.problem() instanceof BeltException.Unreachable
                && Nodes.isNode(cluster, machine)
                && !hasClosedPort(machine, failed.problem())) {
            return CertificateStatus.silent(
                    machine.name(), "unknown: " + OutcomeSummary.reason(failed));
        }
        try {
            CertificateStatus live = presented(machine, null, now);
            return live.silent() ? recorded : live;
        } catch (BeltException _) {
            return recorded;
        }
    }

    /// A node without a certificate does not open its API port.
    private boolean hasClosedPort(Machine machine, BeltException problem) {
        try {
            return !(problem.getCause() instanceof SocketTimeoutException)
                    && apis.get().refuses(machine);
        } catch (BeltException _) {
            return false;
        }
    }

    /// The operator's certificates, and what each machine's API presents at this moment.
    public List<CertificateStatus> presented(Collection<Machine> machines)
            throws InterruptedException {
        Instant now = now();
        X509Certificate ca = ca();

        var jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(machine.name(), () -> presented(machine, ca, now)))
                        .toList();
        var all = new ArrayList<>(ofOperator(now));
        for (Outcome<CertificateStatus> outcome : new Fanout(parallel).run(jobs)) {
            all.add(
                    switch (outcome) {
                        case Outcome.Done<CertificateStatus>(_, var status) -> status;
                        case Outcome.Failed<CertificateStatus>(var name, var problem) ->
                                CertificateStatus.silent(
                                        name, String.valueOf(problem.getMessage()));
                    });
        }
        all.addAll(ofNodes(machines));
        return List.copyOf(all);
    }

    /// Warnings about the certificates that a command on these machines' APIs relies on, from 30 days before their end.
    public List<String> warnings(Collection<Machine> machines) {
        Instant now = now();
        Stream<CertificateStatus> servers =
                machines.stream()
                        .filter(machine ->
                                expiresSoon(cluster.serverCertificate(machine.name()), now))
                        .limit(MAX_WARNINGS)
                        .map(machine -> ofApi(machine, null, now));
        boolean own =
                expiresSoon(cluster.folder().resolve("certs/ca.pem"), now)
                        || expiresSoon(cluster.folder().resolve("certs/cert.pem"), now);
        return Stream.concat(
                        own ? ofOperator(now).stream() : Stream.<CertificateStatus>empty(), servers)
                .filter(each -> each.end().filter(end -> isNear(now, end)).isPresent())
                .limit(MAX_WARNINGS)
                .map(each -> warning(each, now))
                .toList();
    }

    /// Whether the machine's address has changed since its recorded API certificate was issued.
    public static boolean hasMoved(ClusterState cluster, Machine machine) {
        X509Certificate stored = read(cluster.serverCertificate(machine.name()));
        return stored != null
                && !machine.addresses().isEmpty()
                && !names(stored).contains(machine.addresses().getFirst());
    }

    private static boolean expiresSoon(Path certificate, Instant now) {
        X509Certificate stored = read(certificate);
        return stored != null && isNear(now, stored.getNotAfter().toInstant());
    }

    private static boolean isNear(Instant now, Instant end) {
        return now.isBefore(end) && now.isAfter(end.minus(CertificateStatus.NOTICE));
    }

    private String warning(CertificateStatus status, Instant now) {
        int days = (int) Duration.between(now, status.end().orElse(now)).toDays();
        String whose =
                switch (status.kind()) {
                    case CA -> "the cluster's operator CA";
                    case CLIENT -> "your certificate for the cluster";
                    case SERVER, NODE, ROUTE -> "the certificate of " + status.owner();
                };
        return whose
                + " expires in "
                + Words.count(days, "day")
                + ": "
                + (status.kind() == CertificateStatus.Kind.CLIENT
                        ? findAdminRenewal()
                                .map(command -> "ask an admin to run " + command)
                                .orElse("belt cert renew")
                        : "belt cert renew");
    }

    /// The command with which an admin renews the certificate of a personal folder, which cannot renew its own.
    public Optional<String> findAdminRenewal() {
        X509Certificate own = read(cluster.folder().resolve("certs/cert.pem"));
        if (own == null || !cluster.isPersonal()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    "belt operator renew " + ShellWords.join(List.of(Operator.of(own).name())));
        } catch (CertificateRejected _) {
            return Optional.empty();
        }
    }

    private Instant now() {
        return clock.instant();
    }

    private List<CertificateStatus> ofOperator(Instant now) {
        Path client = cluster.folder().resolve("certs/cert.pem");
        return List.of(
                CertificateStatus.of("operator", CertificateStatus.Kind.CA, ca(), now),
                CertificateStatus.of("operator", CertificateStatus.Kind.CLIENT, read(client), now));
    }

    private @Nullable X509Certificate ca() {
        return read(cluster.folder().resolve("certs/ca.pem"));
    }

    private static @Nullable X509Certificate read(Path file) {
        try {
            return Files.exists(file) ? Pem.certificates(Files.readString(file)).getFirst() : null;
        } catch (IOException | BeltException _) {
            return null; // reported as missing: a new one replaces it
        }
    }

    private CertificateStatus presented(
            Machine machine, @Nullable X509Certificate ca, Instant now) {
        stopped.requireRunning(machine);
        if (machine.addresses().isEmpty()) {
            return CertificateStatus.silent(machine.name(), "the machine has no address");
        }
        String address = machine.addresses().getFirst();
        ApiRoutes.Place place = apis.get().place(machine);
        X509Certificate seen = PresentedCertificate.of(place.host(), place.port());
        var status = CertificateStatus.of(machine.name(), CertificateStatus.Kind.SERVER, seen, now);
        if (ca != null && !isIssuedBy(seen, ca)) {
            return status.withProblem("not issued by this cluster's CA");
        }
        return names(seen).contains(address)
                ? status
                : status.withProblem("not valid for the address " + address);
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate ca) {
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static List<String> names(X509Certificate certificate) {
        try {
            var names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream().map(each -> String.valueOf(each.get(1))).toList();
        } catch (CertificateParsingException _) {
            return List.of();
        }
    }
}
