package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.probe.Header;
import belt.core.probe.Sighting;
import belt.core.probe.Sighting.Layer;
import belt.core.probe.TestRequest;
import belt.core.probe.TestRequest.Kind;
import belt.core.probe.TestRequest.Result;
import belt.operations.diagnosis.doctor.CapturedRequest.Point;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapturedRequestTest {
    private static final int ID = TestRequest.FIRST_ID;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the task has not sent its payload, 2, 1, 0, true, true",
        "the task has not confirmed the payload, 65538, 65538, 0, true, true",
        "the reply does not leave the node, 2, 1, 0, false, false",
        "the reply is lost outside the cluster, 2, 14002, 3, true, false",
        "the request is lost outside the cluster, 32770, 32770, 0, true, false"
    })
    void tellsASlowTaskFromPacketLossForARequestOfTheOperator(
            String situation, int sent, int replied, int repeats, boolean leaves, boolean slow) {
        var path =
                new RequestPath(
                        Kind.PUBLISHED, RequestPath.OPERATOR, "", "node1", "10.77.1.4", 8080, "");
        List<Point> points =
                List.of(
                        point(false, Layer.NODE, false, sent, 0),
                        point(false, Layer.NETWORK, true, sent, 0),
                        point(false, Layer.TASK, false, sent, 0),
                        point(true, Layer.TASK, true, replied, repeats),
                        point(true, Layer.NODE, leaves, replied, repeats));

        assertThat(new CapturedRequest(path, ID, Result.STALLED, points).isMerelySlow())
                .as(situation)
                .isEqualTo(slow);
    }

    private static Point point(
            boolean reply, Layer layer, boolean outgoing, int progress, int repeats) {
        var header = new Header(false, "10.77.0.1", ID, "10.0.0.5", 8080);
        return new Point(
                "node1",
                new Sighting(
                        ID, reply, layer, "", "eth0", outgoing, header, true, progress, repeats,
                        false));
    }
}
