package belt.client;

import static belt.client.ApiRequests.word;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.json.JsonObject;
import belt.model.FileSpec;
import belt.spec.json.SpecCodec;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

/// The cluster's secrets and configs.
public final class FileClient {
    private final ApiRequests api;

    FileClient(ApiRequests api) {
        this.api = api;
    }

    /// All secrets, or all configs.
    public List<SharedFile> list(SharedFile.Kind kind) {
        return api.getList(Read.files(kind).target()).stream()
                .map(file -> SharedFile.of(kind, file))
                .toList();
    }

    /// Whether a secret or config has this content. Changes nothing: a secret is sent as an update of a version that never exists, and the
    /// cluster compares the content before the version.
    public boolean hasContent(SharedFile file, Bytes content) {
        if (content.length() == 0) {
            return file.labels().containsKey(FileSpec.EMPTY);
        }
        String data = Base64.getEncoder().encodeToString(content.toArray());
        if (file.kind() == SharedFile.Kind.CONFIG) {
            return file.data().equals(data);
        }
        try {
            api.probeUpdate(
                    file.kind().path() + "/" + word(file.id()),
                    JsonObject.empty()
                            .put(file.name(), "Name")
                            .put(file.labels(), "Labels")
                            .put(data, "Data"));
            return true;
        } catch (BeltException.Conflict | BeltException.MissingCredentials _) {
            return true; // who may only read cannot learn more
        } catch (BeltException.InvalidInput _) {
            return false;
        }
    }

    /// @return the new secret's or config's id
    public String create(FileSpec spec) {
        String path = SharedFile.Kind.of(spec.kind()).path() + "/create";
        return api.object(api.post(path, Specs.encode(SpecCodec.file(spec.kind()), spec)))
                .text("ID");
    }

    /// Changes a file's labels. The API rejects other changes.
    public void change(SharedFile seen, UnaryOperator<FileSpec> change) {
        api.post(
                seen.kind().path() + "/" + word(seen.id()) + "/update?version=" + seen.version(),
                Specs.complete(
                        Specs.update(
                                SpecCodec.file(seen.kind().fileKind()),
                                seen.document().object("Spec"),
                                change)));
    }

    public void remove(SharedFile.Kind kind, String id) {
        api.delete(kind.path() + "/" + word(id));
    }
}
