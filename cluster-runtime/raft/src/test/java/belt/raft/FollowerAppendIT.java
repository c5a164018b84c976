package belt.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The test takes the place of a leader that sends entries again, as after a connection was replaced.
@Timeout(120)
@Tag("slow")
class FollowerAppendIT {
    private static final long TERM = 1000;

    private TestGroup group;
    private ManagedChannel channel;
    private long lastIndex;

    @BeforeEach
    void takesTheLeadersPlace(@TempDir Path directory) throws Exception {
        group =
                TestGroup.of(
                        2,
                        directory,
                        settings -> settings.withElections(RaftSettings.Elections.DEFAULT));
        group.leader();
        group.get(0).close();
        channel =
                NettyChannelBuilder.forAddress(
                                "127.0.0.1", group.get(1).settings.member().bindPort())
                        .usePlaintext()
                        .build();
        AppendEntriesReplyProto unknown = send(request(TERM, Long.MAX_VALUE / 2).build()).get();
        lastIndex = unknown.getNextIndex() - 1;
        long term = 1;
        while (!accepts(request(term, lastIndex).build())) {
            term++;
        }
        assertThat(
                        accepts(
                                request(term, lastIndex)
                                        .addEntries(entry(TERM, ++lastIndex, 1))
                                        .build()))
                .isTrue();
    }

    @AfterEach
    void close() throws InterruptedException {
        channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
        group.close();
    }

    @Test
    void hasWhatItAcknowledgesOfRequestsThatOverlap() throws Exception {
        for (int round = 0; round < 30; round++) {
            var replies = new ArrayList<CompletableFuture<AppendEntriesReplyProto>>();
            for (int count = 1; count <= 4; count++) {
                replies.add(send(entries(count)));
            }
            for (var reply : replies) {
                assertThat(reply.get().getResult()).isEqualTo(AppendResult.SUCCESS);
            }
            lastIndex = replies.getLast().get().getMatchIndex();

            assertThat(accepts(request(TERM, lastIndex).build()))
                    .as("has entry %d", lastIndex)
                    .isTrue();
        }
    }

    @Test
    void goesOnAfterAnAppendThatFailed() throws Exception {
        var refused =
                send(
                        request(TERM, lastIndex)
                                .addEntries(entry(TERM - 1, lastIndex + 1, 1))
                                .build());
        assertThatThrownBy(refused::get).isInstanceOf(ExecutionException.class);

        assertThat(accepts(entries(1))).isTrue();
    }

    private boolean accepts(AppendEntriesRequestProto request) throws Exception {
        return send(request).get().getResult() == AppendResult.SUCCESS;
    }

    private AppendEntriesRequestProto entries(int count) {
        var request = request(TERM, lastIndex);
        for (int i = 1; i <= count; i++) {
            request.addEntries(entry(TERM, lastIndex + i, 4096));
        }
        return request.build();
    }

    /// Never committed, so its content does not matter.
    private static LogEntryProto entry(long term, long index, int bytes) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder()
                                .setClientId(ClientId.randomId().toByteString())
                                .setLogData(ByteString.copyFrom(new byte[bytes])))
                .build();
    }

    private AppendEntriesRequestProto.Builder request(long previousTerm, long previousIndex) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder()
                                .setRequestorId(ByteString.copyFromUtf8(group.get(0).id().value()))
                                .setReplyId(ByteString.copyFromUtf8(group.get(1).id().value()))
                                .setRaftGroupId(
                                        ProtoUtils.toRaftGroupIdProtoBuilder(
                                                RaftNode.groupId(
                                                        group.get(1).settings.member().cluster()))))
                .setLeaderTerm(TERM)
                .setPreviousLog(
                        TermIndexProto.newBuilder().setTerm(previousTerm).setIndex(previousIndex));
    }

    /// Each request has a stream of its own.
    private CompletableFuture<AppendEntriesReplyProto> send(AppendEntriesRequestProto request) {
        var reply = new CompletableFuture<AppendEntriesReplyProto>();
        StreamObserver<AppendEntriesRequestProto> stream =
                RaftServerProtocolServiceGrpc.newStub(channel)
                        .appendEntries(
                                new StreamObserver<>() {
                                    @Override
                                    public void onNext(AppendEntriesReplyProto answer) {
                                        reply.complete(answer);
                                    }

                                    @Override
                                    public void onError(Throwable failure) {
                                        reply.completeExceptionally(failure);
                                    }

                                    @Override
                                    public void onCompleted() {
                                        reply.completeExceptionally(
                                                new IllegalStateException("no reply"));
                                    }
                                });
        stream.onNext(request);
        return reply;
    }
}
