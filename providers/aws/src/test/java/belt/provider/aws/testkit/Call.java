package belt.provider.aws.testkit;

import java.time.Instant;

/// One call in progress.
///
/// @param query the request
/// @param xml the response
/// @param now the time
/// @param account the caller's account
record Call(Ec2Query query, Xml xml, FakeRegion region, Instant now, FakeAccount account) {
    Faults faults() {
        return account.faults();
    }

    /// Ends a call with `DryRun=true`, which has passed all checks.
    void endIfDry() {
        if (query.flag("DryRun") && !faults().ignoresDryRun()) {
            throw Ec2Error.DRY_RUN_OPERATION.because(
                    "Request would have succeeded, but DryRun flag is set.");
        }
    }

    /// Hides a new resource from other calls until it has propagated.
    void propagate(String resource) {
        region.network.propagating.put(resource, now.plus(faults().propagation()));
    }

    void done() {
        xml.text("return", true);
    }
}
