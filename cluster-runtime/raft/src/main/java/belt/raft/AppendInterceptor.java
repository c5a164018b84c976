package belt.raft;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Makes a follower safe against entries that are sent again, on another connection or by another leader, while the
/// first ones are still being written: it appends one request at a time, and acknowledges only what is on its disk.
/// It replaces Ratis' own queue (docs/adr/0065).
final class AppendInterceptor implements ServerInterceptor {
    private static final long POLL_NANOS = Duration.ofMillis(1).toNanos();

    private final ReentrantLock appending = new ReentrantLock();
    private volatile LongSupplier flushed = () -> -1;

    /// @param index the last index on this manager's disk
    void attach(LongSupplier index) {
        flushed = index;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(durable(call), headers)) {
            @Override
            public void onMessage(Q message) {
                if (!(message instanceof AppendEntriesRequestProto request)
                        || request.getEntriesCount() == 0) {
                    super.onMessage(message);
                    return;
                }
                appending.lock();
                try {
                    super.onMessage(message);
                } finally {
                    appending.unlock();
                }
            }
        };
    }

    /// Ratis acknowledges entries that it has in memory already without waiting for their write.
    private <Q, A> ServerCall<Q, A> durable(ServerCall<Q, A> call) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(A message) {
                while (message instanceof AppendEntriesReplyProto reply
                        && reply.getMatchIndex() > flushed.getAsLong()) {
                    if (isCancelled() || Thread.currentThread().isInterrupted()) {
                        return;
                    }
                    LockSupport.parkNanos(POLL_NANOS);
                }
                super.sendMessage(message);
            }
        };
    }
}
