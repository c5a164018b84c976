package belt.model.preview;

import belt.model.deploy.DeploymentKind;
import belt.model.deploy.request.DeploymentRequest;
import java.util.List;

/// A deployment as a client submits it. The leader judges it like its preview, and stores only the request.
///
/// @param accepted the {@link Finding#subjects} of the risks that the operator has accepted
public record ConfirmedDeployment(
        DeploymentRequest request, Background background, List<String> accepted) {
    /// The leader's response.
    ///
    /// @param findings without the accepted risks
    public record Receipt(List<Finding> findings) {
        public static final Receipt STORED = new Receipt(List.of());

        public Receipt {
            findings = List.copyOf(findings);
        }

        public boolean isStored() {
            return findings.stream().allMatch(each -> each.kind() == Finding.Kind.WARNING);
        }
    }

    public ConfirmedDeployment {
        accepted = List.copyOf(accepted);
    }

    public ConfirmedDeployment withRequest(DeploymentRequest other) {
        return new ConfirmedDeployment(other, background, accepted);
    }

    public Proposal proposal() {
        return Proposal.of(
                List.of(
                        new Proposal.Step.Deploy(
                                request.stack(), request.basis(), request.steps())),
                request.kind() == DeploymentKind.ROLLBACK,
                background);
    }
}
