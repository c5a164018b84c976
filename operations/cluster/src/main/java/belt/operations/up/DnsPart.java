package belt.operations.up;

import belt.core.Sha256;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.operations.access.api.Apis;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.DnsEntry;
import java.util.List;
import java.util.Optional;

/// The part of `belt up` for the DNS settings.
record DnsPart(Apis apis) {
    /// Adds the step that changes the settings, if any. It precedes the steps that need them: removals and deployments.
    void addTo(List<UpStep> steps, ClusterFile file, CurrentState now) throws InterruptedException {
        Optional<DnsSettings> stored =
                now.nodes().isEmpty()
                        ? Optional.empty()
                        : apis.recentManager().resources().find(DnsSettings.KIND, DnsSettings.NAME);
        if (file.dns().isEmpty()) {
            if (stored.isPresent()) {
                steps.add(new UpStep.RemoveDns(claimedHosts()));
            }
            return;
        }
        DnsEntry entry = file.dns().get();
        String value = file.source().credentials().apply(entry.variable()).orElse("").strip();
        // Unchanged settings keep the stored credentials if the variable is not set.
        DnsSettings wanted =
                entry.settings()
                        .withSecretDigest(
                                value.isEmpty()
                                        ? stored.map(DnsSettings::secretDigest).orElse("")
                                        : Sha256.ofText(value));
        if (!stored.equals(Optional.of(wanted))) {
            List<String> abandoned =
                    stored.isEmpty()
                            ? List.of()
                            : claimedHosts().stream()
                                    .filter(host -> wanted.findZone(host).isEmpty())
                                    .toList();
            long before =
                    steps.stream()
                            .takeWhile(step ->
                                    !(step instanceof UpStep.Deploy
                                            || (step instanceof UpStep.RemoveMachines
                                                    && !now.nodes().isEmpty())))
                            .count();
            steps.add(
                    (int) before,
                    new UpStep.ConfigureDns(
                            wanted, entry.requireSecret(value), stored.isPresent(), abandoned));
        }
    }

    private List<String> claimedHosts() throws InterruptedException {
        return apis.recentManager().resources().find(DnsStatus.KIND, DnsStatus.NAME).stream()
                .flatMap(status -> status.hosts().stream())
                .filter(DnsStatus.Host::claimed)
                .map(DnsStatus.Host::name)
                .toList();
    }
}
