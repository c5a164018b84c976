package belt.provider.digitalocean;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.provider.FirewallRule.Members;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FirewallRulesTest {
    @Test
    void whatWasSetInTheControlPanelSurvivesAChange() throws IOException {
        JsonObject old =
                JsonObject.parse(
                        """
                        {"droplet_ids": [17],
                         "outbound_rules": [{"protocol": "tcp", "ports": "443", "destinations": {}}],
                         "inbound_rules": [
                          {"protocol": "tcp", "ports": "80", "sources": {"load_balancer_uids": ["4de7"]}},
                          {"protocol": "tcp", "ports": "22", "sources": {"addresses": ["192.0.2.7/32"],
                           "droplet_ids": [23], "tags": ["belt:cluster:demo", "bastion"]}}]}
                        """);
        var rules = new FirewallRules("demo");
        var next = JsonObject.empty();
        next.put(rules.inbound(rules.read(old, Members.ALL)), "inbound_rules");
        next.put(FirewallRules.outbound(), "outbound_rules");
        FirewallRules.keepForeign(old, next);
        assertThat(next).isEqualTo(old);
    }
}
