package belt.agent.spot;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.Message;
import belt.api.SessionMessage;
import belt.core.spot.MockMetadata;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpotNoticesTest {
    private final List<Message> told = new ArrayList<>();

    @Test
    void aNodeWithoutTheLabelHasNothingToAsk() {
        assertThat(SpotNotices.of(List.of("zone=a", "belt.spot-notices.x=1"), told::add)).isEmpty();
    }

    @Test
    void keepsItsTokenUntilItExpiresAndRepeatsTheNotice() throws IOException {
        try (var metadata = new MockMetadata();
                var notices = new SpotNotices(metadata.address() + "/", told::add)) {
            notices.poll();
            notices.poll();
            assertThat(metadata.tokens()).isEqualTo(1);
            assertThat(told).isEmpty();
            metadata.expireToken();
            metadata.announce("{\"action\": \"stop\", \"time\": \"2026-05-04T10:02:00Z\"}");
            notices.poll();
            notices.poll();
            var notice =
                    new SessionMessage.SpotNotice("stop", Instant.parse("2026-05-04T10:02:00Z"));
            assertThat(told).containsExactly(notice, notice);
        }
    }

    @Test
    void neitherAnotherAnswerNorNoneIsANotice() throws IOException {
        var metadata = new MockMetadata();
        try (var notices = new SpotNotices(metadata.address(), told::add)) {
            try (metadata) {
                for (String text : List.of("<html>", "[]", "{\"time\": 1}", "[".repeat(9000))) {
                    metadata.announce(text);
                    notices.poll();
                }
                assertThat(metadata.questions()).isEqualTo(4);
            }
            notices.poll();
            assertThat(told).isEmpty();
        }
    }
}
