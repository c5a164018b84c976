package belt.templates;

import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.core.TextFile;
import belt.core.yaml.Place;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.loader.Loader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The texts of a template and of the files that it includes, which must be in its directory or below. Not thread-safe.
final class TemplateFiles implements Loader<String> {
    private final Path directory;
    private final Map<String, String> texts = new HashMap<>();

    TemplateFiles(String file, String text) {
        this.directory = Path.of(file).toAbsolutePath().resolveSibling("");
        texts.put(file, text.replace("\r\n", "\n"));
    }

    @Override
    public Reader getReader(String file) {
        return new StringReader(text(file));
    }

    private String text(String file) {
        return texts.computeIfAbsent(file, this::read);
    }

    private String read(String file) {
        try {
            Path real = Path.of(file).toRealPath();
            if (!real.startsWith(directory.toRealPath()) || !Files.isRegularFile(real)) {
                throw new PebbleException(
                        null, "cannot include " + file + ": it is not a file in " + directory);
            }
            return TextFile.read(real, LimitedInput.DEFINITION_BYTES).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new PebbleException(e, "cannot include " + file + ": " + FileFailure.reason(e));
        }
    }

    @Override
    public String resolveRelativePath(String relative, String including) {
        return Path.of(including).resolveSibling(relative).normalize().toString();
    }

    @Override
    public String createCacheKey(String file) {
        return file;
    }

    @Override
    public boolean resourceExists(String file) {
        return texts.containsKey(file);
    }

    @Override
    public void setCharset(String charset) {}

    @Override
    public void setPrefix(String prefix) {}

    @Override
    public void setSuffix(String suffix) {}

    Cursor cursor(String file) {
        return new Cursor(file, text(file));
    }

    /// Finds the parts of a file from first to last, because Pebble records only the line on which a text ends.
    static final class Cursor {
        private final String file;
        private final String source;
        private int at;
        private int line = 1;
        private int lineStart;

        private Cursor(String file, String source) {
            this.file = file;
            this.source = source;
        }

        Place passText(String text) {
            int found = source.indexOf(text, at);
            while (found >= 0 && !isBetweenTags(found, found + text.length())) {
                found = source.indexOf(text, found + 1);
            }
            return pass(found, text.length());
        }

        Place passTag(String opening) {
            return pass(source.indexOf(opening, at), opening.length());
        }

        Place placeOfLine(int number) {
            return new Place(file, number > 0 ? number : line, 1);
        }

        /// A tag may have trimmed the white space beside it.
        private boolean isBetweenTags(int start, int end) {
            int before = start;
            while (before > 0 && Character.isWhitespace(source.charAt(before - 1))) {
                before--;
            }
            int after = end;
            while (after < source.length() && Character.isWhitespace(source.charAt(after))) {
                after++;
            }
            return (before == 0 || source.charAt(before - 1) == '}')
                    && (after == source.length() || source.charAt(after) == '{');
        }

        private Place pass(int start, int length) {
            advanceTo(start);
            var place = new Place(file, line, at - lineStart + 1);
            advanceTo(start < 0 ? at : start + length);
            return place;
        }

        private void advanceTo(int offset) {
            for (; at < offset; at++) {
                if (source.charAt(at) == '\n') {
                    line++;
                    lineStart = at + 1;
                }
            }
        }
    }
}
