package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceValuesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PGPASSWORD=apple",
                "DB_PASS=apple",
                "MYSQL_PWD=apple",
                "SECRET_KEY_BASE=apple",
                "APP_KEY=apple",
                "URL=redis://:apple@redis",
                "ANY=x7Kq9fT2",
                "ANY=Server=db;Password=apple",
                "ANY=48211907"
            })
    void hidesPossibleCredentials(String variable) {
        assertThat(ServiceValues.assignment(variable))
                .isEqualTo(variable.substring(0, variable.indexOf('=')) + "=[REDACTED]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LOG_LEVEL=debug",
                "PORT=8080",
                "TZ=Europe/Berlin",
                "API=http://api:80/v2",
                "MEMORY=512m",
                "DB_PASS="
            })
    void showsOrdinarySettings(String variable) {
        assertThat(ServiceValues.assignment(variable)).isEqualTo(variable);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-server --requirepass apple --port 1",
                "redis-cli -a apple --port 1",
                "mysql --port 1 -papple"
            })
    void hidesPasswordsInCommands(String command) {
        assertThat(String.join(" ", ServiceValues.command(List.of(command.split(" ")))))
                .doesNotContain("apple")
                .contains("1");
    }
}
