package belt.provider.exec;

import belt.core.json.JsonObject;
import belt.provider.Capability;
import belt.provider.Missing;
import belt.provider.ProviderOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A provider's description of itself.
///
/// @param version its own version, for display
/// @param capabilities the known ones
/// @param unknown the unknown ones
/// @param options its options
/// @param required keys of required secret options
/// @param exported keys of options to pass in its environment, under their first variable
/// @param environment variables to pass on from the operator's environment
/// @param missing unmet requirements on this host
/// @param prepares whether it needs a call before a create
/// @param concurrent the maximum of concurrent requests
/// @param silence how long a request may take without a response or event
record Handshake(
        String version,
        Set<Capability> capabilities,
        List<String> unknown,
        List<ProviderOption> options,
        Set<String> required,
        Set<String> exported,
        List<String> environment,
        List<Missing> missing,
        boolean prepares,
        int concurrent,
        Duration silence) {
    /// The protocol version of this belt.
    static final int PROTOCOL = 1;

    private static final long MAX_SECONDS = 3600;

    /// Parses a description.
    ///
    /// @throws ProtocolException if it is invalid
    static Handshake of(JsonObject from, Limits limits) {
        if (from.number("protocol") != PROTOCOL) {
            throw new ProtocolException(
                    "chose the protocol "
                            + from.number("protocol")
                            + ", not one of ["
                            + PROTOCOL
                            + "]");
        }
        var known = EnumSet.noneOf(Capability.class);
        var unknown = new ArrayList<String>();
        for (String word : from.texts("capabilities")) {
            List<Capability> same =
                    EnumSet.allOf(Capability.class).stream()
                            .filter(each -> each.word().equals(word))
                            .toList();
            known.addAll(same);
            if (same.isEmpty()) {
                unknown.add(word);
            }
        }
        var required = new HashSet<String>();
        var exported = new HashSet<String>();
        for (JsonObject option : from.objects("options")) {
            if (option.flag("required")) {
                required.add(Messages.requireText(option, "key"));
            }
            if (option.flag("export")) {
                exported.add(Messages.requireText(option, "key"));
            }
        }
        long seconds = from.numberOr(limits.silence().toSeconds(), "silenceSeconds");
        return new Handshake(
                from.text("version"),
                known,
                List.copyOf(unknown),
                from.objects("options").stream().map(Handshake::option).toList(),
                required,
                exported,
                from.texts("environment"),
                from.objects("missing").stream().map(Handshake::missing).toList(),
                from.flag("prepares"),
                Math.max(1, Messages.count(from, "concurrent", 1)),
                from.has("silenceSeconds")
                        ? Duration.ofSeconds(Math.clamp(seconds, 1, MAX_SECONDS))
                        : limits.silence());
    }

    private static ProviderOption option(JsonObject from) {
        String key = Messages.requireText(from, "key");
        if (!key.matches("[a-z0-9][a-z0-9.-]*[*]?")) {
            throw new ProtocolException(
                    "sent an invalid "
                            + from.placeOf()
                            + ".key (allowed: a-z, 0-9, - and .): "
                            + key);
        }
        if (from.flag("export") && from.texts("environment").isEmpty()) {
            throw new ProtocolException(
                    "exports option " + key + ", but specifies no environment variable for it");
        }
        return new ProviderOption(
                key,
                from.text("flag"),
                from.texts("environment"),
                from.text("default"),
                Messages.requireText(from, "meaning"),
                from.flag("secret"));
    }

    private static Missing missing(JsonObject from) {
        return new Missing(
                Messages.requireText(from, "what"),
                from.text("why"),
                from.text("fix"),
                from.text("debianPackage"));
    }
}
