package belt.overlay.names;

import belt.net.Cidr;
import belt.overlay.names.NameIndex.Asker;
import belt.overlay.names.NameIndex.Found;
import belt.overlay.names.NameIndex.Scope;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/// Resolves names of the cluster.
final class Answers {
    /// Short, so that clients follow a change within a second.
    private static final long TTL_SECONDS = 1;

    /// What a task may be called: a host name without a dot, or its own name, which ends with its id.
    private static final Pattern OF_A_TASK = Pattern.compile("[^.]+|.+\\.[A-Za-z0-9]{25}");

    private static final Pattern TASK_LIST = Pattern.compile("(?i)tasks\\.[^.]+");

    private final NameIndex index;
    private final Directory directory;
    private final RandomGenerator random;
    private final AbsentNames absent = new AbsentNames();

    Answers(NameIndex index, Directory directory, RandomGenerator random) {
        this.directory = directory;
        this.index = index;
        this.random = random;
    }

    /// The response; empty if no network of the client has the name.
    Optional<Message> to(Message query, Asker asker) {
        Record question = query.getQuestion();
        if (question == null || question.getDClass() != DClass.IN) {
            return Optional.empty();
        }
        if (question.getType() == Type.PTR) {
            return pointer(question.getName(), asker)
                    .map(target -> reply(query, Rcode.NOERROR, List.of(target)));
        }
        Found found = find(question.getName().toString(true), asker);
        if (!found.known()) {
            return Optional.empty();
        }
        if (found.best().isEmpty()) {
            return Optional.of(
                    reply(query, found.undecided() ? Rcode.SERVFAIL : Rcode.NXDOMAIN, List.of()));
        }
        var records = new ArrayList<Record>();
        for (String address : found.best()) {
            record(question, address).ifPresent(records::add);
        }
        Collections.shuffle(records, java.util.Random.from(random));
        return Optional.of(reply(query, Rcode.NOERROR, records));
    }

    /// A name is looked up on each network, or on one network if that is the suffix after the last dot. A service of the client's own
    /// project hides all namesakes, even while it has no running task.
    Found find(String name, Asker asker) {
        for (Scope network : asker.networks()) {
            if (index.isOwn(network.id(), name, asker.project())) {
                return find(network, name, asker);
            }
        }
        Found found = Found.NOTHING;
        for (Scope network : asker.networks()) {
            found = found.or(find(network, name, asker));
            if (found.endsSearch()) {
                return found;
            }
        }
        for (Scope network : asker.networks()) {
            String suffix = "." + network.name();
            int end = name.length() - suffix.length();
            if (end > 0 && name.regionMatches(true, end, suffix, 0, suffix.length())) {
                found = found.or(find(network, name.substring(0, end), asker));
                if (found.endsSearch()) {
                    return found;
                }
            }
        }
        return found;
    }

    private Found find(Scope network, String name, Asker asker) {
        if (network.onDemand() && !subscribe(network.id(), name, asker)) {
            return Found.UNDECIDED;
        }
        if (index.isOwn(network.id(), name, asker.project())) {
            return index.find(network.id(), name, asker.id(), asker.project());
        }
        Found found = index.find(network.id(), name, asker.id());
        if (!found.addresses().isEmpty()
                || !network.partial()
                || !OF_A_TASK.matcher(name).matches()) {
            return found;
        }
        List<String> elsewhere = directory.resolve(network.id(), name);
        return elsewhere.isEmpty() ? found : new Found(true, elsewhere, List.of());
    }

    /// @return false if the network may have the name, but only the leader knows and it did not respond
    private boolean subscribe(String network, String name, Asker asker) {
        boolean plausible = OF_A_TASK.matcher(name).matches() || TASK_LIST.matcher(name).matches();
        var subscriber = index.findSubscriber(network, name, asker.id(), plausible);
        if (subscriber.isEmpty()) {
            return true;
        }
        boolean confirmed = directory.subscribe(subscriber.get(), name).join();
        Found found = index.find(network, name, asker.id());
        if (confirmed) {
            absent.put(network, name, !found.known());
            return true;
        }
        return found.known() ? !found.best().isEmpty() : absent.contains(network, name);
    }

    private static Optional<Record> record(Record question, String text) {
        InetAddress address;
        try {
            address = InetAddress.getByName(text); // numeric: no DNS look-up
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
        int wanted = question.getType();
        boolean ipv6 = address instanceof Inet6Address;
        if (wanted != Type.ANY && wanted != (ipv6 ? Type.AAAA : Type.A)) {
            return Optional.empty();
        }
        Name name = question.getName();
        return Optional.of(
                ipv6
                        ? new AAAARecord(name, DClass.IN, TTL_SECONDS, address)
                        : new ARecord(name, DClass.IN, TTL_SECONDS, address));
    }

    private Optional<Record> pointer(Name asked, Asker asker) {
        String address;
        try {
            address = Cidr.canonical(ReverseMap.fromName(asked).getHostAddress());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
        for (Scope network : asker.networks()) {
            String name = index.nameOf(network.id(), address);
            if (!name.isEmpty()) {
                try {
                    Name target = Name.fromString(name + "." + network.name() + ".");
                    return Optional.of(new PTRRecord(asked, DClass.IN, TTL_SECONDS, target));
                } catch (TextParseException e) {
                    return Optional.empty(); // too long for a domain name
                }
            }
        }
        return Optional.empty();
    }

    /// A response to a query; it repeats the client's identification and question.
    static Message reply(Message query, int code, List<Record> records) {
        var reply = new Message(query.getHeader().getID());
        reply.getHeader().setOpcode(query.getHeader().getOpcode());
        reply.getHeader().setFlag(Flags.QR);
        reply.getHeader().setFlag(Flags.RA);
        if (query.getHeader().getFlag(Flags.RD)) {
            reply.getHeader().setFlag(Flags.RD);
        }
        reply.getHeader().setRcode(code);
        Record question = query.getQuestion();
        if (question != null) {
            reply.addRecord(question, Section.QUESTION);
        }
        records.forEach(record -> reply.addRecord(record, Section.ANSWER));
        return reply;
    }
}
