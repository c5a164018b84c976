package belt.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

class AppendInterceptorTest {
    /// Advances by one entry at each look.
    private final AtomicLong flushed = new AtomicLong();

    private final List<Long> flushedAtReply = new ArrayList<>();

    @Test
    void acknowledgesEntriesOnceTheyAreOnDisk() {
        acknowledge(7, false);

        assertThat(flushedAtReply).containsExactly(7L);
    }

    @Test
    void stopsWaitingWhenTheLeaderIsGone() {
        acknowledge(Long.MAX_VALUE, true);

        assertThat(flushedAtReply).isEmpty();
    }

    private void acknowledge(long index, boolean cancelled) {
        var interceptor = new AppendInterceptor();
        interceptor.attach(flushed::incrementAndGet);
        interceptor.interceptCall(
                call(cancelled),
                new Metadata(),
                (call, _) -> {
                    call.sendMessage(
                            AppendEntriesReplyProto.newBuilder().setMatchIndex(index).build());
                    return new ServerCall.Listener<>() {};
                });
    }

    private ServerCall<AppendEntriesRequestProto, AppendEntriesReplyProto> call(boolean cancelled) {
        return new ServerCall<>() {
            @Override
            public void sendMessage(AppendEntriesReplyProto reply) {
                flushedAtReply.add(flushed.get());
            }

            @Override
            public boolean isCancelled() {
                return cancelled;
            }

            @Override
            public MethodDescriptor<AppendEntriesRequestProto, AppendEntriesReplyProto>
                    getMethodDescriptor() {
                return RaftServerProtocolServiceGrpc.getAppendEntriesMethod();
            }

            @Override
            public void request(int messages) {}

            @Override
            public void sendHeaders(Metadata headers) {}

            @Override
            public void close(Status status, Metadata trailers) {}
        };
    }
}
