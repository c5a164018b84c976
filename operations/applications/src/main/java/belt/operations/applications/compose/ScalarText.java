package belt.operations.applications.compose;

import belt.core.yaml.YamlNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/// A scalar as a text. What YAML takes for a number becomes the text that the docker client makes of it (`1.10` → `1.1`, `0x10` →
/// `16`), so that both tools see the same variable. In quotes everything stays as it is.
final class ScalarText {
    private static final Pattern WHOLE =
            Pattern.compile("[-+]?(0[bB][01]+|0[xX][0-9a-fA-F]+|0[oO]?[0-7]+|0|[1-9][0-9]*)");
    private static final Pattern FRACTION =
            Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final BigInteger MAX_NUMBER = BigInteger.ONE.shiftLeft(64);

    /// A fraction with more digits before its point is written with an exponent.
    private static final int MAX_DIGITS = 6;

    private ScalarText() {}

    static String of(YamlNode part) {
        String text = part.text();
        if (!part.isPlain() || text.isEmpty()) {
            return text;
        }
        String number = text.replace("_", "");
        if (number.isEmpty() || Character.isLetter(number.charAt(0))) {
            return text;
        }
        if (WHOLE.matcher(number).matches()) {
            BigInteger value = whole(number);
            if (value.abs().compareTo(MAX_NUMBER) < 0) {
                return value.toString();
            }
        }
        return FRACTION.matcher(number).matches() ? fraction(Double.parseDouble(number)) : text;
    }

    /// Reads a whole number in any of YAML's bases; a leading zero means octal.
    ///
    /// @throws NumberFormatException if it is none
    static BigInteger whole(String text) {
        boolean negative = text.startsWith("-");
        String digits = negative || text.startsWith("+") ? text.substring(1) : text;
        int base = 10;
        if (digits.length() > 1 && digits.charAt(0) == '0') {
            char mark = Character.toLowerCase(digits.charAt(1));
            base = mark == 'x' ? 16 : mark == 'b' ? 2 : 8;
            digits = digits.substring(Character.isLetter(mark) ? 2 : 1);
        }
        var value = new BigInteger(digits, base);
        return negative ? value.negate() : value;
    }

    private static String fraction(double value) {
        if (value == 0) {
            return 1 / value < 0 ? "-0" : "0";
        }
        if (Double.isInfinite(value)) {
            return value < 0 ? "-Inf" : "+Inf";
        }
        BigDecimal shortest = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = shortest.precision() - shortest.scale() - 1;
        if (exponent >= -4 && exponent < MAX_DIGITS) {
            return shortest.toPlainString();
        }
        String all = shortest.unscaledValue().abs().toString();
        return (value < 0 ? "-" : "")
                + all.charAt(0)
                + (all.length() > 1 ? "." + all.substring(1) : "")
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }
}
