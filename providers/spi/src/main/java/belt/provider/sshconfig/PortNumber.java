package belt.provider.sshconfig;

import java.util.Optional;

/// A TCP port as ssh_config writes it. Names of services are not looked up.
final class PortNumber {
    private static final int LAST = 65_535;

    private PortNumber() {}

    /// @return empty if it is no number from 1 to 65535
    static Optional<Integer> parse(String text) {
        return Optional.of(text)
                .filter(number -> number.matches(" *\\+?0*[0-9]{1,5}"))
                .map(number -> Integer.parseInt(number.strip()))
                .filter(port -> port >= 1 && port <= LAST);
    }
}
