package belt.daemon;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;

import belt.core.testkit.ArchitectureContract;
import belt.daemon.fixture.CrossesBoundaries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The allowed imports between modules on a node's side (docs/design/build.md). The operator's side has its own in
/// `cli`.
@Tag("slow")
class ArchitectureTest extends ArchitectureContract {
    private static final List<String> STATE = List.of("belt.model..", "belt.store..");

    /// What a module's package may import in addition to itself and to what every module may.
    private static final Map<String, List<String>> MAY_IMPORT =
            Map.ofEntries(
                    entry(
                            "belt.core..",
                            List.of(
                                    "org.snakeyaml..",
                                    "org.apache.commons.compress..",
                                    "tools.jackson.core..")),
                    entry("belt.net..", List.of()),
                    entry("belt.model..", List.of()),
                    entry("belt.spec..", List.of("belt.model..", "belt.net..")),
                    entry("belt.store..", and(STATE, "belt.net..")),
                    entry("belt.raft..", and(STATE, "org.apache.ratis..", "belt.pki..")),
                    entry("belt.pki..", List.of("org.bouncycastle..")),
                    entry("belt.api..", List.of("belt.model..")),
                    entry("belt.transport..", List.of("belt.pki..", "io.netty..")),
                    entry(
                            "belt.control..",
                            and(
                                    STATE,
                                    "belt.net..",
                                    "belt.api..",
                                    "belt.pki..",
                                    "org.shredzone.acme4j..",
                                    "org.xbill.DNS..")),
                    entry(
                            "belt.overlay..",
                            List.of(
                                    "belt.model..",
                                    "belt.api..",
                                    "belt.net..",
                                    "belt.linux..",
                                    "org.xbill.DNS..")),
                    entry(
                            "belt.agent..",
                            List.of(
                                    "belt.model..",
                                    "belt.api..",
                                    "belt.pki..",
                                    "belt.transport..",
                                    "belt.engine..",
                                    "belt.linux..",
                                    "belt.net..",
                                    "belt.overlay..",
                                    "org.sqlite..",
                                    "org.w3c.dom..",
                                    "org.xml.sax..",
                                    "software.amazon.awssdk..")),
                    entry(
                            "belt.http..",
                            and(
                                    STATE,
                                    "belt.net..",
                                    "belt.spec..",
                                    "org.eclipse.jetty..",
                                    "org.apache.hc.core5..",
                                    "tools.jackson.core..",
                                    "belt.pki..")));

    private static List<String> and(List<String> some, String... more) {
        var all = new ArrayList<>(some);
        all.addAll(List.of(more));
        return List.copyOf(all);
    }

    @Override
    protected Map<String, List<String>> mayImport() {
        return MAY_IMPORT;
    }

    /// Only `raft` may import Ratis.
    @Override
    protected Class<?> culprit() {
        return CrossesBoundaries.class;
    }

    @Override
    protected String broken() {
        return "belt.daemon..";
    }

    @Test
    void aHeavyLibraryBelongsToOneModule() {
        owner("belt.raft..", "org.apache.ratis..");
        owner("belt.http..", "org.eclipse.jetty..");
        owner("belt.transport..", "io.netty..");
        owner("belt.engine..", "com.github.dockerjava..");
        owner("belt.pki..", "org.bouncycastle..");
        owner("belt.core.tar..", "org.apache.commons.compress..");
        owner("belt.agent.sqlite..", "org.sqlite..");
        owner("belt.control.https.acme..", "org.shredzone.acme4j..");
        owner("belt.linux..", "java.lang.foreign..");
    }

    private static void owner(String module, String library) {
        noClasses()
                .that()
                .resideOutsideOfPackages(module, "belt.client..") // only tests use the client
                .and()
                .resideInAPackage("belt..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .check(main());
    }

    @Test
    void modulesFormNoCycle() {
        slices().matching("belt.(*)..").should().beFreeOfCycles().check(main());
    }
}
