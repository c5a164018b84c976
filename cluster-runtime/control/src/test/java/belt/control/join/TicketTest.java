package belt.control.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.JoinMessage;
import belt.api.Message;
import belt.api.Protocol;
import belt.control.FakeClock;
import belt.control.FakeLog;
import belt.control.Specs;
import belt.control.ca.CaLoader;
import belt.control.dispatcher.ManagerDirectory;
import belt.control.ops.NodeOps;
import belt.control.ops.TicketOps;
import belt.control.problem.ControlProblem;
import belt.control.roles.RaftMembership;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.Availability;
import belt.model.EngineDescription;
import belt.model.JoinTicket;
import belt.model.Membership;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.Role;
import belt.pki.CertificateRequest;
import belt.pki.CertificateRole;
import belt.pki.ClusterCa;
import belt.pki.JoinToken;
import belt.pki.tls.CurrentIdentity;
import belt.store.Action;
import belt.store.Store;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TicketTest {
    private static final String FROM = "10.0.0.7";
    private static final Duration VALID = Duration.ofMinutes(30);

    private final FakeClock clock = new FakeClock();
    private final Store store = new Store();
    private final FakeLog log = new FakeLog(store, clock);
    private final ClusterCa ca = ClusterCa.create(clock);
    private final JoinToken ticket = JoinToken.create(ca.rootPem(), new SecureRandom());
    private final CaServer caServer =
            new CaServer(
                    store,
                    log,
                    new ManagerDirectory(store, Optional::empty),
                    _ -> false,
                    () -> Secret.of("log key"),
                    new CaLoader(new CurrentIdentity(), clock));
    private final TicketOps tickets = new TicketOps(log);
    private final NodeOps nodes = new NodeOps(store, log, new NoManagers());

    /// A Raft group without members.
    private static final class NoManagers implements RaftMembership {
        @Override
        public Map<NodeId, Boolean> members() {
            return Map.of();
        }

        @Override
        public void add(NodeId id, String address) {}

        @Override
        public void transferLeadership(NodeId target) {}

        @Override
        public void remove(NodeId id) {}
    }

    @BeforeEach
    void makeTheCluster() {
        log.propose(List.of(new Action.PutCluster(Specs.cluster(ca), 0)));
    }

    private void give(Role role, String... names) {
        tickets.put(
                new JoinTicket(
                        ticket.id(),
                        role,
                        "batch",
                        List.of(names),
                        clock.instant().plus(VALID),
                        List.of()));
    }

    private Message ask(String name, CertificateRequest request) {
        return caServer.join(
                        new JoinMessage.JoinRequest(
                                Protocol.OLDEST,
                                Protocol.VERSION,
                                ticket.text(),
                                request.pem(),
                                name,
                                FROM,
                                Availability.ACTIVE,
                                "",
                                null),
                        FROM)
                .join()
                .message();
    }

    private Message ask(String name) {
        return ask(name, CertificateRequest.create());
    }

    private static String refusal(Message answer) {
        return answer instanceof Message.Refusal(_, var text) ? text : answer.toString();
    }

    @Test
    void letsEachNamedMachineInOnceAsAWorker() {
        give(Role.WORKER, "w1", "w2");
        var request = CertificateRequest.create();
        var reply = (JoinMessage.JoinReply) ask("w1", request);
        var identity = request.identity(reply.certificate(), reply.rootCertificate());
        assertThat(identity.role()).isEqualTo(CertificateRole.WORKER);
        assertThat(identity.nodeId()).isEqualTo(reply.nodeId().value());
        assertThat(refusal(ask("w1")))
                .isEqualTo("the join ticket was already used for w1, from 10.0.0.7");
        assertThat(refusal(ask("w3"))).isEqualTo("the join ticket is not valid for w3");
        assertThat(ask("w2")).isInstanceOf(JoinMessage.JoinReply.class);
        assertThat(store.<Integer>read(view -> view.nodes().size())).isEqualTo(2);
    }

    /// The node's first session relies on these instead of the certificate.
    @Test
    void tellsWhomAndWhichKeyItHasCertified() {
        give(Role.WORKER, "w1");
        var request = CertificateRequest.create();
        var admitted =
                (JoinAnswer.Admitted) caServer.join(message("w1", request, "w1"), FROM).join();
        var reply = admitted.message();
        assertThat(admitted.member())
                .isEqualTo(request.identity(reply.certificate(), reply.rootCertificate()).member());
        assertThat(admitted.key().getEncoded()).isEqualTo(request.publicKey().getEncoded());
    }

    @Test
    void storesANodeAsItIsGoingToReportItself() {
        give(Role.WORKER, "w1", "w2");
        var request = CertificateRequest.create();
        var reply =
                (JoinMessage.JoinReply)
                        caServer.join(message("w1", request, "w1"), FROM).join().message();
        var identity = request.identity(reply.certificate(), reply.rootCertificate());
        var tls = NodeDescription.TlsInfo.of(identity.rootPem(), identity.issuer());
        assertThat(described(reply)).isEqualTo(description("w1").withTls(tls));
        var other =
                (JoinMessage.JoinReply)
                        caServer.join(message("w2", CertificateRequest.create(), "w3"), FROM)
                                .join()
                                .message();
        assertThat(described(other).hostname()).as("the ticket's name").isEqualTo("w2");
    }

    private NodeDescription described(JoinMessage.JoinReply reply) {
        return store.read(view -> view.node(reply.nodeId())).orElseThrow().description();
    }

    private static NodeDescription description(String hostname) {
        return new NodeDescription(
                hostname,
                new Platform("x86_64", "linux"),
                new Resources(2_000_000_000L, 1L << 30, 0, List.of()),
                new EngineDescription("28.5.2", Map.of(), List.of()),
                new NodeDescription.TlsInfo("", "", ""),
                "test");
    }

    private JoinMessage.JoinRequest message(
            String name, CertificateRequest request, String reported) {
        return new JoinMessage.JoinRequest(
                Protocol.OLDEST,
                Protocol.VERSION,
                ticket.text(),
                request.pem(),
                name,
                FROM,
                Availability.ACTIVE,
                "",
                description(reported));
    }

    @Test
    void aRepeatedRequestIsTheSameNodeAlsoAfterTheTicketExpired() {
        give(Role.WORKER, "w1");
        var request = CertificateRequest.create();
        var first = (JoinMessage.JoinReply) ask("w1", request);
        clock.advance(VALID.plusMinutes(1));
        var second = (JoinMessage.JoinReply) ask("w1", request);
        assertThat(second.nodeId()).isEqualTo(first.nodeId());
        assertThat(store.<Integer>read(view -> view.nodes().size())).isEqualTo(1);
    }

    @Test
    void refusesAfterItsTimeAndAfterItWasTakenBack() {
        give(Role.WORKER, "w1", "w2");
        clock.advance(VALID.plusSeconds(1));
        assertThat(refusal(ask("w1"))).isEqualTo("the join ticket has expired");
        give(Role.WORKER, "w1", "w2");
        assertThat(ask("w1")).isInstanceOf(JoinMessage.JoinReply.class);
        tickets.remove(ticket.id());
        assertThat(refusal(ask("w2"))).contains("valid join token is necessary");
    }

    @Test
    void twoWhoComeTogetherUnderOneNameAreNotBothLetIn() {
        give(Role.WORKER, "w1");
        log.atOnce(false);
        var one = send("w1");
        var other = send("w1");
        log.commitAll();
        assertThat(one.join()).isInstanceOf(JoinMessage.JoinReply.class);
        assertThat(refusal(other.join())).isEqualTo("the join ticket was already used for w1");
        assertThat(store.<Integer>read(view -> view.nodes().size())).isEqualTo(1);
    }

    private java.util.concurrent.CompletableFuture<Message> send(String name) {
        return caServer.join(
                        new JoinMessage.JoinRequest(
                                Protocol.OLDEST,
                                Protocol.VERSION,
                                ticket.text(),
                                CertificateRequest.create().pem(),
                                name,
                                FROM,
                                Availability.ACTIVE,
                                "",
                                null),
                        FROM)
                .thenApply(JoinAnswer::message);
    }

    @Test
    void aManagerWaitsForApprovalAndWeighsNothingUntilThen() {
        give(Role.MANAGER, "m1");
        var request = CertificateRequest.create();
        var waiting = (JoinMessage.JoinWaiting) ask("m1", request);
        Node node = store.read(view -> view.node(waiting.nodeId())).orElseThrow();
        assertThat(node.membership()).isEqualTo(Membership.PENDING);
        assertThat(node.spec().role()).isEqualTo(Role.WORKER);
        assertThatThrownBy(() ->
                        nodes.update(
                                node.id(),
                                node.meta().version(),
                                node.spec().withRole(Role.MANAGER)))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageContaining("is waiting for approval")
                .hasFieldOrPropertyWithValue("code", ControlProblem.NODE_PENDING);
        clock.advance(Duration.ofDays(2)); // an operator may take days to respond
        forgetOldTickets();
        assertThat(ask("m1", request)).isInstanceOf(JoinMessage.JoinWaiting.class);
        nodes.accept(node.id());
        var reply = (JoinMessage.JoinReply) ask("m1", request);
        assertThat(reply.role()).isEqualTo(Role.MANAGER);
        assertThat(reply.nodeId()).isEqualTo(node.id());
        var identity = request.identity(reply.certificate(), reply.rootCertificate());
        assertThat(identity.role()).isEqualTo(CertificateRole.MANAGER);
    }

    /// Stores another ticket, which removes those that expired long ago, but not the one with which a machine waits.
    private void forgetOldTickets() {
        tickets.put(
                new JoinTicket(
                        "0".repeat(64),
                        Role.WORKER,
                        "other",
                        List.of("w1"),
                        clock.instant().plus(VALID),
                        List.of()));
    }

    @Test
    void whoWaitsIsRefusedOnceItWasRemoved() {
        give(Role.MANAGER, "m1");
        var request = CertificateRequest.create();
        var waiting = (JoinMessage.JoinWaiting) ask("m1", request);
        nodes.remove(waiting.nodeId(), false);
        assertThat(refusal(ask("m1", request))).contains("was removed from the cluster");
    }

    private NodeId joinWithToken(CertificateRequest request) {
        Secret token = store.read(view -> Objects.requireNonNull(view.cluster()).workerToken());
        var message =
                new JoinMessage.JoinRequest(
                        Protocol.OLDEST,
                        Protocol.VERSION,
                        token,
                        request.pem(),
                        "w1",
                        FROM,
                        Availability.ACTIVE,
                        "",
                        null);
        return ((JoinMessage.JoinReply) caServer.join(message, FROM).join().message()).nodeId();
    }

    @Test
    void aRepeatedRequestWithAJoinTokenIsAlsoTheSameNode() {
        var request = CertificateRequest.create();
        NodeId first = joinWithToken(request);
        clock.advance(AdmissionIds.PERIOD);

        assertThat(joinWithToken(request)).isEqualTo(first);
        assertThat(store.<Integer>read(view -> view.nodes().size())).isEqualTo(1);
        assertThat(joinWithToken(CertificateRequest.create())).isNotEqualTo(first);
    }

    @Test
    void anOldRequestDoesNotGetItsNodeIdBack() {
        var request = CertificateRequest.create();
        NodeId first = joinWithToken(request);
        clock.advance(AdmissionIds.PERIOD.multipliedBy(2));

        assertThat(joinWithToken(request)).isNotEqualTo(first);
    }

    @Test
    void aRemovedNodeDoesNotGetItsIdBack() {
        var request = CertificateRequest.create();
        NodeId first = joinWithToken(request);
        nodes.remove(first, true);

        assertThat(joinWithToken(request)).isNotEqualTo(first);
    }
}
