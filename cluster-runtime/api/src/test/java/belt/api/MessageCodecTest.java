package belt.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Bytes;
import belt.core.Secret;
import belt.model.Availability;
import belt.model.ServiceId;
import belt.model.TaskId;
import belt.model.TaskState;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessageCodecTest {
    @Test
    void readsWhatItWrote() {
        for (Message message :
                List.<Message>of(
                        new JoinMessage.RootRequest(),
                        new LogMessage.LogChunk(
                                1,
                                new TaskId("t"),
                                1,
                                Bytes.empty(),
                                0L,
                                List.of(Bytes.of(new byte[2]), Bytes.empty())),
                        new JoinMessage.JoinRequest(
                                1,
                                1,
                                Secret.of("SWMTKN-1-x"),
                                "PEM",
                                "n1",
                                "10.0.0.1",
                                Availability.DRAIN,
                                "OLD PEM",
                                null),
                        new TaskMessage.Assignments(
                                true,
                                List.of(),
                                List.of(
                                        new TaskMessage.AssignedTask(
                                                new TaskId("t"),
                                                new ServiceId("s"),
                                                7,
                                                3,
                                                TaskState.RUNNING)),
                                List.of(new TaskId("gone"))))) {
            assertThat(
                            MessageCodec.decode(
                                    MessageCodec.kind(message), MessageCodec.payload(message)))
                    .contains(message);
        }
    }

    @Test
    void ignoresKindsOfTheFuture() {
        assertThat(MessageCodec.decode((byte) 250, new byte[0])).isEmpty();
    }

    @Test
    void everyMessageHasOneNumber() {
        assertThat(List.<Class<?>>copyOf(MessageCodec.kinds().values()))
                .containsExactlyInAnyOrderElementsOf(recordsOf(Message.class).toList());
        assertThat(MessageCodec.kinds().keySet()).allMatch(number -> number >= 0 && number < 256);
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Arrays.stream(type.getPermittedSubclasses()).flatMap(MessageCodecTest::recordsOf);
    }

    @Test
    void keepsTheReleasedNumbers() {
        String released =
                """
                0=RootRequest 1=RootReply 2=JoinRequest 3=JoinReply 4=Refusal 5=Hello 6=Welcome
                7=Redirect 8=Heartbeat 9=HeartbeatReply 10=Assignments 11=TaskUpdates
                12=IngressTable 13=RenewRequest 14=RenewReply 15=RoleChange 16=Managers 17=Removed
                18=Leaving 19=RaftJoin 20=RaftJoined 21=RaftLeave 22=RaftLeft 23=LogSubscribe
                24=LogUnsubscribe 25=LogChunk 26=LogEnd 27=JoinWaiting 28=FileRequest 29=FileReply
                30=NetworkUpdate 31=NetworksApplied 32=FindNetwork 33=AttachRequest 34=AttachReply
                35=DetachRequest 36=RenewCertificate 37=TrustRoot 38=KeyProof 39=RevokedOperators
                40=ImageReport 41=FindImage 42=ImageSource 43=ListImages 44=ImageList
                45=ListUsedImages 46=UsedImages 47=KeepImage 48=ReadBlob 49=BlobPart
                50=BlobDamaged 51=MeasureUsage 52=UsageReport 53=SpotNotice 54=Standby
                55=FindAddresses 56=FindName 57=FoundName 58=VolumeReport 59=VolumeClaims
                60=ClaimsChanged 61=ListVolumes 62=VolumeList 63=BackupCall 64=BackupReply
                65=Warnings 66=Subscribe 67=Subscribed 68=Conditions 90=Query 91=QueryReply
                """;
        assertThat(MessageCodec.kinds().entrySet())
                .map(kind -> kind.getKey() + "=" + kind.getValue().getSimpleName())
                .contains(released.split("\\s+"));
    }
}
