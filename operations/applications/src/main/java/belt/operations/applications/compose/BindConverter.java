package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.model.Dialect.Rule;
import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.operations.applications.bind.Bind;
import belt.operations.applications.bind.BindKind;
import belt.operations.applications.image.DigestCache;
import belt.operations.applications.image.Withheld;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the bind mounts that a deployment does not simply pass to the nodes.
record BindConverter(Compose compose) {
    private static final String ROOT_HOME = "/root";

    /// The key in {@link Compose#places} of a source that a file has written as a relative path.
    static String placeKey(Path source) {
        return Compose.path("binds", source.toString());
    }

    /// The key in {@link Compose#places} of a source that a file has written with `~` or `$HOME`.
    static String homeKey(String source) {
        return Compose.path("home-binds", source);
    }

    /// The key in {@link Compose#places} of a source that a file has written with `$PWD`.
    static String pwdKey(String source) {
        return Compose.path("pwd-binds", source);
    }

    /// Maps each source that depends on the home directory to the path that it has for root.
    Map<String, String> rootPaths(Collection<ServiceSpec> services) {
        var paths = new HashMap<String, String>();
        for (ServiceSpec spec : services) {
            for (Mount mount : spec.container().mounts()) {
                String source = mount.source();
                if (mount.type().equals("bind") && compose.places().containsKey(homeKey(source))) {
                    String home = compose.variables().apply("HOME").orElse(ROOT_HOME);
                    if (!home.equals(ROOT_HOME) && (source + "/").startsWith(home + "/")) {
                        paths.put(source, ROOT_HOME + source.substring(home.length()));
                    }
                }
            }
        }
        return paths;
    }

    List<Bind> convert(
            String key,
            JsonObject service,
            ServiceSpec spec,
            Withheld.Files withheld,
            DigestCache digests) {
        var kinds = new HashMap<String, BindKind>();
        service.objects("volumes").stream()
                .filter(given -> given.has(ExtensionKeys.KEY, "bind"))
                .forEach(given ->
                        kinds.put(
                                given.text("target"),
                                BindKind.parse(given.text(ExtensionKeys.KEY, "bind"))));
        Path project = compose.directory().toAbsolutePath().normalize();
        var checkout =
                new Checkout(project, Path.of(compose.variables().apply("HOME").orElse("/")));
        var binds = new ArrayList<Bind>();
        for (Mount mount : spec.container().mounts()) {
            BindKind declared = kinds.get(mount.target());
            if (!mount.type().equals("bind")
                    || declared == BindKind.HOST
                    || mount.source().contains("{{")) {
                continue;
            }
            Path source = Path.of(mount.source());
            boolean managed =
                    compose.dialect().has(Rule.SHIPPED_BINDS)
                            && !Mount.isSystemPath(mount.source());
            Optional<Path> own =
                    declared != null || compose.places().containsKey(placeKey(source))
                            ? Optional.of(source.normalize())
                            : Optional.empty();
            if (own.isEmpty() && managed) {
                own = checkout.locate(source);
            }
            if (own.isEmpty() && managed && compose.places().containsKey(pwdKey(mount.source()))) {
                own = Optional.of(source.normalize());
            }
            boolean local = own.isPresent();
            Path path = own.orElse(source.normalize());
            if (local || managed) {
                binds.add(
                        new Bind(
                                spec.name(),
                                compose.place(key) + ": service " + key,
                                mount,
                                project,
                                local,
                                declared,
                                excluded(service, mount, path),
                                withheld,
                                digests,
                                path));
            }
        }
        return binds;
    }

    private static List<Path> excluded(JsonObject service, Mount mount, Path source) {
        return service.objects("volumes").stream()
                .filter(given -> given.text("target").equals(mount.target()))
                .flatMap(given -> given.texts(ExtensionKeys.KEY, "exclude").stream())
                .map(path -> Path.of(source.toString(), path).normalize())
                .toList();
    }
}
