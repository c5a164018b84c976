package belt.control.secret;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.ServiceSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DB_PASSWORD=x",
                "PGPASSWORD=x",
                "SECRET_KEY_BASE=x",
                "apiKey=x",
                "REDISCLI_AUTH=x",
                "SMTP_PASS=123456",
                "SLACK_WEBHOOK_URL=https://h/x",
                "DATABASE_URL=postgres://app:x@db",
                "CACHE=redis://:x@cache",
                "STRIPE=live_4eC39HqLyjWDarjtT1zdp7dc",
                "ANY=${belt-secret:A}"
            })
    void credentials(String entry) {
        assertThat(isCredential(entry)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "VERSION=2",
                "LOG_LEVEL=debug",
                "GIT_SHA=3b0dc1c92e77aa606ed919a8768b578f3c780b41",
                "BUILD_ID=4eC39HqLyjWDarjtT1zdp7dc",
                "DB_PASSWORD_FILE=/run/secrets/db",
                "MAX_TOKENS=4096",
                "TOKEN_TTL=one hour",
                "CACHE_KEY_PREFIX=v2",
                "KEYCLOAK_URL=https://id.test",
                "AUTH_MODE=ldap",
                "ALLOW_EMPTY_PASSWORD=yes",
                "PROXY_BYPASS=localhost",
                "STRIPE_PUBLIC_KEY=x",
                "URL=https://h:8080/@me",
                "DATABASE_URL=postgres://app:@db",
                "TOKEN="
            })
    void settings(String entry) {
        assertThat(isCredential(entry)).isFalse();
    }

    private static boolean isCredential(String entry) {
        String[] pair = entry.split("=", 2);
        return Credentials.isCredential(pair[0], pair[1]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--token=",
                "--token= x",
                "--token",
                "--token --debug",
                "--token '' x",
                "--token=\"\""
            })
    void anOptionCanBeEmpty(String command) {
        ServiceSpec spec =
                ServiceSpec.ofImage("web", "hello")
                        .changeContainer(
                                container -> container.args(List.of("-c", "run " + command)));

        assertThat(Credentials.of(spec, _ -> Optional.empty()).all())
                .containsEntry("option --token", "");
    }

    @Test
    void onlyThePasswordOfAUrlOrCommandCounts() {
        ServiceSpec spec =
                ServiceSpec.ofImage("web", "hello")
                        .changeContainer(container ->
                                container
                                        .env(List.of("URL=postgres://app:p@ss@db/shop"))
                                        .args(List.of("--workers", "2", "--token=t0")));

        Credentials.Values values = Credentials.of(spec, _ -> Optional.empty());

        assertThat(values.credentials()).containsExactly("option --token", "variable URL");
        assertThat(values.all())
                .containsEntry("variable URL", "p@ss")
                .containsEntry("option --token", "t0");
    }
}
