package belt.provider;

import belt.core.ProblemCode;

/// Problems common to all providers.
public enum ProviderProblem implements ProblemCode {
    UNKNOWN_SIZE("provider.unknown-size", "Choose one of the suggested sizes"),
    UNKNOWN_OPTION(
            "provider.unknown-option", "Choose an option that the provider's page describes"),
    BAD_NAME(
            "provider.bad-name",
            "Use letters, digits and hyphens in machine names, at most 63 characters"),
    UNKNOWN_REGION("provider.unknown-region", "Choose one of the suggested regions"),
    UNKNOWN_IMAGE("provider.unknown-image", "Choose one of the suggested images"),
    SECRET_OPTION(
            "provider.secret-option", "Set the provider's environment variable, or add an account"),
    CREDENTIALS(
            "provider.credentials", "Check the token or key, and store it with belt account add"),
    QUOTA("provider.quota", "Ask the provider for a higher limit, or remove machines"),
    RATE_LIMITED("provider.rate-limited", "Run belt resume after a while"),
    UNAVAILABLE("provider.unavailable", "Check the provider's status page, then run belt resume"),
    OUTCOME_UNKNOWN(
            "provider.outcome-unknown",
            "Run belt resume, which finds any resources that were created"),
    NOT_FOUND("provider.not-found", "List the machines with belt ls"),
    NOT_OURS("provider.not-ours", "Remove the machine directly at the provider if you are sure"),
    NOT_SUPPORTED("provider.not-supported", "Use the provider's own tools for this operation"),
    STOP_UNFINISHED("provider.stop-unfinished", "Check the machine in the provider's console"),
    STILL_HAS_MACHINES("provider.still-has-machines", "Remove the machines first, with belt rm"),
    PROXY(
            "provider.proxy",
            "Correct HTTPS_PROXY, HTTP_PROXY or ALL_PROXY, or add the cloud's host to NO_PROXY"),
    RECORD("provider.record", "Check the permissions and free space of the cluster directory");

    private final String id;
    private final String fix;

    ProviderProblem(String id, String fix) {
        this.id = id;
        this.fix = fix;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String fix() {
        return fix;
    }
}
