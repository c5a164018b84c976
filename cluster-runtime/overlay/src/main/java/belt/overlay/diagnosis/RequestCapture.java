package belt.overlay.diagnosis;

import belt.core.probe.Header;
import belt.core.probe.Sighting;
import belt.core.probe.Sighting.Layer;
import belt.core.probe.TestRequest;
import belt.linux.CaptureSocket;
import belt.linux.CaptureSocket.Segment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Records how far each test request gets at each interface of one network namespace. Guarded by its own monitor.
final class RequestCapture implements AutoCloseable {
    private static final int MAX_POINTS = 8192;
    private static final int MAX_BATCH = 20_000;

    private final CaptureSocket socket;
    private final Layer layer;
    private final String place;
    private final Map<Integer, String> devices;
    private final Map<Point, Progress> points = new LinkedHashMap<>();
    private boolean closed;

    private record Point(int id, boolean reply, int device, boolean outgoing, boolean tunnelled) {}

    /// @param devices the names of the interfaces by their indexes
    RequestCapture(CaptureSocket socket, Layer layer, String place, Map<Integer, String> devices) {
        this.socket = socket;
        this.layer = layer;
        this.place = place;
        this.devices = devices;
    }

    /// Empties the kernel's buffer.
    synchronized void drain() {
        for (int count = 0; !closed && count < MAX_BATCH; count++) {
            Segment segment = socket.receive();
            if (segment == null) {
                return;
            }
            Header tcp = segment.inner();
            boolean reply =
                    tcp.port() >= TestRequest.FIRST_ID
                            && (tcp.sourcePort() < TestRequest.FIRST_ID
                                    || segment.dscp() != TestRequest.DSCP);
            var point =
                    new Point(
                            reply ? tcp.port() : tcp.sourcePort(),
                            reply,
                            segment.device(),
                            segment.outgoing(),
                            segment.outer().udp());
            // A switch floods frames for unknown addresses to hosts that are not on their path.
            if (segment.forOtherHost() && layer != Layer.NETWORK) {
                continue;
            }
            Progress progress = points.get(point);
            if (progress != null) {
                progress.add(segment);
            } else if ((segment.syn() || segment.reset()) && points.size() < MAX_POINTS) {
                points.put(point, new Progress(segment));
            }
        }
    }

    synchronized List<Sighting> sightings() {
        drain();
        var all = new ArrayList<Sighting>();
        points.forEach((point, progress) ->
                all.add(
                        new Sighting(
                                point.id(),
                                point.reply(),
                                layer,
                                place,
                                devices.getOrDefault(point.device(), "if" + point.device()),
                                point.outgoing(),
                                progress.first.outer(),
                                progress.first.dscp() == TestRequest.DSCP,
                                progress.value(),
                                progress.repeats,
                                progress.reset)));
        return all;
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            socket.close();
        }
    }

    private static final class Progress {
        private final Segment first;
        private final BitSet bytes = new BitSet();
        private boolean established;
        private boolean reset;
        private int repeats;
        private int firstAck;
        private int acknowledged;

        Progress(Segment first) {
            this.first = first;
            this.reset = first.reset();
        }

        void add(Segment segment) {
            int offset = segment.sequence() - first.sequence() - 1;
            if (segment.reset()) {
                reset = true;
            } else if (segment.syn()) {
                repeats++;
            } else if (offset >= 0 && offset <= TestRequest.PAYLOAD_BYTES) {
                firstAck = established ? firstAck : segment.acknowledged();
                acknowledged = Math.max(acknowledged, segment.acknowledged() - firstAck);
                established = true;
                repeats += segment.length() > 0 && bytes.get(offset) ? 1 : 0;
                bytes.set(offset, offset + segment.length());
            }
        }

        int value() {
            if (!first.syn()) {
                return 0;
            }
            return established ? 2 + bytes.nextClearBit(0) + acknowledged : 1;
        }
    }
}
