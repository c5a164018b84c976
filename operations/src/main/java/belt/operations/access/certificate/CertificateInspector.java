package belt.operations.access.certificate;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Words;
import belt.operations.access.ssh.ApiRoutes;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.state.ClusterState;
import belt.pki.Pem;
import belt.provider.Machine;
import java.io.IOException;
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
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads a cluster's certificates: those on record, and those that nodes present.
public final class CertificateInspector {
    private static final int MAX_WARNINGS = 5;

    private final ClusterState cluster;
    private final InstantSource clock;
    private final Supplier<ApiRoutes> routes;
    private final StoppedMachines stopped;
    private final int parallel;

    public CertificateInspector(
            ClusterState cluster,
            InstantSource clock,
            Supplier<ApiRoutes> routes,
            StoppedMachines stopped,
            int parallel) {
        this.cluster = cluster;
        this.clock = clock;
        this.routes = routes;
        this.stopped = stopped;
        this.parallel = parallel;
    }

    /// The operator's certificates and, from the records, those of the machines' APIs. No machine is asked.
    public List<CertificateStatus> recorded(Collection<Machine> machines) {
        Instant now = now();
        var all = new ArrayList<>(ofOperator(now));
        for (Machine machine : machines) {
            all.add(
                    CertificateStatus.of(
                            machine.name(),
                            CertificateStatus.Kind.SERVER,
                            read(cluster.serverCertificate(machine.name())),
                            now));
        }
        return List.copyOf(all);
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
        return List.copyOf(all);
    }

    /// Warnings about the certificates that a command on these machines' APIs relies on, from 30 days before their end.
    public List<String> warnings(Collection<Machine> machines) {
        Instant now = now();
        return recorded(machines).stream()
                .filter(each -> each.end().filter(end -> isNear(now, end)).isPresent())
                .limit(MAX_WARNINGS)
                .map(each -> warning(each, now))
                .toList();
    }

    private static boolean isNear(Instant now, Instant end) {
        return now.isBefore(end) && now.isAfter(end.minus(CertificateStatus.NOTICE));
    }

    private static String warning(CertificateStatus status, Instant now) {
        int days = (int) Duration.between(now, status.end().orElse(now)).toDays();
        String whose =
                switch (status.kind()) {
                    case CA -> "the cluster's operator CA";
                    case CLIENT -> "your certificate for the cluster";
                    case SERVER -> "the certificate of " + status.owner();
                };
        return whose + " expires in " + Words.count(days, "day") + ": belt cert renew";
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
        X509Certificate seen;
        try (var route = routes.get()) {
            ApiRoutes.Place place =
                    route.through(machine)
                            .orElseGet(() -> new ApiRoutes.Place(address, route.port()));
            seen = PresentedCertificate.of(place.host(), place.port());
        }
        var status = CertificateStatus.of(machine.name(), CertificateStatus.Kind.SERVER, seen, now);
        if (ca != null && !isIssuedBy(seen, ca)) {
            return status.withProblem("issued by another CA than this cluster's");
        }
        return names(seen).contains(address)
                ? status
                : status.withProblem("does not name the address " + address);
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
