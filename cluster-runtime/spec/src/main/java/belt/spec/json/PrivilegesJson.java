package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.Privileges;
import belt.model.Privileges.SelinuxContext;
import belt.spec.Rpc;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;

/// Reads and writes the `Privileges` of a `ContainerSpec`. Compose files always contain this object, usually empty.
final class PrivilegesJson {
    private static final Set<String> SECCOMP_MODES = Set.of("", "default", "unconfined", "custom");
    private static final Set<String> APP_ARMOR_MODES = Set.of("", "default", "disabled");

    private PrivilegesJson() {}

    static Privileges read(JsonObject privileges) {
        if (privileges.has("CredentialSpec")) {
            GoJson.rejectRequest(
                    privileges,
                    Rpc.unimplemented(
                            "ContainerSpec: credential specs are not supported: they are for Windows"
                                    + " containers"));
        }
        JsonObject seccomp = privileges.object("Seccomp");
        String mode = mode(privileges, "Seccomp", seccomp.text("Mode"), SECCOMP_MODES);
        String profile = profile(seccomp.text("Profile"));
        if (mode.equals("custom") == profile.isEmpty()) {
            GoJson.rejectRequest(
                    privileges,
                    Rpc.invalidArgument(
                            mode.equals("custom")
                                    ? "ContainerSpec: seccomp mode custom needs a profile"
                                    : "ContainerSpec: a seccomp profile needs the mode custom, not \""
                                            + mode
                                            + "\""));
        }
        JsonObject selinux = privileges.object("SELinuxContext");
        return new Privileges(
                privileges.flag("NoNewPrivileges"),
                mode,
                profile,
                mode(
                        privileges,
                        "AppArmor",
                        privileges.object("AppArmor").text("Mode"),
                        APP_ARMOR_MODES),
                new SelinuxContext(
                        selinux.flag("Disable"),
                        selinux.text("User"),
                        selinux.text("Role"),
                        selinux.text("Type"),
                        selinux.text("Level")));
    }

    private static String mode(JsonObject privileges, String what, String mode, Set<String> known) {
        if (!known.contains(mode)) {
            GoJson.rejectRequest(
                    privileges,
                    Rpc.invalidArgument(
                            "ContainerSpec: unknown " + what + " mode \"" + mode + "\""));
        }
        return mode;
    }

    private static String profile(String encoded) {
        try {
            return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Rpc.invalidArgument("ContainerSpec: the seccomp profile is not valid Base64");
        }
    }

    static void members(JsonWriter o, Privileges privileges) {
        o.flag("NoNewPrivileges", privileges.noNewPrivileges());
        if (!privileges.seccomp().isEmpty()) {
            o.object(
                    "Seccomp",
                    seccomp -> {
                        seccomp.text("Mode", privileges.seccomp());
                        seccomp.textIfAny(
                                "Profile",
                                Base64.getEncoder()
                                        .encodeToString(
                                                privileges
                                                        .seccompProfile()
                                                        .getBytes(StandardCharsets.UTF_8)));
                    });
        }
        if (!privileges.appArmor().isEmpty()) {
            o.object("AppArmor", each -> each.text("Mode", privileges.appArmor()));
        }
        SelinuxContext selinux = privileges.selinux();
        if (!selinux.equals(Privileges.NONE.selinux())) {
            o.object(
                    "SELinuxContext",
                    context -> {
                        context.flag("Disable", selinux.disable());
                        context.text("User", selinux.user());
                        context.text("Role", selinux.role());
                        context.text("Type", selinux.type());
                        context.text("Level", selinux.level());
                    });
        }
    }
}
