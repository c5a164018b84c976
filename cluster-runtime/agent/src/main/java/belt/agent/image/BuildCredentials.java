package belt.agent.image;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.Json;
import belt.core.json.JsonReader;
import belt.model.image.BuildRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Converts a build's registry logins for the two builders, and removes its secrets from the output.
final class BuildCredentials {
    /// Masking shorter text would make the output unreadable, and would reveal the text by its context.
    private static final int MIN_SECRET_LENGTH = 4;

    /// The same for a word of a secret, such as the token in a configuration file.
    private static final int MIN_WORD_LENGTH = 12;

    private final Map<String, Map<?, ?>> logins = new TreeMap<>();
    private final List<String> masked;

    BuildCredentials(BuildRequest request) {
        request.logins()
                .forEach((registry, login) -> logins.put(registry, decode(registry, login)));
        logins.values().removeIf(Map::isEmpty);
        this.masked =
                request.secrets().values().stream()
                        .flatMap(secret ->
                                new String(secret.toArray(), StandardCharsets.UTF_8).lines())
                        .flatMap(line ->
                                Stream.concat(
                                        Stream.of(line.strip()),
                                        Stream.of(line.split("[\\s=:@\"',<>]+", -1))
                                                .filter(word -> word.length() >= MIN_WORD_LENGTH)))
                        .filter(text -> text.length() >= MIN_SECRET_LENGTH)
                        .distinct()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
    }

    private static Map<?, ?> decode(String registry, Secret login) {
        try {
            return JsonReader.of(Base64.getUrlDecoder().decode(login.reveal())).value()
                            instanceof Map<?, ?> fields
                    ? fields
                    : Map.of();
        } catch (IllegalArgumentException
                | JsonReader.Malformed _) { // the message may quote a password
            throw new BeltException.InvalidInput(
                    NodeImageProblem.BAD_CONTEXT, "the login for " + registry + " is malformed");
        }
    }

    String mask(String line) {
        String result = line;
        for (String secret : masked) {
            result = result.replace(secret, "****");
        }
        return result;
    }

    /// The value of the header `X-Registry-Config`.
    Secret registryConfig() {
        return Secret.of(
                Base64.getUrlEncoder()
                        .encodeToString(Json.compact(logins).getBytes(StandardCharsets.UTF_8)));
    }

    /// The content of Docker's `config.json`.
    Secret dockerConfig() {
        var auths = new TreeMap<String, Map<String, String>>();
        logins.forEach((registry, login) -> {
            var entry = new TreeMap<String, String>();
            if (login.get("username") instanceof String user
                    && !user.isEmpty()
                    && login.get("password") instanceof String password) {
                entry.put(
                        "auth",
                        Base64.getEncoder()
                                .encodeToString(
                                        (user + ":" + password).getBytes(StandardCharsets.UTF_8)));
            }
            if (login.get("identitytoken") instanceof String token) {
                entry.put("identitytoken", token);
            }
            auths.put(registry, entry);
        });
        return Secret.of(Json.compact(Map.of("auths", auths)));
    }
}
