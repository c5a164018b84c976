package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.PublishedPort;
import belt.model.PortConfig;
import belt.model.PrivatePort;
import belt.model.ServiceSpec;
import belt.model.exposure.Entrances;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntrancesTest {
    /// Parses routes, followed by ports such as `; 81:80; 127.0.0.1@82:80`.
    private static ServiceSpec service(String text) {
        String[] parts = text.split(";", -1);
        var open = new ArrayList<PortConfig>();
        var restricted = new ArrayList<PrivatePort>();
        for (int i = 1; i < parts.length; i++) {
            String[] words = parts[i].strip().split("@", -1);
            PortConfig port = PublishedPort.parse(words[words.length - 1]).config();
            if (words.length == 1) {
                open.add(port);
            } else {
                restricted.add(PrivatePort.of(words[0], port));
            }
        }
        return ServiceSpec.ofImage("web", "web")
                .withLabels(RouteExposureTest.labels(parts[0]))
                .withPorts(open)
                .withPrivatePorts(restricted);
    }

    private static Entrances change(String before, String after) {
        return Entrances.of(
                before.isEmpty() ? List.of() : List.of(service(before)),
                List.of(service(after)),
                List.of());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''                        | a.test/x allow=::1 + b.test/             | a.test/x through the route b.test/
                    ''                        | a.test/ allow=::1 + b.test/x             | a.test/ through the route b.test/x
                    ''                        | a.a.test/ allow=::1 + *.a.test/          | through the route *.a.test/
                    ''                        | *.a.test/ allow=::1 + a.a.test/          | through the route a.a.test/
                    ''                        | a.test/x basic_auth=s + b.test/ basic_auth=t | a.test/x through the route b.test/
                    ''                        | a.test/ allow=::1; 81:80                 | through the port 81:80/tcp
                    ''                        | a.test/ allow=::1; 192.0.2.9@81:80       | through the port 192.0.2.9:81:80/tcp
                    a.test/; 81:80            | a.test/ allow=::1; 81:80                 | through the port 81:80/tcp
                    a.test/ allow=::1         | ; 81:80                                  | through the port 81:80/tcp
                    a.test/ allow=::1; 81:80  | a.test/ allow=::1; 81:80; 82:80          | through the port 82:80/tcp
                    a.test/ basic_auth=s      | a.test/                                  | a.test/
                    a.test/ basic_auth=s      | b.test/ port=81                          | b.test/
                    a.test/ allow=10.0.0.1    | a.test/ allow=10.0.0.0/8                 | a.test/
                    a.test/ basic_auth=s.v3   | a.test/ basic_auth=s.v2                  | passwords of an earlier file
                    ; 127.0.0.1@81:80         | ; 82:80                                  | the private port 127.0.0.1:81:80/tcp
                    ; 127.0.0.1@81:80         | ; 192.0.2.9@81:80                        | the private port 127.0.0.1:81:80/tcp
                    ; 127.0.0.1@81:80         | a.test/                                  | 127.0.0.1:81:80/tcp of web through the route a.test/
                    """)
    void namesWhatAChangeOpensOnlyOnce(String before, String after, String opened) {
        assertThat(change(before, after).opened()).anyMatch(each -> each.contains(opened));
        assertThat(change(after, after + "; 9:9").opened()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''                           | a.test/ + a.test/x allow=::1
                    ''                           | a.test/ allow=::1 + a.test/health
                    ''                           | a.test/ allow=::1 + b.test/ redirect=a.test
                    ''                           | a.test/ allow=::1; 81:81; 82:80/udp; 127.0.0.1@83:80
                    a.test/ allow=::1            | a.test/ allow=::1 + b.test/ port=81
                    a.test/x allow=::1           | a.test/x allow=::1 + b.test/y
                    a.test/ + a.test/x allow=::1 | a.test/ + a.test/x allow=::1 + b.test/ + b.test/x allow=::1
                    a.test/ basic_auth=s         | a.test/ basic_auth=s.v2
                    a.test/ allow=::1; 81:80     | a.test/ allow=::1
                    ; 127.0.0.1@81:80            | ; ::1@82:80; 83:83
                    ; 127.0.0.1@81:80            | a.test/ allow=::1 + b.test/ port=81
                    a.test/; 127.0.0.1@81:80     | a.test/ + b.test/; 127.0.0.1@81:80
                    ; 82:80; 127.0.0.1@81:80     | a.test/; 127.0.0.1@81:80
                    """)
    void needsNoConsentForOtherChanges(String before, String after) {
        assertThat(change(before, after).opened()).isEmpty();
    }

    @Test
    void aRollbackAsksForAnyOtherPasswordFile() {
        assertThat(change("a.test/ basic_auth=new", "a.test/ basic_auth=old").reopened())
                .containsExactly("a.test/ with the passwords of an earlier file");
        assertThat(change("a.test/ basic_auth=s", "a.test/ basic_auth=s; 9:9").reopened())
                .isEmpty();
    }
}
