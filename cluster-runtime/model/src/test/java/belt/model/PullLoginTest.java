package belt.model;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullLoginTest {
    @ParameterizedTest
    @CsvSource({
        "a.test, a.test/app:1, true",
        "https://a.test:5000/v2/, a.test:5000/app, true",
        "https://index.docker.io/v1/, team/app, true",
        "docker.io, team/app, true",
        "'', a.test/app, true",
        "a.test, b.test/app, false",
        "a.test, a.test:5000/app, false",
        "a.test, nginx, false",
        "https://index.docker.io/v1/, a.test/app, false"
    })
    void aComposeServiceSendsALoginOnlyToItsRegistry(String registry, String image, boolean sent) {
        byte[] json =
                "{\"password\":\"p\",\"serveraddress\":\"%s\"}"
                        .formatted(registry)
                        .getBytes(StandardCharsets.UTF_8);
        Secret login = Secret.of(Base64.getUrlEncoder().encodeToString(json));
        ServiceSpec spec = ServiceSpec.ofImage("web", image).withRegistryAuth(login);
        assertThat(PullLogin.of(spec.withDialect(Dialect.COMPOSE))).isEqualTo(sent ? login : null);
        assertThat(PullLogin.of(spec)).isEqualTo(login);
    }
}
