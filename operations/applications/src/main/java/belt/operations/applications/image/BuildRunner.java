package belt.operations.applications.image;

import belt.client.ImageClient;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.image.ClusterImage;
import belt.operations.workspace.invocation.Reporter;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Runs one build on its node, and shows its progress.
record BuildRunner(Reporter out, Cancellation cancellation) {
    private static final Pattern DENIED =
            Pattern.compile("(?i)unauthorized|access denied|authorization failed|no basic auth");

    /// @param bases the cluster's images that names in the Dockerfile stand for
    /// @param logins by registry
    /// @return the digest of the image, which the builder keeps
    String run(
            BuildSource source,
            BuilderChoice.Builder builder,
            Map<String, ClusterImage> bases,
            Map<String, Secret> logins)
            throws InterruptedException {
        String what = source.image().repository() + " on " + builder.node().hostname();
        out.say("building " + what);
        builder.findObstacle()
                .ifPresent(reason -> out.detail("using the classic builder: " + reason));
        BuildUpload upload =
                builder.findObstacle().isEmpty()
                        ? BuildUpload.forBuildKit(source, bases, logins)
                        : BuildUpload.forClassic(
                                source,
                                bases,
                                logins,
                                builder.node().description().platform().architecture());
        var log = new BuildLog(out);
        try {
            return cancellation.run(() ->
                    send(
                            builder,
                            upload,
                            piece -> {
                                cancellation.check();
                                log.add(piece);
                            }));
        } catch (BeltException.OperationFailed e) {
            String detail = log.end();
            if (logins.isEmpty() && DENIED.matcher(String.valueOf(e.getMessage())).find()) {
                detail += "\nif a base image is private, deploy with --with-registry-auth";
            }
            var failed =
                    new BeltException.OperationFailed(
                            ImageProblem.BUILD_FAILED,
                            "the build of "
                                    + what
                                    + " failed: "
                                    + source.file().label()
                                    + log.location()
                                    + ": "
                                    + e.getMessage(),
                            e);
            throw detail.isEmpty() ? failed : failed.withDetail(detail.strip());
        }
    }

    private String send(
            BuilderChoice.Builder builder, BuildUpload upload, Consumer<String> output) {
        ImageClient images = builder.client().images();
        return images.build(
                upload.digests(),
                missing -> {
                    out.say("  " + upload.describe(missing));
                    return body -> upload.writeStream(cancellation.watch(body), missing);
                },
                output);
    }
}
