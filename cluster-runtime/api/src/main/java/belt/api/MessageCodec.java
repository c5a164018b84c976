package belt.api;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.core.codec.WireReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Turns messages into frames and back. A receiver ignores kinds that it does not know.
public final class MessageCodec {
    /// These numbers are part of the protocol: never change or reuse one.
    private static final Map<Integer, Class<? extends Record>> KINDS =
            Map.ofEntries(
                    entry(0, JoinMessage.RootRequest.class),
                    entry(1, JoinMessage.RootReply.class),
                    entry(2, JoinMessage.JoinRequest.class),
                    entry(3, JoinMessage.JoinReply.class),
                    entry(4, Message.Refusal.class),
                    entry(5, SessionMessage.Hello.class),
                    entry(6, SessionMessage.Welcome.class),
                    entry(7, SessionMessage.Redirect.class),
                    entry(8, SessionMessage.Heartbeat.class),
                    entry(9, SessionMessage.HeartbeatReply.class),
                    entry(10, TaskMessage.Assignments.class),
                    entry(11, TaskMessage.TaskUpdates.class),
                    entry(12, NetworkMessage.IngressTable.class),
                    entry(13, CertificateMessage.RenewRequest.class),
                    entry(14, CertificateMessage.RenewReply.class),
                    entry(15, RoleMessage.RoleChange.class),
                    entry(16, SessionMessage.Managers.class),
                    entry(17, SessionMessage.Removed.class),
                    entry(18, SessionMessage.Leaving.class),
                    entry(19, RoleMessage.RaftJoin.class),
                    entry(20, RoleMessage.RaftJoined.class),
                    entry(21, RoleMessage.RaftLeave.class),
                    entry(22, RoleMessage.RaftLeft.class),
                    entry(23, LogMessage.LogSubscribe.class),
                    entry(24, LogMessage.LogUnsubscribe.class),
                    entry(25, LogMessage.LogChunk.class),
                    entry(26, LogMessage.LogEnd.class),
                    entry(76, LogMessage.LogWindow.class),
                    entry(104, LogMessage.LogInventory.class),
                    entry(105, LogMessage.DiscardLogs.class),
                    entry(27, JoinMessage.JoinWaiting.class),
                    entry(28, TaskMessage.FileRequest.class),
                    entry(29, TaskMessage.FileReply.class),
                    entry(30, NetworkMessage.NetworkUpdate.class),
                    entry(31, NetworkMessage.NetworksApplied.class),
                    entry(32, AttachmentMessage.FindNetwork.class),
                    entry(33, AttachmentMessage.AttachRequest.class),
                    entry(34, AttachmentMessage.AttachReply.class),
                    entry(35, AttachmentMessage.DetachRequest.class),
                    entry(36, CertificateMessage.RenewCertificate.class),
                    entry(37, CertificateMessage.TrustRoot.class),
                    entry(38, JoinMessage.KeyProof.class),
                    entry(39, CertificateMessage.RevokedOperators.class),
                    entry(110, CertificateMessage.Access.class),
                    entry(111, CertificateMessage.ApiKeyRequest.class),
                    entry(112, CertificateMessage.ApiKeyReply.class),
                    entry(113, CertificateMessage.Readmitted.class),
                    entry(70, CertificateMessage.RecoverRequest.class),
                    entry(71, CertificateMessage.CertificateReport.class),
                    entry(72, CertificateMessage.ApiCertificate.class),
                    entry(73, CertificateMessage.MemberQuery.class),
                    entry(74, CertificateMessage.MemberStatus.class),
                    entry(75, CertificateMessage.ClockReading.class),
                    entry(78, CertificateMessage.EnrollRequest.class),
                    entry(79, CertificateMessage.EnrollReply.class),
                    entry(40, ImageMessage.ImageReport.class),
                    entry(41, ImageMessage.FindImage.class),
                    entry(42, ImageMessage.ImageSource.class),
                    entry(43, ImageMessage.ListImages.class),
                    entry(44, ImageMessage.ImageList.class),
                    entry(45, ImageMessage.ListUsedImages.class),
                    entry(46, ImageMessage.UsedImages.class),
                    entry(47, ImageMessage.KeepImage.class),
                    entry(48, ImageMessage.ReadBlob.class),
                    entry(49, ImageMessage.BlobPart.class),
                    entry(50, ImageMessage.BlobDamaged.class),
                    entry(80, ImageMessage.PrepareImages.class),
                    entry(81, ImageMessage.KeepCopy.class),
                    entry(82, ImageMessage.OrderResult.class),
                    entry(83, ImageMessage.LendImage.class),
                    entry(84, ImageMessage.DropImage.class),
                    entry(51, TaskMessage.MeasureUsage.class),
                    entry(52, TaskMessage.UsageReport.class),
                    entry(53, SessionMessage.SpotNotice.class),
                    entry(54, SessionMessage.Standby.class),
                    entry(55, NetworkMessage.FindAddresses.class),
                    entry(56, NetworkMessage.FindName.class),
                    entry(57, NetworkMessage.FoundName.class),
                    entry(58, VolumeMessage.VolumeReport.class),
                    entry(59, VolumeMessage.VolumeClaims.class),
                    entry(60, VolumeMessage.ClaimsChanged.class),
                    entry(61, VolumeMessage.ListVolumes.class),
                    entry(62, VolumeMessage.VolumeList.class),
                    entry(63, VolumeMessage.BackupCall.class),
                    entry(64, VolumeMessage.BackupReply.class),
                    entry(65, SessionMessage.Warnings.class),
                    entry(97, KernelMessage.Tune.class),
                    entry(98, KernelMessage.Troubles.class),
                    entry(120, UpgradeMessage.Orders.class),
                    entry(121, UpgradeMessage.Report.class),
                    entry(90, SessionMessage.Query.class),
                    entry(91, SessionMessage.QueryReply.class),
                    entry(114, SessionMessage.Adopt.class),
                    entry(66, NetworkMessage.Subscribe.class),
                    entry(67, NetworkMessage.Subscribed.class),
                    entry(68, SessionMessage.Conditions.class));

    private static final Map<Class<?>, Byte> NUMBERS = numbers();

    private MessageCodec() {}

    private static Map.Entry<Integer, Class<? extends Record>> entry(
            int number, Class<? extends Record> type) {
        return Map.entry(number, type);
    }

    /// The message types by kind.
    public static SortedMap<Integer, Class<? extends Record>> kinds() {
        return new TreeMap<>(KINDS);
    }

    private static Map<Class<?>, Byte> numbers() {
        var numbers = new HashMap<Class<?>, Byte>();
        KINDS.forEach((number, type) -> numbers.put(type, number.byteValue()));
        return Map.copyOf(numbers);
    }

    /// The frame's kind byte.
    public static byte kind(Message message) {
        Byte number = NUMBERS.get(message.getClass());
        if (number == null) {
            throw new IllegalArgumentException(
                    message.getClass() + " has no number in MessageCodec");
        }
        return number;
    }

    /// The frame's payload.
    public static byte[] payload(Message message) {
        var out = new belt.core.codec.WireWriter();
        RecordCodec.of(((Record) message).getClass()).write(out, message);
        return out.toArray();
    }

    /// The message of a frame; empty if the kind is newer than this build.
    ///
    /// @throws MalformedException if the payload is none of its kind
    public static Optional<Message> decode(byte kind, byte[] payload) {
        Class<? extends Record> type = KINDS.get(kind & 0xFF);
        if (type == null) {
            return Optional.empty();
        }
        Object message = RecordCodec.of(type).read(new WireReader(payload));
        return Optional.of((Message) message);
    }
}
