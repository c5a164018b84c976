package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.Message;
import belt.api.VolumeMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VolumeSurveysTest {
    @Test
    void aLateAnswerCountsForItsOwnSurveyOnly() throws InterruptedException {
        var cluster = new SteppedCluster();
        NodeId slow = cluster.join(Specs.node("slow")).id();
        var surveys = new VolumeSurveys();
        var sent = new ArrayList<Message>();
        surveys.connected(new FakeLink(slow, sent::add));
        assertThat(surveys.ask(Set.of(slow), 7, Duration.ZERO)).isEmpty();

        surveys.received(slow, new VolumeMessage.VolumeList(7, NodeVolumes.NONE));

        assertThat(surveys.ask(Set.of(slow), 8, Duration.ZERO)).isEmpty();
        assertThat(surveys.ask(Set.of(slow), 7, Duration.ZERO)).containsOnlyKeys(slow);
        assertThat(sent)
                .containsExactly(
                        new VolumeMessage.ListVolumes(7), new VolumeMessage.ListVolumes(8));
    }
}
