package belt.daemon.api;

import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.WorkerRole;
import belt.http.server.Exchange;
import belt.http.server.PeerIdentity;
import belt.http.server.Router;
import belt.http.swarm.node.Requests;
import belt.pki.CertificateRole;
import belt.pki.NodeIdentity;
import belt.pki.Operator;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.List;

/// The API's part in bringing a node that has no session up to date with rotations and revocations.
public record NodeTrustApi(ClusterNode node) {
    public void addTo(Router router) {
        router.on("PUT", "/belt/v1/revocations", (exchange, _) -> revoke(exchange))
                .on(
                        "GET",
                        "/belt/v1/node-certificate",
                        (exchange, _) -> describeCertificate(exchange));
    }

    /// Refuses operators until a restarted node has heard from the leader. Admins are only delayed: they must be able to repair a cluster
    /// without a leader, and their SSH keys are valid for just as long. Monitoring continues as well.
    public void requireCaughtUp(Exchange exchange) throws InterruptedException {
        if (!(exchange.peer() instanceof PeerIdentity.Certificate client)
                || !client.organization().equals(Operator.ORGANIZATION)
                || exchange.path().equals("/_ping")
                || exchange.path().equals("/metrics")) {
            return;
        }
        NodeIdentity identity = node.identity().find().orElse(null);
        boolean admin = client.unit().equals(OperatorRole.ADMIN.organizationalUnit());
        if (identity == null || admin && identity.role() == CertificateRole.MANAGER) {
            return;
        }
        WorkerRole worker = node.worker().orElse(null);
        boolean caughtUp = worker != null && worker.trust().awaitCaughtUp();
        if (!caughtUp && !admin) {
            throw ApiError.unavailable(
                    "This node has not reached a leader since it started, so it cannot check for revoked certificates. Only admins can use it until then.");
        }
    }

    private void revoke(Exchange exchange) throws IOException, InterruptedException {
        List<String> serials = Requests.body(exchange).texts("Serials");
        if (!serials.stream().allMatch(serial -> serial.matches("[0-9a-f]{1,40}"))) {
            throw ApiError.badRequest("a serial number must have 1 to 40 hexadecimal digits");
        }
        node.revoke(serials);
        exchange.empty(200);
    }

    private void describeCertificate(Exchange exchange) throws IOException {
        NodeIdentity own =
                node.identity()
                        .find()
                        .orElseThrow(() -> new ApiError(404, "this node is not part of a swarm"));
        exchange.longJson(
                200,
                json ->
                        json.object(out -> {
                            out.text("NotBefore", own.notBefore().toString());
                            out.text("Digest", Pem.digest(own.credentials().certificate()));
                        }));
    }
}
