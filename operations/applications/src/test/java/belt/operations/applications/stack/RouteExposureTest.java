package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.exposure.RouteComparison;
import belt.model.route.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteExposureTest {
    /// Parses routes such as `a.test/ + a.test/admin basic_auth=staff`.
    private static List<Route> routes(String text) {
        return Route.of(labels(text));
    }

    static Map<String, String> labels(String text) {
        var labels = new HashMap<String, String>();
        String[] routes = text.isEmpty() ? new String[0] : text.split(" \\+ ", -1);
        for (int i = 0; i < routes.length; i++) {
            String prefix = Route.PREFIX + i + ".";
            for (String word : routes[i].split(" ", -1)) {
                String[] setting = word.split("=", 2);
                if (setting.length == 2) {
                    labels.put(prefix + setting[0], setting[1]);
                } else {
                    labels.put(prefix + "host", word.substring(0, word.indexOf('/')));
                    labels.put(prefix + "path", word.substring(word.indexOf('/')));
                }
            }
        }
        return labels;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a.test/ basic_auth=s                | a.test/                              | a.test/
                    a.test/ allow=10.0.0.1              | a.test/                              | a.test/
                    a.test/ allow=10.0.0.1              | a.test/ allow=10.0.0.0/8             | a.test/
                    a.test/ basic_auth=s allow=10.0.0.1 | a.test/ allow=10.0.0.1               | a.test/
                    a.test/ + a.test/x basic_auth=s     | a.test/                              | a.test/x
                    a.test/ basic_auth=s                | a.test/ basic_auth=s + a.test/x      | a.test/x
                    *.a.test/ + b.a.test/ basic_auth=s  | *.a.test/                            | b.a.test/
                    *.a.test/ + *.a.test/x basic_auth=s | b.a.test/                            | b.a.test/x
                    a.test/ + a.test/x basic_auth=s     | a.test/ + a.test/x redirect=b.test   | a.test/x.json
                    a.test/ basic_auth=s                | a.test/ basic_auth=t                 | ''
                    a.test/ allow=10.0.0.1,10.0.0.2     | a.test/ allow=10.0.0.2               | ''
                    a.test/ basic_auth=s                | ''                                   | ''
                    a.test/ basic_auth=s                | a.test/ redirect=b.test              | ''
                    a.test/x + a.test/xy basic_auth=s   | a.test/x                             | ''
                    a.test/ + a.test/x basic_auth=s     | a.test/ + a.test/x basic_auth=s      | ''
                    a.test/                             | a.test/ + b.test/                    | ''
                    """)
    void namesWhatLosesProtection(String current, String restored, String opened) {
        assertThat(
                        String.join(
                                " ",
                                RouteComparison.weakened(
                                        routes(current), routes(restored), List.of())))
                .isEqualTo(opened);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a.test/x basic_auth=s | ''               | a.test/                   | a.test/x
                    b.a.test/ allow=::1   | ''               | *.a.test/                 | b.a.test/
                    b.a.test/ allow=::1   | ''               | *.a.test/x                | b.a.test/x
                    ''                    | a.test/x         | a.test/ basic_auth=s      | a.test/x
                    ''                    | b.a.test/        | *.a.test/x basic_auth=s   | b.a.test/x
                    ''                    | a.test/x.json    | a.test/x basic_auth=s     | a.test/x.json
                    ''                    | a.test/X/y       | a.test/x basic_auth=s     | a.test/X/y
                    ''                    | a.test/index.php | a.test/admin basic_auth=s | a.test/index.php/admin
                    ''                    | a.test/X         | a.test/x basic_auth=s     | ''
                    ''                    | a.test/xy        | a.test/x basic_auth=s     | ''
                    ''                    | a.test/          | a.test/x basic_auth=s     | ''
                    a.test/               | b.test/          | c.test/ basic_auth=s      | ''
                    a.test/x              | a.test/x         | a.test/ basic_auth=s      | ''
                    a.test/x basic_auth=s | ''               | a.test/ basic_auth=t      | ''
                    """)
    void considersTheRoutesOfOtherServices(
            String current, String restored, String others, String opened) {
        List<String> found =
                RouteComparison.weakened(routes(current), routes(restored), routes(others));
        assertThat(String.join(" ", found)).isEqualTo(opened);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a.test/ basic_auth=s                          | b.test/                               | b.test/
                    a.test/ allow=10.0.0.1                        | b.test/ allow=10.0.0.0/8              | b.test/
                    a.test/ port=80 + b.test/ port=90 allow=::1   | a.test/ port=80 + a.test/x port=90    | a.test/x
                    a.test/ port=80 + b.test/ port=90 allow=::1   | a.test/ port=90                       | a.test/
                    a.test/ redirect=b.test + b.test/ allow=::1   | a.test/                               | a.test/
                    a.test/ port=80 allow=::1 + b.test/ port=90 basic_auth=s | c.test/ port=90 allow=::1  | c.test/
                    a.test/ port=80 + b.test/ port=90 allow=::1   | a.test/ port=81                       | ''
                    a.test/ + a.test/x basic_auth=s               | a.test/ + a.test/y basic_auth=s       | ''
                    a.test/ + a.test/x basic_auth=s               | a.test/ + a.test/y                    | ''
                    a.test/ basic_auth=s                          | b.test/ redirect=a.test               | ''
                    a.test/                                       | b.test/                               | ''
                    """)
    void namesNewWaysToAProtectedService(String current, String restored, String opened) {
        assertThat(String.join(" ", RouteComparison.bypasses(routes(current), routes(restored))))
                .isEqualTo(opened);
    }
}
