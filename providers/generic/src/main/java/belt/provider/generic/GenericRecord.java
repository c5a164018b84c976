package belt.provider.generic;

import belt.provider.Machine;
import belt.provider.MachineNetwork;
import belt.provider.MachineState;
import belt.provider.RecordFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The record of an existing machine.
///
/// @param id belt's id of it
/// @param name its name
/// @param cluster its cluster
/// @param batch the batch that added it; empty in records from before there were batches
/// @param size the operator's word for its size; not used
/// @param login the address of its sshd, and the login account
/// @param keyFile the private key's file; empty for the cluster's own
/// @param labels the operator's labels
/// @param createdAt when it was added
/// @param network where other machines reach it, in the operator's words
record GenericRecord(
        String id,
        String name,
        String cluster,
        String batch,
        String size,
        Login login,
        String keyFile,
        Map<String, String> labels,
        Instant createdAt,
        MachineNetwork network) {
    private static final String KIND = "belt-generic-machine";
    private static final String LABEL = "label.";

    GenericRecord {
        labels = Map.copyOf(labels);
    }

    GenericRecord with(Login otherLogin, String otherKeyFile) {
        return new GenericRecord(
                id,
                name,
                cluster,
                batch,
                size,
                otherLogin,
                otherKeyFile,
                labels,
                createdAt,
                network);
    }

    GenericRecord with(MachineNetwork other) {
        return new GenericRecord(
                id, name, cluster, batch, size, login, keyFile, labels, createdAt, other);
    }

    Machine toMachine(MachineState state, @Nullable String reason) {
        return Machine.named(name, id, GenericType.NAME, cluster)
                .region(GenericType.NAME)
                .size(size)
                .addresses(List.of(login.address().host()))
                .ssh(login.user(), login.address().port(), keyFile.isEmpty() ? null : keyFile)
                .sshAlias(login.isAlias() ? login.alias() : null)
                .network(network)
                .state(state, reason)
                .labels(labels)
                .createdAt(createdAt)
                .batch(batch)
                .build();
    }

    void write(Path file) {
        var entries = new LinkedHashMap<String, String>();
        entries.put("id", id);
        entries.put("name", name);
        entries.put("cluster", cluster);
        entries.put("batch", batch);
        entries.put("size", size);
        entries.put("host", login.address().host());
        entries.put("port", Integer.toString(login.address().port()));
        entries.put("user", login.user());
        if (login.isAlias()) {
            entries.put("ssh-alias", login.alias());
        }
        entries.put("key-file", keyFile);
        entries.putAll(NetworkOptions.entries(network, ""));
        entries.put("created-at", createdAt.toString());
        labels.forEach((key, value) -> entries.put(LABEL + key, value));
        new RecordFile(KIND, entries).write(file);
    }

    static Optional<GenericRecord> find(Path file) {
        return RecordFile.find(file, KIND).map(record -> read(record, file));
    }

    private static GenericRecord read(RecordFile record, Path file) {
        var labels = new LinkedHashMap<String, String>();
        record.entries()
                .forEach((key, value) -> {
                    if (key.startsWith(LABEL)) {
                        labels.put(key.substring(LABEL.length()), value);
                    }
                });
        return new GenericRecord(
                record.require("id", file),
                record.require("name", file),
                record.require("cluster", file),
                record.entries().getOrDefault("batch", ""),
                record.require("size", file),
                login(record, file),
                record.require("key-file", file),
                labels,
                Instant.parse(record.require("created-at", file)),
                NetworkOptions.of(record.entries(), ""));
    }

    private static Login login(RecordFile record, Path file) {
        String host = record.require("host", file);
        return new Login(
                new Address(host, Address.port(record.require("port", file))),
                record.require("user", file),
                record.entries().getOrDefault("ssh-alias", host));
    }
}
