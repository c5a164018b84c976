package belt.daemon.membership;

import belt.agent.Agent;
import belt.agent.timer.SharedTimer;
import belt.api.CertificateMessage;
import belt.api.Message;
import belt.core.Deadline;
import belt.core.Loop;
import belt.daemon.config.DaemonConfig;
import belt.daemon.trust.AccessFollower;
import belt.daemon.trust.SshAccess;
import belt.pki.Pem;
import belt.transport.StreamClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.SplittableRandom;

/// Keeps the node's certificates, trusted keys and revocations current through the agent's session. Thread-safe.
public final class WorkerTrust {
    private final ClusterNode owner;
    private final Agent agent;
    private final AccessFollower access;
    private final CertificateRenewal renewal;
    private final CertificateMonitor certificates;
    private final Deadline catchUp = Deadline.in(Duration.ofSeconds(10));
    private volatile boolean hasRevocations;

    WorkerTrust(
            DaemonConfig config,
            ClusterNode owner,
            Agent agent,
            SshAccess ssh,
            StreamClient client,
            SharedTimer timer,
            InstantSource clock) {
        this.owner = owner;
        this.agent = agent;
        this.access = new AccessFollower(owner.apiTls(), ssh, agent::send, clock);
        this.renewal =
                new CertificateRenewal(
                        owner.identity(),
                        agent::send,
                        owner.changes()::renewed,
                        timer,
                        clock,
                        new SplittableRandom());
        this.certificates = new CertificateMonitor(owner, agent, renewal, client, config, clock);
    }

    void start() {
        renewal.start();
        certificates.start();
    }

    AccessFollower access() {
        return access;
    }

    String problem() {
        return certificates.problem();
    }

    /// Whether the node has received the keys and revocations since it started. Only waits during the first seconds.
    public boolean awaitCaughtUp() throws InterruptedException {
        return catchUp.await(Duration.ofMillis(20), () -> hasRevocations && !access.isBusy())
                || hasRevocations;
    }

    /// Requests a certificate for a new key, with the desired role.
    public void renew() {
        renewal.renewNow();
    }

    /// Tells the leader which certificate is stored, so that it refuses to recover earlier ones.
    void reportCertificate() {
        owner.identity()
                .find()
                .ifPresent(own ->
                        agent.send(
                                new CertificateMessage.CertificateReport(
                                        own.notBefore(),
                                        Pem.digest(own.credentials().certificate()))));
    }

    void connected() {
        reportCertificate();
        renewal.connected();
        certificates.sessionChanged();
    }

    void disconnected() {
        certificates.sessionChanged();
    }

    /// @return false if the message is about something else
    boolean handle(Message message) {
        if (access.handle(message)) {
            return true;
        }
        switch (message) {
            case CertificateMessage.RenewReply reply -> {
                owner.keyring().learnLogKey(reply.logKey());
                renewal.received(reply);
            }
            case CertificateMessage.RenewCertificate _ -> renewal.renewNow();
            case CertificateMessage.TrustRoot(var rootCertificate) ->
                    owner.changes().trust(rootCertificate);
            case CertificateMessage.RevokedOperators(var serials) -> {
                owner.revoked(serials);
                hasRevocations = true;
            }
            case CertificateMessage.EnrollReply reply -> certificates.enrollment().received(reply);
            case CertificateMessage.ApiCertificate reply -> certificates.received(reply);
            default -> {
                return false;
            }
        }
        return true;
    }

    /// @return whether the refusal answers a renewal
    boolean refused(String text) {
        return renewal.refused(text);
    }

    void close() {
        certificates.close();
    }

    Loop loop() {
        return certificates.loop();
    }
}
