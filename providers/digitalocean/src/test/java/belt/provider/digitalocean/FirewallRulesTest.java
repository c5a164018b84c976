package belt.provider.digitalocean;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provider.FirewallRule.Members;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import org.junit.jupiter.api.Test;

class FirewallRulesTest {
    @Test
    void whatWasSetInTheControlPanelSurvivesAChange() {
        JsonObject old =
                JsonParser.parseString(
                                """
                                {"droplet_ids": [17],
                                 "outbound_rules": [{"protocol": "tcp", "ports": "443", "destinations": {}}],
                                 "inbound_rules": [
                                  {"protocol": "tcp", "ports": "80", "sources": {"load_balancer_uids": ["4de7"]}},
                                  {"protocol": "tcp", "ports": "22", "sources": {"addresses": ["192.0.2.7/32"],
                                   "droplet_ids": [23], "tags": ["belt:cluster:demo", "bastion"]}}]}
                                """)
                        .getAsJsonObject();
        var rules = new FirewallRules("demo");
        var next = new JsonObject();
        next.add("inbound_rules", rules.inbound(rules.read(old, Members.ALL)));
        next.add("outbound_rules", FirewallRules.outbound());
        FirewallRules.keepForeign(old, next);
        assertThat(next).isEqualTo(old);
    }
}
