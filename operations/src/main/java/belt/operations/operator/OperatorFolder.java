package belt.operations.operator;

import belt.operations.cluster.ClusterSites;
import belt.operations.cluster.TranslatedServers;
import belt.operations.state.ClusterState;
import belt.operations.state.Workspace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// What another operator gets: a folder in which `belt` and docker clients work with the cluster. It holds a `.belt` with
/// the cluster's machines and the operator's certificate, but no key of a machine or of the CA.
///
/// @param cluster the cluster that it is for, in whose own folder it lies
/// @param operator the operator's name
record OperatorFolder(ClusterState cluster, String operator) {
    /// Writes it anew.
    ///
    /// @param certificates the content of `ca.pem`, `key.pem` and `cert.pem`
    void write(Map<String, byte[]> certificates) {
        cluster.makeSecretFolder(path());
        var workspace = new Workspace(path().resolve(".belt"), cluster.access());
        ClusterState copy =
                workspace.clusters().contains(cluster.name())
                        ? workspace.require(cluster.name())
                        : workspace.create(cluster.name(), cluster.config().driver(), Map.of());
        copy.save(cluster.config());
        for (String file : List.of("machines.jsonl", ClusterSites.MARK, TranslatedServers.FILE)) {
            cluster.read(file).ifPresent(all -> copy.write(file, all));
        }
        certificates.forEach(
                (file, text) -> copy.writeSecret(copy.certificates().resolve(file), text));
        workspace.use(cluster.name());
    }

    Path path() {
        return cluster.folder().resolve("operators").resolve(operator);
    }

    /// For `DOCKER_CERT_PATH`.
    Path certificates() {
        return path().resolve(".belt").resolve(cluster.name()).resolve("certs");
    }
}
