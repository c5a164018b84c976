package belt.model.backup;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.model.ServiceSpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// How version 0.3.0 passes a {@link RepositoryRequest} and its result: in a label of the job, and in the log of its task. This form is used
/// only if the client, the node or a manager has that version, because an outage must not force an upgrade.
public final class LegacyRepositoryJob {
    private static final String LABEL = "belt.backup.request";
    private static final String LINE_PREFIX = "listing ";
    private static final String END = "end of listing";
    private static final int LINE_LENGTH = 4096;

    private LegacyRepositoryJob() {}

    public static ServiceSpec withRequest(ServiceSpec job, RepositoryRequest request) {
        return job.withLabel(
                LABEL,
                Base64.getEncoder()
                        .encodeToString(RecordCodec.of(RepositoryRequest.class).encode(request)));
    }

    /// @return empty unless the service has a valid request
    public static Optional<RepositoryRequest> findRequest(ServiceSpec spec) {
        try {
            return Optional.ofNullable(spec.labels().get(LABEL))
                    .filter(_ -> spec.exec())
                    .map(Base64.getDecoder()::decode)
                    .map(bytes -> RecordCodec.of(RepositoryRequest.class).decode(bytes));
        } catch (IllegalArgumentException | MalformedException _) {
            return Optional.empty();
        }
    }

    public static List<String> toLog(SnapshotListing listing) {
        String text =
                Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'})
                        .encodeToString(RecordCodec.of(SnapshotListing.class).encode(listing));
        return Stream.concat(text.lines().map(line -> LINE_PREFIX + line), Stream.of(END)).toList();
    }

    /// @return empty unless the log has a whole listing
    public static Optional<SnapshotListing> findListing(List<String> log) {
        int end = log.lastIndexOf(END);
        if (end < 0) {
            return Optional.empty();
        }
        List<String> lines =
                log.subList(0, end).reversed().stream()
                        .takeWhile(line -> line.startsWith(LINE_PREFIX))
                        .map(line -> line.substring(LINE_PREFIX.length()))
                        .toList()
                        .reversed();
        return Optional.of(
                RecordCodec.of(SnapshotListing.class)
                        .decode(Base64.getDecoder().decode(String.join("", lines))));
    }
}
