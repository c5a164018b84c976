package belt.provision;

import belt.core.Sha256;
import belt.core.shell.ShellScript;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import belt.provision.system.NodePaths;
import belt.templates.NodeFile;
import belt.templates.NodeFileRenderer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plans the kernel values of a machine: one drop-in, the values that differ, and the way back. Provisioning does the same
/// as a part of its plan.
public final class KernelTuning {
    private static final int MODE = 0644;

    private KernelTuning() {}

    /// The facts that the plans need.
    public static FactsReader.Request request() {
        return new FactsReader.Request(
                List.of(
                        NodePaths.CONFIG_DIR,
                        NodePaths.SYSCTL_DIR,
                        NodePaths.SYSCTL_OFF,
                        NodePaths.MODULES),
                List.of(NodePaths.SYSCTL, NodePaths.SYSCTL_REFUSED, NodePaths.SYSCTL_BEFORE),
                SysctlProfile.keys(),
                List.of());
    }

    /// Plans what a machine lacks of a profile.
    public static Plan plan(
            String node, HostFacts facts, SysctlProfile profile, NodeFileRenderer renderer) {
        SysctlProfile.Fit fit = profile.fit(facts);
        var steps = new ArrayList<Step>();
        for (String folder : List.of(NodePaths.CONFIG_DIR, NodePaths.SYSCTL_DIR)) {
            if (!facts.files().containsKey(folder)) {
                steps.add(new Step.Directory(folder, 0755));
            }
        }
        if (facts.files().containsKey(NodePaths.SYSCTL_OFF)) {
            steps.add(new Step.Remove(List.of(NodePaths.SYSCTL_OFF)));
        }
        steps.addAll(steps(facts, profile, renderer));
        return new Plan(node, steps, fit.notes());
    }

    /// The drop-in and the values, without folders.
    static List<Step> steps(HostFacts facts, SysctlProfile profile, NodeFileRenderer renderer) {
        SysctlProfile.Fit fit = profile.fit(facts);
        var steps = new ArrayList<Step>();
        String text =
                renderer.render(
                        new NodeFile.SysctlDropIn(profile.on(facts).describe(), fit.dropIn()));
        KernelModules.load(facts).ifPresent(steps::add);
        // first: it looks up in the old drop-in what belt found once
        if (!fit.toApply().isEmpty()) {
            steps.add(new Step.Sysctl(fit.toApply()));
        }
        if (!isThere(facts, text)) {
            steps.add(new Step.WriteFile(NodePaths.SYSCTL, text, MODE));
        }
        return steps;
    }

    /// Whether the drop-in has these values. It may say that they are for a larger cluster: they were chosen for one.
    private static boolean isThere(HostFacts facts, String text) {
        HostFacts.FileFact file = facts.files().get(NodePaths.SYSCTL);
        if (file == null || file.mode() != MODE) {
            return false;
        }
        return file.sha256().equals(Sha256.ofText(text))
                || file.content().filter(old -> values(old).equals(values(text))).isPresent();
    }

    private static String values(String text) {
        return text.lines().filter(line -> !line.startsWith("#")).collect(Collectors.joining("\n"));
    }

    /// The values from before belt's first change, by key; empty if belt has changed none. Under an engine forwarding
    /// stays as it is.
    public static Map<String, String> original(HostFacts facts) {
        var values = new HashMap<>(recorded(facts));
        if (facts.engine().installed()) {
            values.remove("net.ipv4.ip_forward"); // the record may name it
        }
        return values;
    }

    private static Map<String, String> recorded(HostFacts facts) {
        return facts.content(NodePaths.SYSCTL_BEFORE).stream()
                .flatMap(String::lines)
                .map(line -> line.split("=", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.toMap(words -> words[0], words -> words[1], (one, _) -> one));
    }

    /// Plans the way back to the original values, which provisioning then leaves alone. Empty if belt never tuned the machine.
    public static Plan revert(String node, HostFacts facts) {
        List<String> files =
                Stream.of(
                                NodePaths.SYSCTL,
                                NodePaths.MODULES,
                                NodePaths.SYSCTL_REFUSED,
                                NodePaths.SYSCTL_BEFORE)
                        .filter(facts.files()::containsKey)
                        .toList();
        return new Plan(
                node,
                files.isEmpty()
                        ? List.of()
                        : List.of(
                                new Step.WriteFile(NodePaths.SYSCTL_OFF, "", MODE),
                                restore(),
                                new Step.Remove(files)),
                List.of());
    }

    /// Sets the original values. Those of {@link NodePaths#SYSCTL_BEFORE} stay recorded until that file is removed.
    static Step restore() {
        return new Step.Exec(
                "set the kernel values from before",
                ShellScript.load(KernelTuning.class, "restore-sysctl.sh")
                        .with("recorded", NodePaths.SYSCTL_BEFORE)
                        .text(),
                Duration.ofSeconds(30));
    }
}
