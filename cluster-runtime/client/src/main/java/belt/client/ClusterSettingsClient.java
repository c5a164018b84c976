package belt.client;

import static belt.client.ApiRequests.retried;

import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.model.ClusterSpec;
import belt.model.ExternalCa;
import belt.model.SigningCa;
import belt.spec.json.SpecCodec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The cluster as a whole: its settings, CA, join tokens and backups.
public final class ClusterSettingsClient {
    private final ApiRequests api;

    ClusterSettingsClient(ApiRequests api) {
        this.api = api;
    }

    /// The cluster's whole state, with its CA's key and all secrets.
    public byte[] backup() {
        return api.get("/belt/v1/backup");
    }

    /// Continues a cluster on this node, as its only manager.
    ///
    /// @param backup what {@link #backup()} returned
    /// @param trial whether to suspend its jobs and its autoscaler
    /// @return the node's id
    public String restore(byte[] backup, boolean trial) {
        try {
            return String.valueOf(
                    JsonObject.parseAny(
                            api.send("POST", trial ? "/belt/v1/trial" : "/belt/v1/restore", backup)
                                    .body()));
        } catch (IOException e) {
            throw api.notUnderstood(e);
        }
    }

    /// Empty unless the cluster is a trial restore.
    public Optional<TrialRestore> findTrial() {
        JsonObject trial = api.getObject("/belt/v1/trial");
        return trial.flag("Active")
                ? Optional.of(new TrialRestore(trial.texts("Suspended")))
                : Optional.empty();
    }

    /// Resumes what a trial restore has suspended.
    public void endTrial() {
        api.delete("/belt/v1/trial");
    }

    public ClusterSummary inspect() {
        return ClusterSummary.of(api.getObject("/swarm"));
    }

    public SwarmTokens tokens() {
        JsonObject cluster = api.getObject("/swarm");
        return new SwarmTokens(
                Secret.of(cluster.text("JoinTokens", "Worker")),
                Secret.of(cluster.text("JoinTokens", "Manager")));
    }

    /// Replaces both join tokens.
    public void rotateTokens() {
        update("&rotateWorkerToken=true&rotateManagerToken=true", UnaryOperator.identity());
    }

    /// Encrypts all secrets and configs with a new key.
    public void rotateDataKey() {
        api.post("/belt/v1/keys/secrets");
    }

    /// Adds the rotation of a key to the history.
    public void recordRotation(String key) {
        api.post("/belt/v1/keys/rotations", JsonObject.empty().put(key, "Name"));
    }

    /// Gives this manager another key for its log.
    ///
    /// @param active whether it encrypts from now on; every manager must have the key by then
    /// @return false if the log is not encrypted
    public boolean addLogKey(Secret key, boolean active) {
        JsonObject body = JsonObject.empty().put(key.reveal(), "Key").put(active, "Active");
        try {
            return JsonObject.parse(api.post("/belt/v1/keys/log", body)).flag("Encrypted");
        } catch (IOException e) {
            throw api.notUnderstood(e);
        }
    }

    /// Begins to replace the cluster's CA; if that is in progress, it begins anew.
    ///
    /// @param ca {@link SigningCa#NONE} to let the cluster generate one
    /// @param signers the servers that sign for a CA without a key
    public void rotateCa(SigningCa ca, List<ExternalCa> signers) {
        update(stored -> {
            JsonObject json =
                    Specs.update(
                            SpecCodec.CLUSTER,
                            stored,
                            spec ->
                                    (signers.isEmpty() ? spec : spec.withExternalCas(signers))
                                            .withForceRotate(spec.forceRotate() + 1));
            return json.put(ca.certificate(), "CAConfig", "SigningCACert")
                    .put(ca.key().reveal(), "CAConfig", "SigningCAKey");
        });
    }

    /// Changes the cluster's settings like {@link NodeClient#change} changes a node.
    public void change(UnaryOperator<ClusterSpec> change) {
        update(stored -> Specs.update(SpecCodec.CLUSTER, stored, change));
    }

    private void update(UnaryOperator<JsonObject> change) {
        update("", change);
    }

    private void update(String parameters, UnaryOperator<JsonObject> change) {
        retried(() -> {
            JsonObject seen = api.getObject("/swarm");
            return api.post(
                    "/swarm/update?version=" + seen.number("Version", "Index") + parameters,
                    Specs.complete(change.apply(seen.object("Spec"))));
        });
    }

    /// Sets a label of the cluster.
    ///
    /// @param value empty to remove the label
    public void setLabel(String name, String value) {
        change(spec -> value.isEmpty() ? spec.withoutLabel(name) : spec.withLabel(name, value));
    }

    /// The cluster's root certificate in PEM, byte for byte the text whose digest join tokens contain.
    public String rootPem() {
        return inspect().tls().trustRoot();
    }
}
