package belt.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Direct access to a machine that `functions.sh` has registered. Neither of the compared tools is involved.
record SequenceMachine(Path work, String name) {
    private static final int TIMEOUT_MILLIS = 2_000;

    /// @param details the result of inspecting the container
    record Container(SequenceMachine machine, JsonObject details) {
        String text(String pointer) {
            return details.plain(pointer.substring(1).split("/"));
        }

        String service() {
            return text("/Config/Labels/test.service");
        }

        /// The name without the IDs that belt appends. Replicas differ in a number.
        String slot() {
            return text("/Name").replaceFirst("(\\.\\w{20,})+$", "");
        }

        boolean isRunning() {
            return text("/State/Status").equals("running");
        }

        /// The output of `sequence/probe`; empty until the container serves requests.
        String probe() throws IOException, InterruptedException {
            Path process = machine.root().resolve("proc/" + text("/State/Pid"));
            var command =
                    new ArrayList<>(
                            List.of(
                                    "nsenter",
                                    "--net=" + process + "/ns/net",
                                    "--root=" + process + "/root",
                                    "/bin/env",
                                    "-i",
                                    "PATH=/bin",
                                    "probe"));
            command.addAll(SequenceGenerator.NAMES);
            Process probe =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            String output = new String(probe.getInputStream().readAllBytes(), UTF_8);
            return probe.waitFor() == 0 ? output : "";
        }
    }

    Path root() throws IOException {
        return Path.of("/proc", Files.readString(work.resolve(name + ".pid")).strip(), "root");
    }

    List<Container> containers(int seed) throws IOException {
        String filter = URLEncoder.encode("{\"label\":[\"test.seed=" + seed + "\"]}", UTF_8);
        var containers = new ArrayList<Container>();
        for (JsonObject summary :
                JsonObject.objectsIn(
                        JsonReader.parse(get("/containers/json?all=1&filters=" + filter)))) {
            JsonObject details =
                    JsonObject.parse(get("/containers/" + summary.text("Id") + "/json"));
            if (details.has("State")) {
                containers.add(new Container(this, details));
            }
        }
        return containers;
    }

    /// The page that the machine serves on a published port.
    Optional<String> findPage(int port) throws IOException {
        String address = Files.readString(work.resolve(name + ".address")).strip();
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(request("/"));
            return Optional.of(body(socket.getInputStream().readAllBytes()))
                    .filter(page -> !page.isEmpty());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private String get(String path) throws IOException {
        Path behindBelt = root().resolve("run/belt/engine.sock");
        Path socket = Files.exists(behindBelt) ? behindBelt : root().resolve("run/docker.sock");
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Channels.newOutputStream(channel).write(request(path));
            return body(Channels.newInputStream(channel).readAllBytes());
        }
    }

    private static byte[] request(String path) {
        return ("GET " + path + " HTTP/1.0\r\nHost: test\r\n\r\n").getBytes(UTF_8);
    }

    private static String body(byte[] response) {
        return new String(response, UTF_8).replaceFirst("(?s)^.*?\r\n\r\n", "").strip();
    }
}
