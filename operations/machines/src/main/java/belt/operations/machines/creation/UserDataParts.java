package belt.operations.machines.creation;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/// Puts several cloud-init documents together, in the MIME form that cloud-init reads.
public final class UserDataParts {
    private static final String BOUNDARY = "belt-8f2d1c07";
    private static final List<String> MIME = List.of("Content-Type: multipart/", "MIME-Version:");

    /// What cloud-init knows a document by: its own sources, `cloudinit/handlers/__init__.py`.
    private static final List<String> BEGINNINGS =
            List.of("#!", "#cloud-", "#include", "#part-handler", "## template: jinja");

    private UserDataParts() {}

    /// Whether cloud-init would read this. Some images have something else in its place, with documents of its own.
    public static boolean isReadByCloudInit(String document) {
        return beginsWith(document, BEGINNINGS) || beginsWith(document, MIME);
    }

    /// One document that holds these, in their order. One that is an archive itself goes in as it is.
    public static String of(String... documents) {
        String boundary = BOUNDARY;
        while (String.join("\n", documents).contains(boundary)) {
            boundary += "x";
        }
        String next = "--" + boundary;
        return List.of(documents).stream()
                .map(document -> next + "\n" + part(document) + "\n")
                .collect(
                        Collectors.joining(
                                "",
                                "Content-Type: multipart/mixed; boundary=\""
                                        + boundary
                                        + "\"\nMIME-Version: 1.0\n\n",
                                next + "--\n"));
    }

    private static String part(String document) {
        String text = document.strip();
        if (beginsWith(document, MIME)) {
            return text;
        }
        String header = "Content-Type: " + type(document) + "; charset=\"utf-8\"\n";
        return text.chars().allMatch(each -> each < 0x80)
                ? header + "\n" + text
                : header + "Content-Transfer-Encoding: quoted-printable\n\n" + quoted(text);
    }

    /// cloud-init drops a part that has bytes beyond ASCII. Lines are not folded: they may hold placeholders.
    private static String quoted(String text) {
        var quoted = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            quoted.append(each < 0 || each == '=' ? "=%02X".formatted(each) : (char) each);
        }
        return quoted.toString();
    }

    private static boolean beginsWith(String document, List<String> beginnings) {
        return beginnings.stream()
                .anyMatch(each -> document.regionMatches(true, 0, each, 0, each.length()));
    }

    /// cloud-init's own names for what a document begins with.
    private static String type(String document) {
        String first = document.lines().findFirst().orElse("").strip();
        return switch (first) {
            case "#cloud-config" -> "text/cloud-config";
            case "#cloud-boothook" -> "text/cloud-boothook";
            case "#include" -> "text/x-include-url";
            case "## template: jinja" -> "text/jinja2";
            default -> first.startsWith("#!") ? "text/x-shellscript" : "text/plain";
        };
    }
}
