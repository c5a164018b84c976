package belt.cli.term;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/// All questions go through {@link TerminalPrompt}, whose methods have their tests in {@link QuestionsIT}: code that
/// reads the terminal itself would ask under a live display.
class TerminalReadersTest {
    /// Classes that pass the standard input on to a program, here or on a machine.
    private static final List<String> PASS_ON =
            List.of(
                    "belt.operations.applications.compose.ComposeReader",
                    "belt.cli.command.resource.FileCreate", // `-c -`
                    "belt.cli.command.resource.SecretInput", // `belt secret import -`
                    "belt.cli.command.cluster.Use", // `belt use --import -`
                    "belt.cli.command.compat.dockermachine.DriverFlags",
                    "belt.cli.command.compat.dockermachine.Ssh",
                    "belt.cli.command.compose.ComposeCp", // `belt compose cp -`
                    "belt.cli.command.object.Put", // `belt put -`
                    "belt.cli.command.play.AnsibleRun",
                    "belt.cli.command.remote.MachineExec",
                    "belt.cli.command.machine.Terminal",
                    "belt.cli.command.shell.Shell",
                    "belt.cli.command.swarm.DockerCli",
                    "belt.cli.command.swarm.RemoteDocker");

    /// Classes that start programs which have the terminal to themselves.
    private static final List<String> LEND =
            List.of(
                    "belt.operations.workspace.credential.SecretCommand",
                    "belt.cli.command.play.AnsibleRun",
                    "belt.cli.command.swarm.DockerCli");

    private static final JavaClasses MAIN =
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    .importPackages("belt.cli");

    @Test
    void nobodyElseReadsTheTerminal() {
        noClasses()
                .that(areOutside(PASS_ON))
                .should()
                .callMethod(Io.class, "in")
                .orShould()
                .callMethod(System.class, "console")
                .check(MAIN);
    }

    @Test
    void nobodyElseGivesItAway() {
        noClasses()
                .that(areOutside(LEND))
                .should()
                .callMethod(ProcessBuilder.class, "inheritIO")
                .orShould()
                .accessField(ProcessBuilder.Redirect.class, "INHERIT")
                .check(MAIN);
    }

    private static DescribedPredicate<JavaClass> areOutside(List<String> known) {
        return describe(
                "are neither here nor among " + known,
                type ->
                        !type.getPackageName().equals("belt.cli.term")
                                && !known.contains(type.getName()));
    }
}
