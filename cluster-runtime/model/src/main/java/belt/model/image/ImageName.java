package belt.model.image;

/// Names of images as the docker client sends them.
public final class ImageName {
    public static final String DOCKER_HUB = "https://index.docker.io/v1/";

    private ImageName() {}

    /// Without Docker Hub's prefixes, and with a tag: `docker.io/library/nginx` → `nginx:latest`. A digest is enough.
    public static String tagged(String image) {
        String name = image;
        for (String hub : new String[] {"docker.io/", "index.docker.io/"}) {
            if (name.startsWith(hub)) {
                name = name.substring(hub.length()).replaceFirst("^library/", "");
            }
        }
        boolean tagged = name.indexOf(':', name.lastIndexOf('/') + 1) >= 0;
        return tagged || name.isEmpty() ? name : name + ":latest";
    }

    /// Whether the name always means the same image.
    public static boolean pinned(String image) {
        return image.contains("@");
    }

    /// The image's registry, as docker's configuration names it.
    public static String registry(String image) {
        int slash = image.indexOf('/');
        String first = slash < 0 ? "" : image.substring(0, slash);
        boolean host = first.contains(".") || first.contains(":") || first.equals("localhost");
        return !host || first.equals("docker.io") || first.equals("index.docker.io")
                ? DOCKER_HUB
                : first;
    }

    /// The name without its tag and digest.
    public static String repository(String image) {
        return tagged(image.replaceFirst("@.*", "")).replaceFirst(":[^:/]*$", "");
    }
}
