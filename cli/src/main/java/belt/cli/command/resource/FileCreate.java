package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.KeyValues;
import belt.cli.output.Result;
import belt.client.Preflight;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.FileFailure;
import belt.model.FileSpec;
import belt.operations.access.api.Apis;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;

/// `belt secret create` and `belt config create`.
final class FileCreate implements Command {
    private static final String STDIN = "-";

    private final Opt<List<String>> label =
            Opt.list("-l, --label", "KEY=VALUE").help("set a label");
    private final SharedFile.Kind kind;

    FileCreate(SharedFile.Kind kind) {
        this.kind = kind;
    }

    @Override
    public Spec spec() {
        String name = kind.word() + " create";
        return Spec.of(
                        Spec.Group.SERVICES,
                        name,
                        "Create a " + kind.word() + " from a file or standard input")
                .arguments("NAME FILE")
                .options(label)
                .unrecorded() // a secret that is written in the place of its file stays out of the
                // history
                .example("belt " + name + " shop shop.txt", "read the content from a file")
                .example("belt " + name + " shop -", "read the content from standard input")
                .note(
                        ("Use --%s NAME on a service to mount the content at %sNAME. The content is immutable. To"
                                        + " change it, create a replacement with a new name.")
                                .formatted(
                                        kind.word(),
                                        kind == SharedFile.Kind.SECRET ? "/run/secrets/" : "/"));
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String name = call.argument(0);
        byte[] content = content(call);
        var spec =
                new FileSpec(
                        kind.fileKind(),
                        name,
                        KeyValues.of(call.get(label)),
                        "",
                        Bytes.of(content));
        Preflight.check(spec);
        return Execution.of(
                        call,
                        PlannedChange.create(
                                kind.word(),
                                name,
                                Phrase.of("file.size", "{0|byte}", content.length)))
                .binding(SpecCodec.file(spec.kind()).toJson(spec))
                .run(() -> {
                    Apis apis = call.apis();
                    String id = apis.manager().client().files().create(spec);
                    call.out().result(Result.of(kind.word(), name, "created").with("id", id), id);
                    return;
                });
    }

    private byte[] content(Call call) {
        String word = call.argument(1);
        byte[] content;
        try {
            if (word.equals(STDIN)) {
                content = call.io().in().readNBytes(kind.maxBytes() + 1);
            } else {
                try (InputStream in = Files.newInputStream(call.io().path(word))) {
                    content = in.readNBytes(kind.maxBytes() + 1);
                }
            }
        } catch (IOException e) {
            // the word is not repeated: it may be the secret itself, written in the place of a file
            throw new BeltException.InvalidInput(
                            FileProblem.UNREADABLE,
                            "the file for "
                                    + kind.word()
                                    + " "
                                    + call.argument(0)
                                    + " cannot be read: "
                                    + FileFailure.reason(e))
                    .withDetail("the second argument is a file, or - for standard input")
                    .withRemedy("belt " + kind.word() + " create --help");
        }
        if (content.length == 0 || content.length > kind.maxBytes()) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "%s is %s: a %s must contain 1 to %d bytes"
                            .formatted(
                                    word.equals(STDIN) ? "standard input" : word,
                                    content.length == 0 ? "empty" : "too large",
                                    kind.word(),
                                    kind.maxBytes()));
        }
        return content;
    }
}
