package belt.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import belt.http.testkit.RawClient;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpClientsTest {
    /// Declaring the handler non-blocking makes Jetty choose the selector's thread, which otherwise takes a race.
    private static final class ThreadReport extends Handler.Abstract.NonBlocking {
        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            Content.Sink.write(
                    response, true, "virtual=" + Thread.currentThread().isVirtual(), callback);
            return true;
        }
    }

    @Test
    void aRequestNeverRunsOnTheSelector(@TempDir Path folder) throws Exception {
        var jetty = new Server();
        var connector =
                new UnixDomainServerConnector(
                        jetty, new HttpClients(new HttpConfiguration(), new Semaphore(1)));
        connector.setUnixDomainPath(folder.resolve("s"));
        jetty.addConnector(connector);
        jetty.setHandler(new ThreadReport());
        jetty.start();
        try (RawClient client = RawClient.connect(folder.resolve("s"))) {
            assertThat(client.send("GET / HTTP/1.1\r\nHost: docker\r\n\r\n").half().rest())
                    .endsWith("virtual=true");
        } finally {
            jetty.stop();
        }
    }
}
