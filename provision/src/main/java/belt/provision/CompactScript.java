package belt.provision;

import belt.core.BeltException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/// Removes indentation and comments from a shell script, since clouds limit the size of user data. Here-documents, whose
/// delimiters must be quoted, stay as they are.
final class CompactScript {
    private static final Pattern HERE_DOCUMENT = Pattern.compile("<<'(\\w+)'");

    private static final int LINE = 76;

    private CompactScript() {}

    static String of(String script) {
        var text = new StringBuilder();
        String end = "";
        for (String line : script.lines().toList()) {
            if (!end.isEmpty()) {
                text.append(line).append('\n');
                end = line.equals(end) ? "" : end;
                continue;
            }
            String bare = line.stripLeading();
            if (bare.isEmpty() || bare.startsWith("# ")) {
                continue;
            }
            text.append(bare).append('\n');
            Matcher document = HERE_DOCUMENT.matcher(bare);
            if (document.find()) {
                end = document.group(1);
            }
        }
        return text.toString();
    }

    /// A file for a here-document that `base64 -d | gzip -d` restores byte for byte.
    static String packed(String text) {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BeltException.Bug("writing to memory failed", e);
        }
        return Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(bytes.toByteArray())
                + "\n";
    }
}
