package belt.pki;

import belt.core.BeltException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.BERTags;
import org.bouncycastle.asn1.x509.Time;

/// The dates of a certificate (RFC 5280 §4.1.2.5). BouncyCastle's own constructor formats and parses each one with a new
/// `SimpleDateFormat`, which costs more than the signature.
final class CertificateTime {
    private static final DateTimeFormatter DIGITS =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT);

    private CertificateTime() {}

    static Time of(Instant instant) {
        var time = instant.atOffset(ZoneOffset.UTC);
        boolean twoDigits = time.getYear() >= 1950 && time.getYear() <= 2049;
        byte[] text =
                DIGITS.format(time)
                        .substring(twoDigits ? 2 : 0)
                        .getBytes(StandardCharsets.US_ASCII);
        byte[] der = new byte[text.length + 2];
        der[0] = (byte) (twoDigits ? BERTags.UTC_TIME : BERTags.GENERALIZED_TIME);
        der[1] = (byte) text.length;
        System.arraycopy(text, 0, der, 2, text.length);
        try {
            return new Time(ASN1Primitive.fromByteArray(der));
        } catch (IOException e) {
            throw new BeltException.Bug("a certificate cannot have the date " + instant, e);
        }
    }
}
