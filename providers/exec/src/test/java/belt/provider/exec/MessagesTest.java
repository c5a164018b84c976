package belt.provider.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.json.JsonObject;
import belt.provider.MachineNetwork;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessagesTest {
    private static JsonObject parse(String line) {
        return Messages.parse("line", line.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void aPriceKeepsItsDigits() {
        assertThat(parse("{\"perHour\": 0.0100}\r").decimalIfAny("perHour"))
                .isEqualTo(new BigDecimal("0.0100"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Listing machines... | printed a line that is not JSON: Listing machines...",
                "{\"id\":1,\"id\":2} | printed a line that is not JSON: {\"id\":1,\"id\":2}",
                "{\"name\":\"caf\u00e9\"} | printed a line that is not JSON: {\"name\":\"caf\ufffd\"}",
                "[1] | printed a line that is not a JSON object: [1]",
                "{}{} | printed more than one document in a line: {}{}",
            })
    void refusesAnythingButOneObject(String line, String message) {
        assertThatThrownBy(() -> parse(line))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(message);
    }

    private static MachineNetwork network(String more) {
        String machine =
                "{\"id\":\"1\",\"name\":\"a\",\"cluster\":\"c\",\"state\":\"active\",\"createdAt\":\"2026-05-04T10:00:00Z\"";
        return Results.machine("mine", parse(machine + more + "}")).network();
    }

    @Test
    void aMachineMayTellItsSiteAndAddresses() {
        assertThat(network("")).isEqualTo(MachineNetwork.UNKNOWN);
        assertThat(
                        network(
                                ",\"site\":\"mine/east\",\"clusterAddress\":\"10.0.0.9\",\"publicAddress\":\"203.0.113.9\""))
                .isEqualTo(new MachineNetwork("mine/east", "10.0.0.9", "203.0.113.9"));
        assertThatThrownBy(() -> network(",\"site\":\"far east\""))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("far east");
    }
}
