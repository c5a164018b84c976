package belt.playbooks.yaml;

import belt.core.yaml.Place;
import belt.core.yaml.YamlNode;
import belt.playbooks.PlaybookProblem;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds facts in a file that Ansible has and belt does not.
public final class UnknownFacts {
    private static final Set<String> NAMES =
            Set.of(
                    "apparmor",
                    "bios_date",
                    "bios_vendor",
                    "bios_version",
                    "board_name",
                    "board_vendor",
                    "chassis_vendor",
                    "cmdline",
                    "device_links",
                    "devices",
                    "distribution_file_path",
                    "distribution_file_variety",
                    "fibre_channel_wwn",
                    "fips",
                    "form_factor",
                    "hostnqn",
                    "is_chroot",
                    "iscsi_iqn",
                    "loadavg",
                    "local",
                    "locally_reachable_ips",
                    "lvm",
                    "board_asset_tag",
                    "board_serial",
                    "board_version",
                    "chassis_asset_tag",
                    "chassis_serial",
                    "chassis_version",
                    "distribution_file_parsed",
                    "distribution_minor_version",
                    "effective_group_id",
                    "effective_user_id",
                    "kernel_version",
                    "machine",
                    "processor_nproc",
                    "selinux_python_present",
                    "ssh_host_key_ecdsa_public",
                    "ssh_host_key_ed25519_public",
                    "ssh_host_key_rsa_public",
                    "user_gecos",
                    "proc_cmdline",
                    "product_serial",
                    "product_uuid",
                    "product_version",
                    "python",
                    "python_version",
                    "real_group_id",
                    "real_user_id",
                    "system_capabilities",
                    "system_capabilities_enforced",
                    "userspace_architecture",
                    "userspace_bits",
                    "virtualization_tech_guest",
                    "virtualization_tech_host");

    private static final Set<String> EXPRESSIONS =
            Set.of("when", "until", "changed_when", "failed_when", "that");
    private static final Pattern USE =
            Pattern.compile("(?<![\\w.'\"])ansible_(?:facts(?:\\.|\\[['\"]))?(\\w+)");

    private static final Pattern CODE = Pattern.compile("\\{\\{.*?}}|\\{%.*?%}", Pattern.DOTALL);

    private final String text;
    private final Mistakes mistakes;

    private UnknownFacts(String text, Mistakes mistakes) {
        this.text = text;
        this.mistakes = mistakes;
    }

    /// @param text the whole file: a fact that it asks for with `is defined` or `default` may be missing
    static void check(YamlNode root, String text, Mistakes mistakes) {
        if (text.contains("ansible_")) {
            new UnknownFacts(text, mistakes).check(root, false);
        }
    }

    /// The same for the text of a template.
    ///
    /// @throws belt.core.BeltException.InvalidInput with all such facts
    public static void checkTemplate(String file, String text) {
        var mistakes = new Mistakes();
        Matcher code = CODE.matcher(text.replaceAll("(?s)\\{#.*?#}", ""));
        while (code.find()) {
            if (code.group().contains("ansible_")) {
                int line =
                        (int)
                                        text.substring(0, Math.max(0, text.indexOf(code.group())))
                                                .chars()
                                                .filter(c -> c == '\n')
                                                .count()
                                + 1;
                new UnknownFacts(text, mistakes)
                        .check(
                                new YamlNode.Scalar(
                                        new Place(file, line, 1), "", code.group(), false, ""));
            }
        }
        mistakes.raise();
    }

    private void check(YamlNode node, boolean expression) {
        switch (node) {
            case YamlNode.Scalar scalar -> {
                if (expression || scalar.text().contains("{{") || scalar.text().contains("{%")) {
                    check(scalar);
                }
            }
            case YamlNode.Sequence list -> list.items().forEach(item -> check(item, expression));
            case YamlNode.Mapping mapping ->
                    mapping.pairs()
                            .forEach(
                                    pair -> check(pair.value(), EXPRESSIONS.contains(pair.name())));
        }
    }

    private void check(YamlNode.Scalar scalar) {
        Matcher use = USE.matcher(scalar.text());
        while (use.find()) {
            String name = use.group(1);
            if (NAMES.contains(name) && !mayBeMissing(name)) {
                mistakes.in(() -> {
                    throw scalar.bad(
                            PlaybookProblem.NOT_SUPPORTED,
                            "the fact ansible_" + name + " is not supported by belt");
                });
            }
        }
    }

    private boolean mayBeMissing(String name) {
        return Pattern.compile(
                        "(?<![a-z])"
                                + name
                                + "\\b[\\w.'\"\\]\\[]*\\s*(?:is\\s+(?:not\\s+)?(?:un)?defined|\\|\\s*d(?:efault)?\\b)"
                                + "|ansible_"
                                + name
                                + "\\s*[:=]")
                .matcher(text)
                .find();
    }
}
