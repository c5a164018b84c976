package belt.agent.session;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.testing.FakeManagers;
import belt.agent.testing.FakeTimer;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StandbyLinksTest {
    private static final ManagerAddress FOLLOWER = FakeManagers.manager(2);
    private static final Duration WITHIN = Duration.ofSeconds(40);

    private final FakeManagers managers = new FakeManagers();
    private final FakeTimer timer = new FakeTimer();
    private final List<Message> reports = new ArrayList<>();
    private final StandbyLinks standby =
            new StandbyLinks(managers, timer, new Random(31), reports::add);
    private final List<String> events = new ArrayList<>();
    private final LinkListener session =
            new LinkListener() {
                @Override
                public void opened(Link link) {
                    events.add("opened");
                }

                @Override
                public void received(Message message) {
                    events.add("received");
                }

                @Override
                public void closed(String why) {
                    events.add("closed");
                }
            };

    @BeforeEach
    void oneIdleStream() {
        standby.keep(new SessionMessage.Standby(List.of(FOLLOWER), WITHIN));
        assertThat(managers.streams).isEmpty();
        later();
        assertThat(managers.streams).hasSize(1);
    }

    private void later() {
        timer.pass(WITHIN.plus(StandbyLinks.MIN_PAUSE));
    }

    @Test
    void anOrderIsConfirmedOnceAllItsStreamsAreOpen() {
        reports.clear();
        var order = new SessionMessage.Standby(List.of(FOLLOWER, FakeManagers.manager(3)), WITHIN);
        standby.keep(order);
        assertThat(reports).isEmpty();
        later();
        assertThat(reports).containsExactly(order);
    }

    @Test
    void aStreamOfAFormerCertificateIsNotTakenBack() {
        standby.connect(FOLLOWER, WITHIN, session);
        standby.clear();
        assertThat(standby.takeBack(session)).isFalse();
    }

    @Test
    void aSessionBeginsOnItAndEndsWithIt() {
        standby.connect(FOLLOWER, WITHIN, session);
        managers.streams.getFirst().say(new SessionMessage.Heartbeat());
        managers.streams.getFirst().breakOff();
        later();

        assertThat(events).containsExactly("opened", "received", "closed");
        assertThat(managers.streams).hasSize(1);
    }

    @Test
    void oneThatBreaksIsOpenedAgain() {
        managers.streams.getFirst().breakOff();
        later();

        assertThat(managers.streams)
                .extracting(stream -> stream.closed)
                .containsExactly(true, false);
    }

    @Test
    void noneOutlastsItsCertificate() {
        standby.clear();
        later();
        standby.connect(FOLLOWER, WITHIN, session);

        assertThat(managers.streams)
                .extracting(stream -> stream.closed)
                .containsExactly(true, false);
        assertThat(events).containsExactly("opened");
    }
}
