package belt.cli.command.provider;

import belt.core.AtomicFile;
import belt.operations.diagnosis.support.Redaction;
import belt.operations.workspace.invocation.Reporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The file that an operator attaches to a bug report. Lines are redacted and written at once, so a killed test leaves one too. Thread-safe.
final class SelfTestReport {
    /// IPv4, or global IPv6.
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(?<![\\d.])\\d{1,3}(\\.\\d{1,3}){3}(?!\\d)"
                            + "|(?<![\\w:])[23]\\p{XDigit}{3}(::?\\p{XDigit}{1,4}){2,7}(::)?");

    private static final Pattern PRIVATE =
            Pattern.compile("(0|10|127|169\\.254|192\\.168|172\\.(1[6-9]|2\\d|3[01]))\\..*");

    /// Replacing shorter values would garble the text.
    private static final int MIN_HIDDEN_LENGTH = 4;

    private final Path file;
    private final List<String> hidden;
    private final Reporter out;
    private final Map<String, String> addresses = new HashMap<>();
    private final StringBuilder text = new StringBuilder();

    /// @param hidden values that must not appear
    SelfTestReport(Path file, Collection<String> hidden, Reporter out) {
        this.file = file;
        this.out = out;
        this.hidden =
                hidden.stream()
                        .filter(each -> each.length() >= MIN_HIDDEN_LENGTH)
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
    }

    Path file() {
        return file;
    }

    /// A failure to write is only a warning, because it must not prevent the cleanup.
    synchronized void add(String lines) {
        text.append(lines).append('\n');
        try {
            AtomicFile.of(file).withoutSync().write(redacted());
        } catch (IOException e) {
            out.warnOnce("cannot write the report " + file + ": " + e);
        }
    }

    /// Works on the whole text, because a secret can span lines.
    private String redacted() {
        String clean = Redaction.text(text.toString());
        for (String value : hidden) {
            clean = clean.replace(value, "[REDACTED]");
        }
        return ADDRESS.matcher(clean)
                .replaceAll(match ->
                        PRIVATE.matcher(match.group()).matches()
                                ? match.group()
                                : addresses.computeIfAbsent(
                                        match.group(),
                                        _ -> "[address-" + (addresses.size() + 1) + "]"));
    }
}
