package belt.http.server;

import belt.core.BeltException;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The entry point behind Jetty: removes the version from the path, sets the common response headers, calls the
/// handler, and converts exceptions to JSON.
final class JettyEntry extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(JettyEntry.class);
    private static final Pattern VERSIONED = Pattern.compile("/v(\\d{1,4}\\.\\d{1,4})(/.*)");

    private final ApiHandler handler;
    private final BodyLimiter bodies;
    private final String serverHeader;

    JettyEntry(ApiHandler handler, String product, BodyLimiter bodies) {
        this.handler = handler;
        this.bodies = bodies;
        this.serverHeader = product + " (linux)";
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        HttpFields.Mutable headers = response.getHeaders();
        headers.put("Api-Version", ApiVersion.MAX.toString());
        headers.put("Docker-Experimental", "false");
        headers.put("Ostype", "linux");
        headers.put("Server", serverHeader);
        BodyLimiter.Share share = bodies.share();
        Exchange exchange = exchange(share, request, response, callback);
        try (share) {
            requireServed(exchange.version());
            handler.answer(exchange);
            exchange.finish();
        } catch (ApiError e) {
            exchange.fail(e.status(), e.text());
        } catch (BeltException e) {
            exchange.fail(StatusOf.problem(e), StatusOf.text(e));
        } catch (InterruptedException e) {
            exchange.cut(e);
        } catch (IOException e) { // client disconnected, or a relayed server did after the head
            LOG.debug("{} {}: {}", exchange.method(), exchange.path(), e.toString());
            exchange.cut(e);
        } catch (RuntimeException | Error e) {
            LOG.error("{} {} failed", exchange.method(), exchange.path(), e);
            exchange.fail(500, "internal error: " + e);
        } finally {
            Thread.interrupted(); // meant for this request, but the thread belongs to Jetty
        }
        return true;
    }

    private Exchange exchange(
            BodyLimiter.Share share, Request request, Response response, Callback callback) {
        String target = request.getHttpURI().getPathQuery();
        int mark = target.indexOf('?');
        String path = mark < 0 ? target : target.substring(0, mark);
        String query = mark < 0 ? "" : target.substring(mark + 1);
        Matcher versioned = VERSIONED.matcher(path);
        Optional<ApiVersion> asked = Optional.empty();
        if (versioned.matches()) {
            asked = ApiVersion.parse(versioned.group(1));
            path = versioned.group(2);
        }
        ApiVersion version = asked.orElse(ApiVersion.MAX);
        var exchange = new Exchange(share, request, response, callback, version, path, query);
        boolean deploys = ClientRights.has(exchange, Permission.DEPLOY);
        if (deploys
                && (ClientRights.has(exchange, Permission.ADMIN)
                        || !exchange.method().equals("GET")
                        || !ReaderResponse.describesContainers(path))) {
            return exchange;
        }
        Request plain = ReaderResponse.uncompressed(request);
        return new Exchange(
                share,
                plain,
                new ReaderResponse(
                        plain,
                        response,
                        path,
                        deploys ? HiddenValues::removeStored : HiddenValues::remove),
                callback,
                version,
                path,
                query);
    }

    private static void requireServed(ApiVersion asked) {
        if (asked.compareTo(ApiVersion.MAX) > 0) {
            throw ApiError.badRequest(
                    "client version "
                            + asked
                            + " is too new. Maximum supported API version is "
                            + ApiVersion.MAX);
        }
        if (asked.compareTo(ApiVersion.MIN) < 0) {
            throw ApiError.badRequest(
                    "client version "
                            + asked
                            + " is too old. Minimum supported API version is "
                            + ApiVersion.MIN
                            + ", please upgrade your client to a newer version");
        }
    }
}
