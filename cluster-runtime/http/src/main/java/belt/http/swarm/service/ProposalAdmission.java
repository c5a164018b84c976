package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.swarm.node.ClientRole;
import belt.model.ResourceAccess;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.preview.Finding;
import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.model.preview.Proposal.Step;
import belt.spec.ApiError;
import belt.store.Store;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Gives the steps of a preview the checks of their requests. Any role may make a dry run, in which a step that needs another role causes
/// a warning. Used once.
final class ProposalAdmission {
    private final Exchange exchange;
    private final Store store;
    private final Proposal proposal;
    private final Set<Finding> warnings = new LinkedHashSet<>();

    ProposalAdmission(Exchange exchange, Store store, Proposal proposal) {
        this.exchange = exchange;
        this.store = store;
        this.proposal = proposal;
    }

    boolean mayDeploy() {
        return ClientRole.of(exchange, store).has(ResourceAccess.Level.DEPLOY);
    }

    Proposal admit() {
        return proposal.intent() == Proposal.Intent.PLACEMENT
                ? proposal
                : proposal.withSteps(
                        proposal.steps().stream()
                                .map(step -> tolerating(step, () -> admit(step)))
                                .toList());
    }

    private Step admit(Step step) {
        switch (step) {
            case Step.Deploy(var stack, var basis, var steps) -> {
                var admission = new StepAdmission(exchange, store, stack);
                return new Step.Deploy(
                        stack,
                        basis,
                        steps.stream()
                                .map(each -> tolerating(each, () -> admission.admit(each)))
                                .toList());
            }
            case Step.PutService(var spec, _) -> {
                var admission = new ServiceAdmission(exchange, store);
                find(spec.name()).ifPresent(admission::checkRole);
                admission.checkRole(spec);
            }
            case Step.RemoveService(var name) ->
                    find(name)
                            .ifPresent(spec -> ReservedObjects.checkService(exchange, store, spec));
            default -> {}
        }
        return step;
    }

    private Optional<ServiceSpec> find(String service) {
        return store.read(view -> view.serviceByName(service)).map(Service::spec);
    }

    private <T> T tolerating(T step, Supplier<T> admission) {
        try {
            return admission.get();
        } catch (ApiError e) {
            if (e.status() != 403 || !proposal.dryRun()) {
                throw e;
            }
            warnings.add(Finding.warning("this will be refused: " + e.text()));
            return step;
        }
    }

    Preview addWarnings(Preview preview) {
        return preview.withFindings(
                Stream.concat(warnings.stream(), preview.findings().stream()).toList());
    }
}
