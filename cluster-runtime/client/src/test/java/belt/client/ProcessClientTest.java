package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ScriptedNode.Answer;
import belt.core.BeltException;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The output of a process counts only if its end is certain. In every test, the process itself succeeds.
class ProcessClientTest {
    private static final String UPGRADE = "HTTP/1.1 101 UPGRADED\r\n";
    private static final String ROW = "\1\0\0\0\0\0\0\4row\n";
    private static final String CUT = UPGRADE + "X-Belt-Confirm-End: 1\r\n\r\n" + ROW;
    private static final String COMPLETE = CUT + "\177\0\0\0\0\0\0\0";

    private static final String EXITED = CUT + "\177\0\0\0\0\0\0\4\0\0\0\0";

    @TempDir private Path folder;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private Answer exit = Answer.of(200, "{\"StatusCode\": 0}");

    @ParameterizedTest
    @ValueSource(strings = {"exec", "run"})
    void onlyTheNodesConfirmationEndsTheOutput(String command) throws Exception {
        assertThat(run(command, command.equals("exec") ? EXITED : COMPLETE)).isZero();
        assertThat(out).hasToString("row\n");
        assertLost(command, CUT);
    }

    @Test
    void anEndWithoutAnExitCodeIsNoSuccess() {
        assertLost("exec", COMPLETE);
    }

    @Test
    void aRestartOfTheEngineIsNoEnd() {
        exit = Answer.last("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
        assertLost("run", COMPLETE);
    }

    private void assertLost(String command, String stream) {
        assertThatThrownBy(() -> run(command, stream))
                .isInstanceOf(BeltException.Unreachable.class)
                .hasMessageContaining("before the end of the command");
    }

    private int run(String command, String stream) throws Exception {
        var printer = new PrintStream(out, true, StandardCharsets.UTF_8);
        var streams = new ProcessStreams(InputStream.nullInputStream(), printer, printer);
        try (ScriptedNode node = ScriptedNode.start(folder, request -> answer(request, stream));
                ClusterClient client = node.client()) {
            return command.equals("run")
                    ? client.processes().start("c", false, streams)
                    : client.processes()
                            .exec(
                                    "c",
                                    new ProcessClient.ExecRequest(
                                            List.of("dump"), List.of(), "", "", false, false),
                                    streams);
        }
    }

    private Answer answer(String request, String stream) {
        String state = "{\"Running\": false,  \"ExitCode\": 0}";
        return switch (request.replaceFirst("\\?.*", "")) {
            case "POST /belt/v1/containers/c/exec", "POST /containers/c/attach" ->
                    new Answer(stream, ScriptedNode.Then.NEXT);
            case "POST /containers/c/start" -> Answer.of(204, "");
            case "POST /containers/c/wait" -> exit;

            case "GET /containers/c/json" -> Answer.of(200, "{\"State\": " + state + "}");
            default -> Answer.of(404, request);
        };
    }
}
