package belt.client;

import belt.core.json.JsonObject;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Consumer;

/// Reads a JSON array of objects from a stream, with only one object in memory at a time.
final class JsonListReader {
    private final InputStream in;
    private final byte[] buffer = new byte[16 << 10];
    private byte[] object = new byte[4 << 10];
    private int position;
    private int limit;

    private JsonListReader(InputStream in) {
        this.in = in;
    }

    /// @throws IOException if the array is malformed or truncated
    static void forEach(InputStream in, Consumer<JsonObject> action) throws IOException {
        var reader = new JsonListReader(in);
        expect('[', reader.nextToken());
        byte token = reader.nextToken();
        for (boolean first = true; token != ']'; first = false) {
            if (!first) {
                expect(',', token);
                token = reader.nextToken();
            }
            expect('{', token);
            action.accept(reader.restOfObject());
            token = reader.nextToken();
        }
    }

    private JsonObject restOfObject() throws IOException {
        object[0] = '{';
        int size = 1;
        boolean quoted = false;
        boolean escaped = false;
        for (int depth = 1; depth > 0; ) {
            byte next = next();
            if (size == object.length) {
                object = Arrays.copyOf(object, 2 * size);
            }
            object[size++] = next;
            if (escaped) {
                escaped = false;
            } else if (next == '"') {
                quoted = !quoted;
            } else if (quoted) {
                escaped = next == '\\';
            } else if (next == '{') {
                depth++;
            } else if (next == '}') {
                depth--;
            }
        }
        return JsonObject.parse(Arrays.copyOf(object, size));
    }

    private static void expect(char expected, byte found) throws IOException {
        if (found != expected) {
            throw new IOException("expected '" + expected + "' in a list of objects");
        }
    }

    private byte nextToken() throws IOException {
        byte next = next();
        while (Character.isWhitespace(next)) {
            next = next();
        }
        return next;
    }

    private byte next() throws IOException {
        if (position == limit) {
            position = 0;
            limit = in.read(buffer);
            if (limit <= 0) {
                throw new EOFException("the list is truncated");
            }
        }
        return buffer[position++];
    }
}
