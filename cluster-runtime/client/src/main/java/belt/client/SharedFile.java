package belt.client;

import belt.core.json.JsonObject;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.spec.json.EchoMarkers;
import belt.spec.json.SpecCodec;
import java.util.Map;

/// A secret or a config: a small file that the cluster keeps for its services.
///
/// @param kind which of the two
/// @param id its id
/// @param version of the object, for updates
/// @param name its name
/// @param labels its labels
/// @param data a config's content in Base64; empty for secrets, which cannot be read back
/// @param document the API's whole object
public record SharedFile(
        Kind kind,
        String id,
        long version,
        String name,
        Map<String, String> labels,
        String data,
        JsonObject document)
        implements ServiceResource {
    /// The API's kinds, each under its own path.
    public enum Kind {
        SECRET("secret", 500),
        CONFIG("config", 1000);

        private final String word;
        private final int maxBytes;

        Kind(String word, int limitKib) {
            this.word = word;
            this.maxBytes = limitKib * 1024 - 1;
        }

        /// The largest content that the cluster takes.
        public int maxBytes() {
            return maxBytes;
        }

        /// `secret` or `config`.
        public String word() {
            return word;
        }

        public static Kind of(FileKind kind) {
            return kind == FileKind.SECRET ? SECRET : CONFIG;
        }

        public FileKind fileKind() {
            return this == SECRET ? FileKind.SECRET : FileKind.CONFIG;
        }

        String path() {
            return "/" + word + "s";
        }
    }

    public SharedFile {
        labels = Map.copyOf(labels);
    }

    public static SharedFile of(Kind kind, JsonObject file) {
        return new SharedFile(
                kind,
                file.text("ID"),
                file.number("Version", "Index"),
                file.text("Spec", "Name"),
                EchoMarkers.unmark(file.textMap("Spec", "Labels")),
                file.text("Spec", "Data"),
                file);
    }

    /// The content of a secret is empty.
    public FileSpec spec() {
        return Specs.decode(SpecCodec.file(kind.fileKind()), document.object("Spec"));
    }
}
