package belt.provider.local.relay;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.util.Locale;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A DNS query, and the two responses that the relay makes itself.
record DnsQuery(Message message) {
    static DnsQuery parse(byte[] bytes) throws IOException {
        var message = new Message(bytes);
        if (message.getQuestion() == null) {
            throw new ProtocolException("DNS query without a question");
        }
        return new DnsQuery(message);
    }

    /// Reads only the header: the rest is passed on as it is.
    static int responseCode(byte[] response) throws IOException {
        return new Header(response).getRcode();
    }

    /// In lowercase, without the final dot.
    String name() {
        return message.getQuestion().getName().toString(true).toLowerCase(Locale.ROOT);
    }

    boolean asksForAddress() {
        return type() == Type.A || type() == Type.AAAA;
    }

    /// Says that the name has only this IPv4 address. The answer must not be cached.
    byte[] answer(InetAddress address) {
        Message response = response(Rcode.NOERROR);
        if (type() == Type.A) {
            response.addRecord(
                    new ARecord(message.getQuestion().getName(), DClass.IN, 0, address),
                    Section.ANSWER);
        }
        return response.toWire();
    }

    byte[] failure() {
        return response(Rcode.SERVFAIL).toWire();
    }

    private int type() {
        return message.getQuestion().getType();
    }

    private Message response(int code) {
        var response = new Message(message.getHeader().getID());
        response.getHeader().setFlag(Flags.QR);
        response.getHeader().setFlag(Flags.RD);
        response.getHeader().setFlag(Flags.RA);
        response.getHeader().setRcode(code);
        response.addRecord(message.getQuestion(), Section.QUESTION);
        return response;
    }
}
