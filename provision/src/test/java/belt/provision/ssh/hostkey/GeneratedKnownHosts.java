package belt.provision.ssh.hostkey;

import static java.nio.charset.StandardCharsets.UTF_8;

import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshPublicKey;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The `known_hosts` of a seed, and a host to look up in it. One file in three has a broken line.
final class GeneratedKnownHosts {
    private static final List<String> HOSTS =
            List.of("web1", "WEB1", "db.example.com", "10.0.0.7", "fd00::7");
    private static final List<String> PATTERNS =
            List.of(
                    "*",
                    "*",
                    "web?",
                    "Web*",
                    "*.example.com",
                    "10.0.0.*",
                    "[*]:2222",
                    "[web1]:22",
                    "[web?]:*",
                    "*:*",
                    "web[12]",
                    "web1:2222",
                    "web1.",
                    "web10",
                    "#web1",
                    "",
                    "|web1");

    private final SplittableRandom random;
    private final List<SshPublicKey> keys;
    private final SshTarget target;
    private final int brokenLine;
    private final String text;

    GeneratedKnownHosts(long seed, List<SshPublicKey> keys) throws GeneralSecurityException {
        this.random = new SplittableRandom(seed);
        this.keys = keys;
        this.target = anyTarget();
        int count = 1 + random.nextInt(7);
        this.brokenLine = oneIn(3) ? 1 + random.nextInt(count) : 0;
        var lines = new ArrayList<String>();
        for (int number = 1; number <= count; number++) {
            lines.add(number == brokenLine ? broken() : line());
        }
        String end = oneIn(5) ? "\r\n" : "\n";
        this.text = String.join(end, lines) + (oneIn(5) ? "" : end);
    }

    SshTarget target() {
        return target;
    }

    /// The number of the only line that belt may refuse; 0 for none.
    int brokenLine() {
        return brokenLine;
    }

    String text() {
        return text;
    }

    private String line() throws GeneralSecurityException {
        if (oneIn(6)) {
            return pick(List.of("", " \t", "# note", "\t# * " + pick(keys), "#\r* " + pick(keys)));
        }
        SshPublicKey key = pick(keys);
        String type =
                key.type().equals("ssh-rsa")
                        ? pick(List.of("ssh-rsa", "rsa-sha2-256", "rsa-sha2-512"))
                        : key.type();
        String marker = oneIn(4) ? pick(List.of("@revoked", "@revoked", "@cert-authority")) : "";
        return pick(List.of("", "", "", " ", "\t"))
                + (marker.isEmpty() ? "" : marker + blank())
                + names()
                + blank()
                + type
                + blank()
                + key.base64()
                + pick(
                        List.of(
                                "",
                                "",
                                " ",
                                "\tada@desk",
                                " # jürgen's",
                                " x\r* " + pick(keys),
                                "\0x"));
    }

    private String broken() throws GeneralSecurityException {
        SshPublicKey key = pick(keys);
        byte[] blob = Base64.getDecoder().decode(key.base64());
        String start = names() + " " + key.type() + " ";
        return pick(
                List.of(
                        names(),
                        start,
                        names() + " " + key.base64(),
                        start + key.base64().substring(0, random.nextInt(key.base64().length())),
                        start + base64(Arrays.copyOf(blob, blob.length - 3)),
                        start + base64(Arrays.copyOf(blob, blob.length + 4)),
                        start + key.base64().replace("=", ""),
                        start + key.base64() + "#note",
                        start + pick(keys).base64(),
                        names() + " ssh-other AAAACXNzaC1vdGhlcgAAAAF4",
                        names() + " " + key.toString().toUpperCase(Locale.ROOT),
                        names() + " 1024 35 1234567",
                        names() + ", web2 " + key,
                        names() + " \f" + key,
                        names() + " " + key.type() + "\f" + key.base64(),
                        "\f" + names() + " " + key,
                        "\u2003" + names() + " " + key,
                        "@Revoked * " + key,
                        "@revoked @revoked * " + key,
                        "@revoked " + key,
                        "<<<<<<< HEAD"));
    }

    private String names() throws GeneralSecurityException {
        if (oneIn(4)) {
            return hashed();
        }
        var names = new ArrayList<String>();
        for (int more = random.nextInt(3); more >= 0; more--) {
            String name = oneIn(12) ? hashed() : oneIn(2) ? pick(PATTERNS) : name();
            names.add((oneIn(6) ? "!" : "") + name);
        }
        String list = String.join(",", names);
        return list.isEmpty() ? "," : list;
    }

    private String name() {
        String name = (oneIn(2) ? target : anyTarget()).knownHostsName();
        return oneIn(6) ? name.toUpperCase(Locale.ROOT) : name.toLowerCase(Locale.ROOT);
    }

    private String hashed() throws GeneralSecurityException {
        var salt = new byte[oneIn(8) ? 16 : 20];
        random.nextBytes(salt);
        var mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(salt, "HmacSHA1"));
        String name = "|1|" + base64(salt) + "|" + base64(mac.doFinal(name().getBytes(UTF_8)));
        return oneIn(6)
                ? pick(List.of(name.replace("=", ""), name + "|", name.replace("|1|", "|2|")))
                : name;
    }

    private SshTarget anyTarget() {
        return SshTarget.of("node", pick(HOSTS), oneIn(3) ? 2222 : 22, "root");
    }

    private String blank() {
        return pick(List.of(" ", " ", " ", "\t", "  ", " \t", "\t "));
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
