package belt.operations.applications.image;

import belt.core.ProblemCode;

/// Why an image does not get into the cluster.
public enum ImageProblem implements ProblemCode {
    SOURCE("image.source", "Fix the file or name shown in the message"),
    WITHHELD("image.withheld", "Do not copy the file, or name it in an exception in .dockerignore"),
    BUILD_FAILED(
            "image.build-failed", "Fix the build step shown in the message, then deploy again"),
    NO_BUILDER(
            "image.no-builder",
            "Add a node of this architecture, or upload the image with belt image push"),
    NEEDS_BUILDKIT("image.needs-buildkit", "Add a node with Docker Engine 23 or newer and buildx"),
    NOT_STORED("image.not-stored", "Fix the reported problem, then run the command again"),
    NOT_PULLED(
            "image.not-pulled",
            "Check the image name and the registry's status; if denied, run docker login and add --with-registry-auth"),
    IN_USE("image.in-use", "Update or remove the services that use the image first"),
    UNKNOWN("image.unknown", "List the cluster's images with belt image ls");

    private final String id;
    private final String fix;

    ImageProblem(String id, String fix) {
        this.id = id;
        this.fix = fix;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String fix() {
        return fix;
    }
}
