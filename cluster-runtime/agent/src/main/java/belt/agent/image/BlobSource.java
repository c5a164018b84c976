package belt.agent.image;

import belt.api.ImageMessage;
import belt.api.MessageCodec;
import belt.core.codec.MalformedException;
import belt.model.image.ClusterImage;
import belt.transport.CloseCause;
import belt.transport.DialOptions;
import belt.transport.Stream;
import belt.transport.StreamClient;
import belt.transport.StreamListener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// A stream to a node that has an image. For one thread.
final class BlobSource implements AutoCloseable {
    /// Parts that are asked for ahead. Together they fit the survivor space of a small heap: more would be promoted, and the
    /// old generation would grow with the image.
    private static final int WINDOW = 12;

    private static final Duration SILENCE = Duration.ofSeconds(20);

    /// The source did not deliver; another one may.
    static final class Failed extends IOException {
        private static final long serialVersionUID = 1L;

        Failed(String why) {
            super(why);
        }
    }

    /// Empty stands for the stream's end.
    private final BlockingQueue<Optional<ImageMessage.BlobPart>> parts =
            new ArrayBlockingQueue<>(WINDOW + 1);

    private final Stream stream;

    /// @throws BeltException if the node cannot be reached, or is no member
    BlobSource(StreamClient client, DialOptions node) throws InterruptedException {
        this.stream = client.connect(node, new Receiver());
    }

    /// Fetches a blob, verifies it, and stores it.
    void fetch(String digest, Blobs blobs) throws IOException, InterruptedException {
        Path partial = blobs.partial();
        try {
            try (FileChannel file = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                receive(digest, file, blobs);
            }
            if (!blobs.accept(partial, digest)) {
                BlobServer.send(stream, new ImageMessage.BlobDamaged(digest));
                throw new Failed("its copy of " + ClusterImage.shortId(digest) + " is damaged");
            }
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void receive(String digest, FileChannel file, Blobs blobs)
            throws IOException, InterruptedException {
        var awaited = new HashSet<Long>();
        long size = 1; // until the first part tells
        long next = 0;
        do {
            for (; next < size && awaited.size() < WINDOW; next += BlobServer.PART_BYTES) {
                awaited.add(next);
                BlobServer.send(stream, new ImageMessage.ReadBlob(digest, next));
            }
            ImageMessage.BlobPart part = nextPart();
            if (part.sizeBytes() < 0 || !awaited.remove(part.offset())) {
                throw new Failed("it does not have " + ClusterImage.shortId(digest));
            }
            if (part.offset() == 0) {
                size = part.sizeBytes();
                blobs.requireRoom(size);
            }
            var content = ByteBuffer.wrap(part.content().toArray());
            while (content.hasRemaining()) {
                file.write(content, part.offset() + content.position());
            }
        } while (next < size || !awaited.isEmpty());
    }

    private ImageMessage.BlobPart nextPart() throws Failed, InterruptedException {
        Optional<ImageMessage.BlobPart> part = parts.poll(SILENCE.toSeconds(), TimeUnit.SECONDS);
        if (part == null) {
            throw new Failed("it sent nothing for " + SILENCE.toSeconds() + " s");
        }
        return part.orElseThrow(() -> new Failed("the connection ended"));
    }

    @Override
    public void close() {
        stream.close();
    }

    private final class Receiver implements StreamListener {
        @Override
        public Calls calls() {
            return Calls.ON_EVENT_LOOP;
        }

        @Override
        public void onOpen(Stream opened) {}

        @Override
        public void onFrame(Stream from, byte kind, byte[] payload) {
            try {
                if (MessageCodec.decode(kind, payload).orElse(null)
                                instanceof ImageMessage.BlobPart part
                        && (part.content().length() > BlobServer.PART_BYTES
                                || !parts.offer(Optional.of(part)))) {
                    from.close();
                }
            } catch (MalformedException _) {
                from.close();
            }
        }

        @Override
        public void onClose(Stream closed, CloseCause cause) {
            while (!parts.offer(Optional.empty())) {
                parts.clear();
            }
        }
    }
}
