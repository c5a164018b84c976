package belt.engine;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.model.GenericResource;
import org.junit.jupiter.api.Test;

class EngineRepliesTest {
    @Test
    void findsCountedAndNamedGenericResources() throws Exception {

        EngineFacts facts =
                EngineReplies.facts(
                        JsonObject.parse(
                                """
                                {"GenericResources": [
                                  {"DiscreteResourceSpec": {"Kind": "SSD", "Value": 3}},
                                  {"NamedResourceSpec": {"Kind": "GPU", "Value": "UUID1"}}]}\
                                """),
                        JsonObject.parse("{}"));
        assertThat(facts.resources().generic())
                .containsExactly(
                        new GenericResource("SSD", "", 3), new GenericResource("GPU", "UUID1", 0));
    }

    @Test
    void aLabelNamedExitCodeDoesNotBreakAnEvent() throws Exception {
        String event =
                """
                {"Action":"die","Actor":{"ID":"c1","Attributes":{"exitCode":"%s"}}}
                """;

        assertThat(EngineReplies.event(JsonObject.parse(event.formatted("137"))))
                .isEqualTo(new EngineEvent("c1", "die", 137));
        assertThat(EngineReplies.event(JsonObject.parse(event.formatted("ignored"))))
                .isEqualTo(new EngineEvent("c1", "die", 0));
    }
}
