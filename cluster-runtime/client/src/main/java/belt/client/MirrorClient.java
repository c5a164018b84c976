package belt.client;

import belt.client.mirror.LeaseAnswer;
import belt.client.mirror.MirrorParts;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The cluster's copy of the operators' folder, and its lease.
public final class MirrorClient {
    private final ApiRequests api;

    MirrorClient(ApiRequests api) {
        this.api = api;
    }

    /// The mirror of the operators' folder.
    ///
    /// @param classes of `open`, `admin` and `keys`; the first alone needs no more than the role `read`
    /// @param since the version up to which the caller has the parts' content
    public MirrorParts read(List<String> classes, long since) {
        String path =
                classes.equals(List.of("open"))
                        ? "/open?"
                        : "?class=" + String.join("&class=", classes) + "&";
        JsonObject answer = api.getObject("/belt/v1/mirror" + path + "since=" + since);
        var versions = new TreeMap<String, Long>();
        var contents = new TreeMap<String, Bytes>();
        for (JsonObject part : answer.objects("Parts")) {
            versions.put(part.text("Name"), part.number("Version"));
            if (part.has("Data")) {
                contents.put(
                        part.text("Name"), Bytes.of(Base64.getDecoder().decode(part.text("Data"))));
            }
        }
        return new MirrorParts(answer.texts("Managers"), versions, contents);
    }

    /// Asks for the lease on the cluster's machines.
    ///
    /// @param holder a random text, by which it is renewed
    /// @param former a holder that is known to have ended; empty for none
    public LeaseAnswer lease(
            String holder, String former, String who, String command, Duration time) {
        JsonObject answer =
                api.object(
                        api.post(
                                "/belt/v1/mirror/lease",
                                JsonObject.empty()
                                        .put(holder, "Holder")
                                        .put(former, "Former")
                                        .put(who, "Who")
                                        .put(command, "Command")
                                        .put(time.toSeconds(), "Seconds")));
        if (!answer.has("Granted")) {
            throw api.notUnderstood(new IOException("the lease is missing"));
        }
        return new LeaseAnswer(answer.flag("Granted"), answer.text("Who"), answer.text("Command"));
    }

    /// Renews that lease and replaces parts of the mirror; one without content is removed.
    ///
    /// @param time zero gives the lease back
    /// @return the version of what was written
    /// @throws BeltException.Conflict if somebody else has taken the lease
    public long write(String holder, Duration time, Map<String, Bytes> parts) {
        var data = new TreeMap<String, String>();
        parts.forEach((name, content) ->
                data.put(name, Base64.getEncoder().encodeToString(content.toArray())));
        return api.object(
                        api.post(
                                "/belt/v1/mirror",
                                JsonObject.empty()
                                        .put(holder, "Holder")
                                        .put(time.toSeconds(), "Seconds")
                                        .put(data, "Parts")))
                .number("Version");
    }
}
