package belt.playbooks.yaml;

import belt.core.yaml.YamlNode;
import belt.playbooks.PlaybookProblem;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds facts in a file that Ansible has and belt does not.
final class UnknownFacts {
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
