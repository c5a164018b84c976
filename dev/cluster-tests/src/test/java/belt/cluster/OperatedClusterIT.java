package belt.cluster;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Four machines, on which several groups of tests run in turn. Each leaves all nodes ready and the service `web`
/// running.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Tag("full")
class OperatedClusterIT {
    private Terminal terminal;

    @RegisterExtension
    final AfterTestExecutionCallback portrait =
            context -> {
                if (context.getExecutionException().isPresent()) {
                    System.err.println(terminal.operator().portrait(Terminal.NODES));
                }
            };

    @BeforeAll
    void makeMachines(@TempDir Path folder) {
        Needs.assumeMet();
        List.of("cfssl", "openssl", "prometheus", "influxd", "influx")
                .forEach(Needs::assumeProgram);
        terminal = new Terminal(folder);
        terminal.createMachines();
    }

    @AfterAll
    void removeMachines() {
        if (terminal != null) {
            terminal.ok("belt rm -y --accept-risk data-loss 'node[1:4]'");
        }
    }

    @Nested
    @Order(1)
    class Service extends ServiceChecks {
        Service() {
            super(terminal);
        }
    }

    @Nested
    @Order(2)
    class Ca extends CaChecks {
        Ca() {
            super(terminal);
        }
    }

    @Nested
    @Order(3)
    class Manager extends ManagerChecks {
        Manager() {
            super(terminal);
        }
    }

    @Nested
    @Order(4)
    class Observation extends ObservationChecks {
        Observation() {
            super(terminal);
        }
    }

    @Nested
    @Order(5)
    class Monitor extends MonitorChecks {
        Monitor() {
            super(terminal);
        }
    }

    @Nested
    @Order(6)
    class Doctor extends DoctorChecks {
        Doctor() {
            super(terminal);
        }
    }
}
