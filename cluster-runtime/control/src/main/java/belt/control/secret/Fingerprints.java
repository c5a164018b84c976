package belt.control.secret;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.Secret;
import belt.core.codec.RecordCodec;
import belt.model.state.ValueHistory;
import belt.store.View;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The secret content of a {@link ValueHistory}: 32 bits of a keyed hash for each value. Without the cluster's data key, no guess can be tested
/// against it.
///
/// @param entries the latest last
record Fingerprints(Secret key, List<Entry> entries) {
    private static final RecordCodec<Fingerprints> CODEC = RecordCodec.of(Fingerprints.class);
    private static final String ALGORITHM = "HmacSHA256";
    private static final int MAX_PER_SUBJECT = 20;
    private static final int MAX_ENTRIES = 1_000;

    /// @param subject such as `variable TOKEN`
    record Entry(String subject, long hash) {}

    static Fingerprints read(View view, ValueHistory history) {
        return view.resource(ValueHistory.KIND, history.resourceName())
                .map(stored ->
                        CODEC.decode(
                                StoredSecrets.key(view)
                                        .open(stored.sealed(), stored.secretId())
                                        .toArray()))
                .orElseGet(() -> new Fingerprints(Secret.of(RandomId.next()), List.of()));
    }

    Bytes encode() {
        return Bytes.of(CODEC.encode(this));
    }

    private Entry entry(String subject, String value) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.reveal().getBytes(StandardCharsets.UTF_8), ALGORITHM));
            byte[] hash = mac.doFinal((subject + "=" + value).getBytes(StandardCharsets.UTF_8));
            return new Entry(subject, Integer.toUnsignedLong(ByteBuffer.wrap(hash).getInt()));
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has " + ALGORITHM, e);
        }
    }

    private List<Entry> of(String subject) {
        return entries.stream().filter(each -> each.subject().equals(subject)).toList();
    }

    /// Whether the subject has had this value, and another one since.
    boolean isReplaced(String subject, String value) {
        List<Entry> own = of(subject);
        return own.size() > 1 && own.subList(0, own.size() - 1).contains(entry(subject, value));
    }

    /// Whether that is true of any subject.
    boolean isReplaced(String value) {
        return entries.stream()
                .map(Entry::subject)
                .distinct()
                .anyMatch(subject -> isReplaced(subject, value));
    }

    /// With this as the subject's latest value. An empty one replaces nothing.
    Fingerprints with(String subject, String value) {
        List<Entry> own = of(subject);
        Entry latest = entry(subject, value);
        if (value.isEmpty() || (!own.isEmpty() && own.getLast().equals(latest))) {
            return this;
        }
        var all = new ArrayList<>(entries);
        if (!all.remove(latest) && (own.size() >= MAX_PER_SUBJECT || all.size() >= MAX_ENTRIES)) {
            all.remove(own.size() >= MAX_PER_SUBJECT ? own.getFirst() : all.getFirst());
        }
        all.add(latest);
        return new Fingerprints(key, all);
    }
}
