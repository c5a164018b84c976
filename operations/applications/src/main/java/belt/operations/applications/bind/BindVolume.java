package belt.operations.applications.bind;

import belt.model.ProjectMount;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The volume that replaces a bind. Its name encodes the path, so it outlasts the services and is the same for every checkout.
///
/// @param path relative to the project; for {@link BindKind#HOST}, to the node's root
public record BindVolume(String stack, BindKind kind, Path path) {
    private static final Pattern SUFFIX =
            Pattern.compile("(files|data|host)-((?:[A-Za-z0-9.-]|__|_(?!00)[0-9A-F]{2})+)");

    /// Parses the name of any project's volume.
    public static Optional<BindVolume> find(String name) {
        int end = name.indexOf(ProjectMount.VOLUME_INFIX);
        return end < 0 ? Optional.empty() : find(name.substring(0, end), name);
    }

    static Optional<BindVolume> find(String stack, String name) {
        String prefix = stack + ProjectMount.VOLUME_INFIX;
        Matcher parts =
                SUFFIX.matcher(name.startsWith(prefix) ? name.substring(prefix.length()) : "");
        if (!parts.matches()) {
            return Optional.empty();
        }
        String path =
                URLDecoder.decode(
                        parts.group(2).replace("__", "/").replace('_', '%'),
                        StandardCharsets.UTF_8);
        return Optional.of(
                new BindVolume(stack, BindKind.parse(parts.group(1)), Path.of(path).normalize()));
    }

    /// Whether this is a directory of the node that a reboot may erase. `/tmp` itself and X11's sockets are mounted for that purpose.
    public boolean isTemporary() {
        return kind == BindKind.HOST
                && path.startsWith("tmp")
                && path.getNameCount() > 1
                && !path.startsWith("tmp/.X11-unix");
    }

    public String name() {
        return stack + ProjectMount.VOLUME_INFIX + kind.word() + "-" + ProjectMount.encode(path);
    }
}
