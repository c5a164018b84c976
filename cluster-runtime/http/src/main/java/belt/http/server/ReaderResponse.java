package belt.http.server;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/// The response to a client that may only read. Every byte passes through it, whether this node, the leader or an engine has produced it.
/// JSON loses its {@link HiddenValues}, one document or element of a list at a time. Only logs, metrics and pings may be anything else; other
/// bodies fail. For the role `deploy`, only the engine's descriptions of containers pass through it. For one thread at a time.
final class ReaderResponse extends Response.Wrapper {
    private static final Pattern PLAIN =
            Pattern.compile("/_ping|/metrics|/(containers|services|tasks)/.+/logs");

    private static final Pattern CONTAINERS =
            Pattern.compile("/containers/(.+/)?json|/events|/system/df");

    private final String path;
    private final UnaryOperator<@Nullable Object> hiding;

    /// The object that has begun and not ended.
    private final ByteArrayOutputStream object = new ByteArrayOutputStream();

    private int depth;
    private boolean inText;
    private boolean escaped;

    /// @param path without its version
    ReaderResponse(
            Request request,
            Response wrapped,
            String path,
            UnaryOperator<@Nullable Object> hiding) {
        super(request, wrapped);
        this.hiding = hiding;
        this.path = path;
    }

    static boolean describesContainers(String path) {
        return CONTAINERS.matcher(path).matches();
    }

    /// The request without the offer of a compression, which would make the response unreadable here.
    static Request uncompressed(Request request) {
        HttpFields headers =
                HttpFields.build(request.getHeaders())
                        .remove(HttpHeader.ACCEPT_ENCODING)
                        .asImmutable();
        return new Request.Wrapper(request) {
            @Override
            public HttpFields getHeaders() {
                return headers;
            }
        };
    }

    @Override
    public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
        String type = getHeaders().get(HttpHeader.CONTENT_TYPE);
        if (type == null
                || !type.startsWith("application/json")
                || getHeaders().contains(HttpHeader.CONTENT_ENCODING)) {
            if (BufferUtil.isEmpty(content) || PLAIN.matcher(path).matches()) {
                super.write(last, content, callback);
            } else {
                callback.failed(
                        new IOException("the role read cannot receive a body of type " + type));
            }
            return;
        }
        if (!isCommitted()) {
            getHeaders().remove(HttpHeader.CONTENT_LENGTH);
        }
        if (last && getStatus() >= 400) { // An error replaces a body that broke off.
            object.reset();
            depth = 0;
            inText = false;
            escaped = false;
        }
        byte[] shown;
        try {
            shown = content == null ? new byte[0] : filter(content);
        } catch (IOException e) {
            callback.failed(e);
            return;
        }
        super.write(last, ByteBuffer.wrap(shown), callback);
    }

    /// Outside objects there is only the punctuation of lists, and values without a name.
    private byte[] filter(ByteBuffer content) throws IOException {
        var shown = new ByteArrayOutputStream(content.remaining());
        while (content.hasRemaining()) {
            byte next = content.get();
            boolean inObject = depth > 0;
            if (inText) {
                inText = escaped || next != '"';
                escaped = !escaped && next == '\\';
            } else if (next == '"') {
                inText = true;
            } else if (next == '{') {
                depth++;
            } else if (next == '}' && inObject) {
                depth--;
            }
            (inObject || depth > 0 ? object : shown).write(next);
            if (inObject && depth == 0) {
                Object clean = hiding.apply(JsonObject.parseAny(object.toByteArray()));
                shown.writeBytes(Json.compact(clean).getBytes(StandardCharsets.UTF_8));
                object.reset();
            }
        }
        return shown.toByteArray();
    }
}
