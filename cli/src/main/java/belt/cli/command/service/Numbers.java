package belt.cli.command.service;

import belt.core.BeltException;
import belt.core.ByteSize;
import belt.operations.workspace.invocation.RequestProblem;
import java.math.BigDecimal;

/// Numbers as service options have them.
public final class Numbers {
    private Numbers() {}

    /// A whole number from 0.
    public static Long count(String text) {
        try {
            long number = Long.parseLong(text);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException _) {
            // reported below
        }
        throw new BeltException.InvalidInput(
                RequestProblem.BAD_VALUE, "'" + text + "' is not a non-negative integer");
    }

    static Long bytes(String text) {
        return ByteSize.parse(text).bytes();
    }

    /// A number from 0 to 1.
    static Double share(String text) {
        if (!text.matches("0?\\.\\d+|[01]|1\\.0+")) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "'" + text + "' is not a number from 0 to 1");
        }
        return Double.valueOf(text);
    }

    /// Processors, `0.5`, as billionths.
    static Long cpus(String text) {
        try {
            var cpus = new BigDecimal(text);
            if (cpus.signum() >= 0) {
                return cpus.movePointRight(9).longValueExact();
            }
        } catch (NumberFormatException | ArithmeticException _) {
            // reported below
        }
        throw new BeltException.InvalidInput(
                RequestProblem.BAD_VALUE, "'" + text + "' is not a number of CPUs, such as 0.5");
    }
}
