package belt.provision;

import belt.core.BeltException;
import belt.provider.Site;
import belt.provision.problem.ProvisionProblem;
import belt.provision.step.NodeBundle;
import belt.provision.system.NodePaths;
import belt.templates.NodeFile;
import belt.templates.NodeFileRenderer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Writes the script by which a machine becomes a node by itself at its first boot: the plan that is otherwise carried
/// out over SSH, for a machine without known facts. Its only secret is the ticket, for which it has a placeholder.
///
/// @param cluster the cluster's name
/// @param places where the machines will be, at least one
/// @param tunnels whether they need WireGuard, because the cluster has several sites or a public cluster address
/// @param rootPem the cluster's root certificate
/// @param bundles the node bundles that those managers serve, one per architecture
/// @param engine whether it gets an engine
/// @param labels engine labels, `key=value`
/// @param kernel the kernel profile
/// @param operator the operator's own script, which runs first; empty for none
/// @param options the engine options of the machines' group
public record JoinScript(
        String cluster,
        List<Place> places,
        boolean tunnels,
        String rootPem,
        List<NodeBundle> bundles,
        boolean engine,
        List<String> labels,
        SysctlProfile kernel,
        String operator,
        EngineOptions options) {
    private static final String NAMES = "@BELT_NAMES@";
    private static final String REGION = "@BELT_REGION@";
    private static final String TICKET = "@BELT_TICKET@";

    private static final String END_OF_OPERATOR = "END_OF_OPERATOR";

    public JoinScript {
        places = List.copyOf(places);
        bundles = List.copyOf(bundles);
        labels = List.copyOf(labels);
    }

    /// @param region the provider's name of a region; the last place also stands for every other one
    /// @param site the site of the machines there
    /// @param managers the managers to contact from there
    public record Place(String region, Site site, List<Manager> managers) {
        public Place {
            managers = List.copyOf(managers);
        }
    }

    /// @param contacted where a machine reaches it, host:port
    /// @param certified its cluster address, which its certificate names, host:port
    public record Manager(String contacted, String certified) {
        /// One of the machine's own site.
        public static Manager near(String address) {
            return new Manager(address, address);
        }
    }

    /// The script with its placeholders.
    ///
    /// @throws BeltException.InvalidInput if a value cannot be written in a script
    public String text(NodeFileRenderer renderer) {
        if (bundles.isEmpty()) {
            throw new BeltException.NotFound(
                    ProvisionProblem.NO_BUNDLE, "there is no node bundle to distribute");
        }
        if (operator.lines().anyMatch(END_OF_OPERATOR::equals)) {
            throw new BeltException.InvalidInput(
                    ProvisionProblem.USER_DATA,
                    "the user data contains the reserved line " + END_OF_OPERATOR);
        }
        return CompactScript.of(
                renderer.render(
                        new NodeFile.JoinScript(
                                cluster,
                                cases(),
                                networks(),
                                tunnels,
                                bundles.stream()
                                        .map(each ->
                                                new NodeFile.JoinScript.Bundle(
                                                        each.version(), each.arch(), each.sha256()))
                                        .toList(),
                                new NodeFile.JoinScript.Kernel(
                                        renderer.render(
                                                        new NodeFile.SysctlDropIn(
                                                                kernel.describe(), Map.of()))
                                                .strip(),
                                        kernel.unseen()),
                                rootPem.strip() + "\n",
                                files(renderer),
                                operator.strip())));
    }

    private List<NodeFile.JoinScript.Place> cases() {
        var cases = new ArrayList<NodeFile.JoinScript.Place>();
        for (Place place : places) {
            cases.add(
                    new NodeFile.JoinScript.Place(
                            cases.size() == places.size() - 1
                                    ? "*"
                                    : networks().isEmpty()
                                            ? word(place.region())
                                            : String.join("|", place.site().ranges()),
                            place.site().name(),
                            String.join(" ", place.site().ranges()),
                            place.managers().stream()
                                    .map(Manager::contacted)
                                    .collect(Collectors.joining(" ")),
                            place.managers().stream()
                                    .filter(each -> !each.contacted().equals(each.certified()))
                                    .map(each -> each.contacted() + "=" + each.certified())
                                    .collect(Collectors.joining(" "))));
        }
        return cases;
    }

    /// The ranges by which a machine finds its site where its region does not tell, as with Hetzner's networks of 100 servers; otherwise empty.
    private String networks() {
        boolean byRegion =
                places.stream()
                        .allMatch(each ->
                                !each.region().isEmpty()
                                        && each.site().name().contains(word(each.region())));
        return places.size() == 1
                        || byRegion
                        || places.stream().anyMatch(each -> each.site().ranges().isEmpty())
                ? ""
                : places.stream()
                        .flatMap(each -> each.site().ranges().stream())
                        .collect(Collectors.joining(" "));
    }

    /// A region as a word of the script; providers take its name in any case.
    private static String word(String region) {
        return region.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]", "_");
    }

    private NodeFile.JoinScript.Files files(NodeFileRenderer renderer) {
        var services = new ArrayList<NodeFile.SuperviseScript.Service>();
        if (engine) {
            services.add(EnginePlanner.SERVICE);
        }
        services.add(NodePlanner.BELTD_SERVICE);
        return new NodeFile.JoinScript.Files(
                renderer.render(
                        new NodeFile.BeltdConfig(
                                "@BELT_ADDRESS@",
                                "",
                                "",
                                "@BELT_NAME@",
                                engine ? NodePaths.DOCKER_SOCKET : "",
                                labels,
                                "info")),
                renderer.render(new NodeFile.BeltdUnit(NodePaths.BELTD, NodePaths.CONFIG, engine)),
                CompactScript.packed(renderer.render(new NodeFile.SuperviseScript(services))),
                NodePaths.MUSL_JAVA,
                engine
                        ? renderer.render(
                                new NodeFile.EngineConfig(EngineSettings.fresh(labels, options)))
                        : "",
                renderer.render(new NodeFile.DockerSource("centos")),
                options.text(),
                options.proxy().text().reveal());
    }

    /// Fills the placeholders for one call of the provider.
    ///
    /// @param script the result of {@link #text}
    /// @param names the call's machines, in the call's order
    /// @param region their region
    /// @param ticket their ticket
    public static String filled(String script, List<String> names, String region, String ticket) {
        return script.replace(NAMES, String.join(" ", names))
                .replace(REGION, word(region))
                .replace(TICKET, ticket);
    }
}
