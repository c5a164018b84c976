package belt.operations.membership.join;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.access.api.ManagerPlace;
import belt.operations.access.ssh.ClusterSsh;
import belt.provider.Machine;
import belt.provider.Site;
import belt.provision.ssh.SshSession;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Says which managers a machine that did not join has tried.
///
/// @param site the machine's
/// @param managers all of the cluster
record SilentManagers(String site, List<ManagerPlace> managers) {
    /// Each try may take seconds.
    private static final int TRIED = 3;

    /// `m1 of site aws/eu-west-1 at 203.0.113.5:2377/tcp`, for each that the site can reach.
    String words() {
        return ManagerPlace.reachedFrom(site, managers).stream()
                .map(each ->
                        each.name()
                                + " of site "
                                + Site.shown(each.site())
                                + " at "
                                + each.socketFrom(site)
                                + "/tcp")
                .collect(Collectors.joining(", "));
    }

    /// Tries the managers' port from the machine itself.
    ///
    /// @return the failure if none answers; empty if one does, or belt cannot log in
    Optional<BeltException> find(ClusterSsh ssh, Machine machine) throws InterruptedException {
        List<ManagerPlace> tried =
                ManagerPlace.reachedFrom(site, managers).stream().limit(TRIED).toList();
        try (SshSession session =
                ssh.clientForKnown(List.of(machine)).connect(ClusterSsh.target(machine))) {
            // an sshd that forwards nothing refuses the port of its own API, too
            if (tried.isEmpty()
                    || tried.stream()
                            .anyMatch(each ->
                                    session.reaches(
                                            each.from(site).orElseThrow(), ManagerPlace.PORT))
                    || !session.reaches("127.0.0.1", ClusterClient.PORT)) {
                return Optional.empty();
            }
        } catch (BeltException _) {
            return Optional.empty();
        }
        return Optional.of(
                new BeltException.Unreachable(
                                JoinProblem.NO_ANSWER,
                                machine.name()
                                        + " of site "
                                        + Site.shown(site)
                                        + " gets no response from "
                                        + new SilentManagers(site, tried).words())
                        .withDetail(
                                "a firewall or router is blocking the connection; machines that share no network must be in different sites")
                        .withRemedy("belt doctor"));
    }
}
