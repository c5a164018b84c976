package belt.operations.applications.stack.plan;

import belt.client.ServiceSummary;
import belt.core.Secret;
import belt.model.ServiceId;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// Steps that change a project's stored secrets, and pass new values on to its services.
public sealed interface SecretStep extends StackStep {
    String KIND = "secret";

    /// Queues the following steps behind the project's deployments, which may add a service that uses the secrets.
    record TakeTurn(DeploymentRequest.Basis basis) implements SecretStep, Bookkeeping {
        @Override
        public void execute(StackRun run) {
            run.beginAs(DeploymentKind.DEPLOYMENT, basis, List.of());
        }
    }

    /// A saved plan is not bound to the value, which its hash would help to guess.
    ///
    /// @param version the current one; 0 if the secret is new
    record SetSecret(String name, Secret value, long version) implements SecretStep {
        @Override
        public PlannedChange planned() {
            return version == 0
                    ? PlannedChange.create(KIND, name, "")
                    : PlannedChange.update(
                            KIND,
                            name,
                            Phrase.of("secret.replace", "replace version {0}", version));
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.SetSecret(name, value));
        }
    }

    record RemoveSecret(String name, long version) implements SecretStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(KIND, name, "").binding(version);
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.RemoveSecret(name));
        }
    }

    record RenewService(ServiceSummary service, List<String> names) implements SecretStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                            "service",
                            service.name(),
                            Phrase.of(
                                    "secret.renew",
                                    "replace the containers that have an earlier {0}",
                                    names))
                    .binding(service.id());
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.RenewSecrets(new ServiceId(service.id()), names));
        }
    }
}
