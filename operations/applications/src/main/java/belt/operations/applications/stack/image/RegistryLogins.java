package belt.operations.applications.stack.image;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Programs;
import belt.operations.workspace.invocation.Sudo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The logins that Docker would use: those in `DOCKER_AUTH_CONFIG`, in docker's configuration, or with a program `docker-credential-…`
/// named there.
public final class RegistryLogins {
    private static final int TIMEOUT_SECONDS = 30;

    /// The user name under which such a program gives a token.
    private static final String TOKEN = "<token>";

    private static final String VARIABLE = "DOCKER_AUTH_CONFIG";

    /// How every such program reports that it has no login.
    private static final String NOT_FOUND = "credentials not found in native keychain";

    private static final int MAX_REASON_LENGTH = 300;

    private final Environment environment;
    private final JsonObject config;

    /// The words before a credential helper's command.
    private final List<String> launcher;

    private RegistryLogins(Environment environment, List<String> launcher) {
        this.environment = environment;
        this.launcher = launcher;
        this.config = readConfig(environment);
    }

    /// Under sudo, the user's login is preferred to root's, which `sudo docker login` stores.
    ///
    /// @param onInvalid gets the failure of an invalid variable; unless it throws, the configuration is used, as by Docker
    private static JsonObject find(
            Environment environment, String registry, Consumer<BeltException> onInvalid)
            throws InterruptedException {
        try {
            JsonObject given = fromVariable(environment, registry);
            if (hasSecret(given)) {
                return given;
            }
        } catch (BeltException.MissingCredentials e) {
            onInvalid.accept(e);
        }
        Sudo sudo = environment.sudo().orElse(null);
        if (sudo == null) {
            return new RegistryLogins(environment, List.of()).read(registry);
        }
        Environment user = environment.withEnv(sudo.userEnv());
        JsonObject login;
        try {
            login = new RegistryLogins(user, sudo.asUser(environment)).read(registry);
        } catch (BeltException e) {
            // For example, the user's keyring is locked in an SSH session.
            if (configFile(user).equals(configFile(environment))) {
                throw e;
            }
            return Optional.of(new RegistryLogins(environment, List.of()).read(registry))
                    .filter(RegistryLogins::hasSecret)
                    .orElseThrow(() -> e);
        }
        return hasSecret(login) || configFile(user).equals(configFile(environment))
                ? login
                : new RegistryLogins(environment, List.of()).read(registry);
    }

    private static JsonObject fromVariable(Environment environment, String registry) {
        String text = environment.variable(VARIABLE).orElse("");
        try {
            return text.isBlank()
                    ? JsonObject.empty()
                    : stored(JsonObject.parse(text.getBytes(StandardCharsets.UTF_8)), registry);
        } catch (IOException
                | BeltException.MissingCredentials _) { // its message may quote a password
            throw new BeltException.MissingCredentials(
                    StackProblem.LOGIN, VARIABLE + " is not a valid Docker configuration");
        }
    }

    private static boolean hasSecret(JsonObject login) {
        return login.has("password") || login.has("identitytoken");
    }

    private static Path configFile(Environment environment) {
        Path folder =
                environment
                        .variable("DOCKER_CONFIG")
                        .map(Path::of)
                        .orElseGet(() -> environment.userHome().resolve(".docker"));
        return folder.resolve("config.json");
    }

    private static JsonObject readConfig(Environment environment) {
        Path file = configFile(environment);
        if (!Files.exists(file)) {
            return JsonObject.empty();
        }
        try {
            return JsonObject.parse(Files.readAllBytes(file));
        } catch (IOException _) { // its message may quote a password
            throw new BeltException.MissingCredentials(
                    StackProblem.LOGIN, "docker's configuration " + file + " cannot be read");
        }
    }

    /// The logins with which nodes pull a stack's images, by image, as the API takes them.
    ///
    /// @throws BeltException.MissingCredentials if docker's configuration, or a program that it names, cannot be read
    public static Map<String, Secret> of(Environment environment, StackSpec spec)
            throws InterruptedException {
        var logins = new HashMap<String, Secret>();
        for (String image :
                Stream.concat(spec.images().stream(), spec.baseImages())
                        .map(ImageName::tagged)
                        .collect(Collectors.toSet())) {
            logins.put(image, of(environment, image));
        }
        return logins;
    }

    /// The logins that exist for a stack's images, by image. One that cannot be read is only a warning, because the images may be public.
    public static Map<String, Secret> available(
            Environment environment, StackSpec spec, Consumer<String> warnings)
            throws InterruptedException {
        Map<String, List<String>> byRegistry =
                Stream.concat(spec.images().stream(), spec.baseImages())
                        .filter(image ->
                                ClusterImage.find(image).isEmpty() && !HelloSource.makes(image))
                        .map(ImageName::tagged)
                        .collect(Collectors.groupingBy(ImageName::registry));
        var logins = new HashMap<String, Secret>();
        for (Map.Entry<String, List<String>> each : byRegistry.entrySet()) {
            try {
                JsonObject login =
                        find(
                                environment,
                                each.getKey(),
                                e -> warnings.accept(e.getMessage() + "; ignoring it"));
                if (hasSecret(login)) {
                    each.getValue().forEach(image -> logins.put(image, encode(login)));
                }
            } catch (BeltException.MissingCredentials e) {
                warnings.accept(e.getMessage() + "; continuing without a registry login");
            }
        }
        return logins;
    }

    /// The login for one image. An invalid variable is an error only if no configuration can replace it.
    public static Secret of(Environment environment, String image) throws InterruptedException {
        return encode(
                find(
                        environment,
                        ImageName.registry(ImageName.tagged(image)),
                        invalid -> {
                            Environment user =
                                    environment
                                            .sudo()
                                            .map(sudo -> environment.withEnv(sudo.userEnv()))
                                            .orElse(environment);
                            if (!Files.exists(configFile(environment))
                                    && !Files.exists(configFile(user))) {
                                throw invalid;
                            }
                        }));
    }

    private JsonObject read(String registry) throws InterruptedException {
        String helper = config.text("credHelpers", registry);
        helper = helper.isEmpty() ? config.text("credsStore") : helper;
        if (helper.isEmpty()) {
            return stored(config, registry);
        }
        var login = JsonObject.empty();
        JsonObject answer = ask("docker-credential-" + helper, registry);
        boolean token = answer.text("Username").equals(TOKEN);
        if (!answer.text("Secret").isEmpty()) {
            login.put(answer.text("Secret"), token ? "identitytoken" : "password");
            login.put(token ? "" : answer.text("Username"), "username");
            login.put(registry, "serveraddress");
        }
        return login;
    }

    /// The entry of `auths` with the registry's name, or else with a URL on its host.
    private static JsonObject stored(JsonObject config, String registry) {
        var login = JsonObject.empty();
        String key =
                config.object("auths").members().keySet().stream()
                        .filter(each -> host(each).equals(host(registry)))
                        .min(Comparator.comparing(each -> !each.equals(registry)))
                        .orElse(null);
        if (key == null) {
            return login;
        }
        JsonObject kept = config.object("auths", key);
        String[] pair = decoded(kept.text("auth"), registry).split(":", 2);
        if (pair.length == 2) {
            login.put(pair[0], "username").put(pair[1], "password");
        } else if (!kept.text("password").isEmpty()) {
            login.put(kept.text("username"), "username").put(kept.text("password"), "password");
        }
        if (kept.has("identitytoken")) {
            login.put(kept.text("identitytoken"), "identitytoken");
        }
        return login.put(registry, "serveraddress");
    }

    private static String host(String address) {
        return address.replaceFirst("^https?://", "").replaceFirst("/.*", "");
    }

    private static Secret encode(JsonObject login) {
        byte[] text = login.toString().getBytes(StandardCharsets.UTF_8);
        return Secret.of(Base64.getUrlEncoder().encodeToString(text));
    }

    private static String decoded(String auth, String registry) {
        try {
            return new String(Base64.getDecoder().decode(auth), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) { // its message may quote a password
            throw new BeltException.MissingCredentials(
                    StackProblem.LOGIN,
                    "docker's configuration has no readable login for " + registry);
        }
    }

    private JsonObject ask(String program, String registry) throws InterruptedException {
        Path path =
                Programs.find(environment, program)
                        .orElseThrow(() ->
                                new BeltException.MissingCredentials(
                                        StackProblem.LOGIN,
                                        "docker's configuration names the program "
                                                + program
                                                + ", which is not on your PATH"));
        var builder =
                new ProcessBuilder(
                        Stream.concat(launcher.stream(), Stream.of(path.toString(), "get"))
                                .toList());
        builder.environment().clear();
        builder.environment().putAll(environment.env());
        try {
            Process process = builder.start();
            try (var in = process.getOutputStream()) {
                in.write(registry.getBytes(StandardCharsets.UTF_8));
            } catch (IOException _) {
                // It has exited already, and its output says why.
            }
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new BeltException.MissingCredentials(
                        StackProblem.LOGIN, program + " timed out after " + TIMEOUT_SECONDS + " s");
            }
            byte[] answer = process.getInputStream().readAllBytes();
            if (process.exitValue() == 0) {
                return JsonObject.parse(answer);
            }
            String output =
                    new String(answer, StandardCharsets.UTF_8)
                            + "\n"
                            + new String(
                                    process.getErrorStream().readAllBytes(),
                                    StandardCharsets.UTF_8);
            if (output.contains(NOT_FOUND)) {
                return JsonObject.empty();
            }
            throw new BeltException.MissingCredentials(
                    StackProblem.LOGIN,
                    "%s failed for %s with exit code %d%s"
                            .formatted(program, registry, process.exitValue(), reason(output)));
        } catch (IOException _) { // its message may quote a password
            throw new BeltException.MissingCredentials(
                    StackProblem.LOGIN, program + " returned no credentials for " + registry);
        }
    }

    /// Without anything from an answer, which has the password.
    private static String reason(String output) {
        String text =
                output.replaceAll("(?s)\\{[^}]*\"Secret\".*", "").strip().replaceAll("\\s+", " ");
        return text.isEmpty()
                ? ""
                : ": " + text.substring(0, Math.min(text.length(), MAX_REASON_LENGTH));
    }
}
