package belt.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.ResourceOps;
import belt.control.project.PreviewCluster;
import belt.core.StackLabel;
import belt.model.Cluster;
import belt.model.OperatorCertificate;
import belt.model.ResourceChange;
import belt.model.RestartCondition;
import belt.model.RestartPolicy;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.model.TaskState;
import belt.model.UpdateOrder;
import belt.model.VolumeClaim;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupScope;
import belt.model.backup.BackupStatus;
import belt.model.backup.VolumeSnapshot;
import belt.model.dns.DnsStatus;
import belt.model.health.BackendChecks;
import belt.model.health.NodeWarning;
import belt.model.route.ProxyLabels;
import belt.model.setting.BackupSettings;
import belt.model.setting.DrillSettings;
import belt.model.state.AcmeOrder;
import belt.model.state.GroupAction;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.model.state.HostCertificate;
import belt.model.state.Maintenance;
import belt.model.state.ProjectPreview;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class HealthMonitorTest {
    private final MonitoredCluster world = new MonitoredCluster();
    private final SteppedCluster cluster = world.cluster;

    private static ServiceSpec on(String node, ServiceSpec spec) {
        return spec.withConstraints(List.of("node.hostname==" + node));
    }

    private static ServiceSpec restarting(RestartCondition condition, ServiceSpec spec) {
        return spec.changeTask(
                task -> Specs.restarting(task, RestartPolicy.DEFAULT.withCondition(condition)));
    }

    private static ServiceSpec job(String name) {
        return restarting(
                RestartCondition.NONE,
                Specs.spec(name, Specs.task("hello"), new ServiceMode.ReplicatedJob(1, 1)));
    }

    private void end(ServiceId service, TaskState state) {
        cluster.end(cluster.running(service).getFirst(), state);
    }

    private Instant inDays(int days) {
        return cluster.clock.instant().plus(Duration.ofDays(days));
    }

    private ServiceId routed(boolean https) {
        cluster.create(
                on("w1", Specs.global(ProxyLabels.SERVICE))
                        .withLabel(ProxyLabels.PART, ProxyLabels.PROXY));
        return cluster.create(
                Specs.replicated("web", 1)
                        .withLabel("belt.route.1.host", "a.test")
                        .withLabel("belt.route.1.https", Boolean.toString(https)));
    }

    @Test
    void anHourOfNormalDeploymentsSendsNothing() {
        Instant end = cluster.clock.instant().plus(Duration.ofHours(1));
        ServiceId web = routed(false);
        ServiceId init =
                cluster.create(
                        restarting(
                                RestartCondition.ON_FAILURE,
                                on("m1", Specs.replicated("init", 1))));
        world.pass(5);
        end(init, TaskState.COMPLETE);
        for (int release = 1; cluster.clock.instant().isBefore(end); release++) {
            // a rolling update on slow nodes, which stays below its replicas for minutes
            cluster.scale(web, 4 + release % 3);
            cluster.update(
                    web,
                    Specs.release(
                            cluster.service(web).spec(),
                            "web:" + release,
                            release % 2 == 0 ? UpdateOrder.START_FIRST : UpdateOrder.STOP_FIRST));
            cluster.alive.clear();
            world.pass(120);
            for (int step = 0; step < 15; step++) {
                cluster.alive.addAll(List.of(world.manager, world.worker));
                cluster.agents();
                cluster.alive.clear();
                world.pass(15);
            }
            cluster.alive.addAll(List.of(world.manager, world.worker));
            // an application that exits until its database is ready
            cluster.crashingImages.add("app");
            ServiceId app = cluster.create(Specs.withImage(Specs.replicated("app", 3), "app"));
            ServiceId migration = cluster.create(job("migration"));
            ServiceId oneOff =
                    cluster.create(job("run").withLabel(ServiceSpec.ONE_OFF_LABEL, "app"));
            world.pass(30);
            cluster.crashingImages.clear();
            end(migration, TaskState.COMPLETE);
            end(oneOff, TaskState.FAILED);
            world.pass(90);
            world.changeLeader();
            world.pass(90);
            assertThat(cluster.running(web)).hasSize(4 + release % 3);
            List.of(app, migration, oneOff).forEach(cluster::remove);
        }
        world.expect(60);
    }

    @Test
    void aBrokenPreviewCallsNobody() {
        world.put(ProjectPreview.KIND, "pr", PreviewCluster.ready("pr", cluster.clock.instant()));
        cluster.create(
                on("nowhere", Specs.replicated("pr_web", 1))
                        .withLabel("belt.route.1.host", "pr.test"));
        cluster.create(on("nowhere", Specs.replicated("prod_web", 1)));
        world.expect(900, "started service-below-replicas prod_web");
    }

    @Test
    void aNodeThatStaysDownIsReportedWithItsServiceInOneMessage() {
        cluster.create(on("w1", Specs.replicated("db", 1)));
        cluster.create(Specs.global("agent"));
        world.pass(5);
        cluster.down(world.worker);
        world.expect(55);
        cluster.up(world.worker);
        world.expect(60);
        cluster.down(world.worker);
        world.pass(90);
        assertThat(world.received("ops")).hasSize(1);
        world.expect(0, "started node-down w1", "started service-below-replicas db");
        cluster.up(world.worker);
        world.expect(10);
        assertThat(world.monitor.problems()).isEmpty();
        world.expect(50, "resolved node-down w1", "resolved service-below-replicas db");
    }

    @Test
    void aTaskThatNeverFinishesStartingIsReportedAfterTenMinutes() {
        cluster.alive.clear();
        cluster.create(Specs.replicated("web", 1));
        world.expect(595);
        world.expect(30, "started service-below-replicas web");
    }

    @Test
    void aCrashLoopIsOneAlertAcrossLeaders() {
        cluster.crashingImages.add("hello");
        cluster.create(Specs.replicated("web", 2));
        world.expect(90, "started service-crash-loop web");
        world.expect(700);
        world.changeLeader();
        world.expect(200);
        cluster.crashingImages.clear();
        world.expect(150, "resolved service-crash-loop web");
    }

    @Test
    void aPausedUpdate() {
        ServiceId web = cluster.create(Specs.replicated("web", 2));
        world.pass(5);
        cluster.missingImages.add("typo");
        cluster.update(web, Specs.withImage(cluster.service(web).spec(), "typo"));
        world.pass(120);
        assertThat(world.takeAlerts())
                .contains("started update-paused web", "started service-crash-loop web");
    }

    @Test
    void aRouteWithoutProxyOrBackend() {
        ServiceId web = routed(false);
        world.pass(5);
        cluster.down(world.worker);
        world.expect(30, "started route-no-proxy a.test/");
        cluster.up(world.worker);
        cluster.scale(web, 0);
        world.expect(90, "resolved route-no-proxy a.test/", "started route-no-backend a.test/");
    }

    @Test
    void aRouteInMaintenanceNeedsNoBackend() {
        ServiceId web = routed(false);
        cluster.update(web, cluster.service(web).spec().withLabel(StackLabel.NAME, "shop"));
        cluster.propose(
                new Action.PutResource(
                        Maintenance.KIND.encode("shop", Maintenance.OFF.switched(true, List.of())),
                        0));
        cluster.scale(web, 0);
        world.expect(120);
        new ResourceOps(cluster.store, cluster.log)
                .apply(
                        ResourceChange.remove(
                                Maintenance.KIND,
                                "shop",
                                cluster.store.<Long>read(view ->
                                        view.resource(Maintenance.KIND, "shop")
                                                .orElseThrow()
                                                .meta()
                                                .version())));
        world.expect(90, "started route-no-backend a.test/");
    }

    @Test
    void aFailedJobStaysAProblemUntilARunSucceeds() {
        ServiceId report = cluster.create(job("report").withLabel("belt.schedule", "*/5 * * * *"));
        world.expect(310);
        end(report, TaskState.FAILED);
        world.expect(40, "started job-failed report");
        world.changeLeader();
        world.expect(400);
        end(report, TaskState.COMPLETE);
        world.expect(60, "resolved job-failed report");
    }

    @Test
    void jobsThatCannotStartOrNeverEndAreOverdue() {
        cluster.create(on("none", job("blocked")));
        cluster.create(job("hung").withLabel("belt.schedule", "@hourly"));
        world.expect(90, "started job-overdue blocked");
        cluster.pass(Duration.ofMinutes(170));
        world.expect(480);
        world.expect(120, "started job-overdue hung");
    }

    @Test
    void aFailedAndAnOverdueBackup() {
        var settings =
                new BackupSettings(
                        "data", "/backups", 0, "", "", Duration.ZERO, Duration.ZERO, Duration.ZERO);
        cluster.create(
                ServiceSpec.ofProcess("data-backup", List.of("true"))
                        .withMode(new ServiceMode.ReplicatedJob(1, 1))
                        .withLabels(
                                settings.withDrill(new DrillSettings("@weekly", Duration.ZERO))
                                        .labels())
                        .withLabel("belt.schedule", "@hourly"));
        cluster.propose(
                new Action.PutClaim(VolumeClaim.of("data", cluster.node(world.manager)), 0));
        BackupStatus failed =
                BackupStatus.initial("/backups")
                        .after("data", new BackupEvent.Failed(inDays(0), "wrong password"));
        world.put(BackupStatus.KIND, "data", failed);
        world.expect(30, "started backup-failed data");
        BackupStatus unproven =
                failed.after("data", new BackupEvent.Drilled(inDays(0), "", "exited"));
        world.put(BackupStatus.KIND, "data", unproven);
        world.expect(30, "started backup-drill-failed data");
        world.put(
                BackupStatus.KIND,
                "data",
                unproven.after("data", new BackupEvent.Drilled(inDays(0), "", "")));
        world.expect(60, "resolved backup-drill-failed data");
        cluster.pass(Duration.ofHours(2));
        world.expect(90, "started backup-overdue data");
        world.put(
                BackupStatus.KIND,
                "data",
                failed.after(
                        "data",
                        new BackupEvent.Saved(
                                List.of(
                                        new VolumeSnapshot(
                                                "1",
                                                inDays(0),
                                                "data",
                                                new BackupScope("", ""),
                                                "",
                                                "",
                                                "",
                                                VolumeSnapshot.Pass.SINGLE,
                                                1,
                                                1,
                                                true,
                                                false,
                                                new VolumeSnapshot.Conditions(true, false))))));
        world.expect(60, "resolved backup-failed data", "resolved backup-overdue data");
    }

    @Test
    void certificatesAreReportedThreeWeeksAhead() {
        routed(true);
        world.put(
                AcmeOrder.KIND,
                "order",
                new AcmeOrder("a.test", "", "", "wrong address", null, List.of()));
        world.expect(90, "started certificate-missing a.test");
        var issued = new HostCertificate.Issued("ca");
        world.put(
                HostCertificate.KIND,
                "short",
                new HostCertificate("a.test", issued, inDays(6), inDays(4)));
        world.expect(120, "resolved certificate-missing a.test");
        world.put(
                HostCertificate.KIND,
                "long",
                new HostCertificate("a.test", issued, inDays(90), inDays(60)));
        Cluster stored = cluster.store.read(view -> Objects.requireNonNull(view.cluster()));
        cluster.propose(
                new Action.PutCluster(
                        stored.withOperators(
                                List.of(
                                        new OperatorCertificate(
                                                "1", "ci", "deploy", inDays(0), inDays(90), null),
                                        new OperatorCertificate(
                                                "2", "gone", "read", inDays(0), inDays(9),
                                                inDays(0)))),
                        stored.meta().version()));
        cluster.clock.advance(Duration.ofDays(68));
        world.expect(90);
        cluster.clock.advance(Duration.ofDays(1));
        world.expect(
                90,
                "started certificate-expiring a.test",
                "started certificate-expiring operator ci");
        cluster.clock.advance(Duration.ofDays(7300));
        world.expect(30, "started certificate-expiring cluster CA");
    }

    @Test
    void whatNodesReport() {
        world.monitor.reported(
                world.manager,
                List.of(
                        new NodeWarning.Disk("/", 93),
                        new NodeWarning.Inodes("/data", 99),
                        BackendChecks.NO_LUA,
                        new NodeWarning.Heap(95),
                        new NodeWarning.Expiry(
                                NodeWarning.Credential.API_CERTIFICATE, inDays(20))));
        world.managers.put(world.manager, false);
        cluster.engine(world.worker, false);
        world.expect(
                90,
                "started disk-full m1:/",
                "started disk-full m1:/data",
                "started proxy-degraded m1",
                "started manager-memory m1",
                "started certificate-expiring API m1",
                "started manager-unreachable m1",
                "started engine-down w1");
    }

    @Test
    void anAutoscalerThatStopsOrKeepsFailing() {
        world.put(
                GroupPolicy.KIND,
                GroupPolicy.NAME,
                new GroupPolicy(
                        List.of(
                                new GroupPolicy.MachineGroup(
                                        "pool", 0, 1, "", "", "", "", "", true, Map.of(),
                                        Map.of())),
                        GroupPolicy.Controller.SERVICE,
                        "none",
                        1,
                        Duration.ZERO,
                        Duration.ZERO));
        world.put(GroupStatus.KIND, GroupStatus.NAME, GroupStatus.NONE.at(inDays(0)));
        world.expect(140);
        world.expect(30, "started autoscaler-stuck pool");
        world.put(GroupStatus.KIND, GroupStatus.NAME, GroupStatus.NONE.at(inDays(0)));
        world.expect(60, "resolved autoscaler-stuck pool");
        world.put(
                GroupStatus.KIND,
                GroupStatus.NAME,
                GroupStatus.NONE
                        .at(inDays(0))
                        .withFailure(
                                new GroupStatus.Failure(
                                        "pool",
                                        GroupAction.ADD,
                                        "failed: quota",
                                        "",
                                        2,
                                        0,
                                        inDays(1))));
        world.expect(80, "started autoscaler-stuck pool");
    }

    @Test
    void reportsDnsRecordsThatCannotBeUpdated() {
        var host = new DnsStatus.Host("shop.test", true, "REFUSED", null);
        world.put(
                DnsStatus.KIND,
                DnsStatus.NAME,
                new DnsStatus("", List.of(), List.of(host), List.of(), Instant.EPOCH));
        world.expect(80, "started dns-failing shop.test");
        world.put(DnsStatus.KIND, DnsStatus.NAME, DnsStatus.EMPTY);
        world.expect(60, "resolved dns-failing shop.test");
    }

    @Test
    void aGlobalServiceThatIsNotRestartedIsBelowItsReplicas() {
        ServiceId agent = cluster.create(restarting(RestartCondition.NONE, Specs.global("agent")));
        ServiceId restarted = cluster.create(Specs.global("restarted"));
        world.pass(5);
        end(agent, TaskState.FAILED);
        end(restarted, TaskState.FAILED);
        world.expect(90, "started service-below-replicas agent");
        world.changeLeader();
        world.expect(900);
        cluster.update(agent, Specs.withImage(cluster.service(agent).spec(), "fixed"));
        world.expect(90, "resolved service-below-replicas agent");
    }

    @Test
    void aGlobalServiceIsNotMissingFromANodeThatLostItsLabel() {
        var unlabelled = cluster.node(world.worker).spec();
        cluster.propose(
                new Action.SetNodeSpec(
                        world.worker, unlabelled.withLabel("edge", "yes"), Action.ANY_VERSION));
        ServiceId edge =
                cluster.create(
                        restarting(RestartCondition.NONE, Specs.global("edge"))
                                .withConstraints(List.of("node.labels.edge==yes")));
        world.pass(5);
        end(edge, TaskState.REJECTED);
        cluster.propose(new Action.SetNodeSpec(world.worker, unlabelled, Action.ANY_VERSION));
        world.expect(120);
        world.changeLeader();
        world.expect(120);
    }

    @Test
    void servicesThatExitInOrderToBeRestartedSendNothing() {
        ServiceId worker = cluster.create(Specs.replicated("worker", 1));
        ServiceId periodic =
                cluster.create(
                        Specs.replicated("periodic", 1)
                                .changeTask(task ->
                                        task.withRestart(
                                                RestartPolicy.DEFAULT.withDelay(
                                                        Duration.ofHours(1)))));
        world.pass(5);
        end(periodic, TaskState.COMPLETE);
        for (int i = 0; i < 8; i++) {
            world.expect(120);
            end(worker, TaskState.COMPLETE);
        }
        for (int i = 0; i < 8; i++) {
            world.pass(15);
            end(worker, TaskState.COMPLETE);
        }
        world.expect(0, "started service-crash-loop worker");
    }

    @Test
    void aOneShotServiceOfComposeIsAProblemOnlyIfItFails() {
        cluster.join(Specs.withContainerFeatures(Specs.node("w2")));
        ServiceId init =
                cluster.create(
                        TaskOption.FINAL_EXIT.addTo(
                                restarting(
                                        RestartCondition.ON_FAILURE, Specs.replicated("init", 1))));
        for (int release = 0; release < 7; release++) {
            world.pass(5);
            end(init, TaskState.COMPLETE);
            world.expect(90);
            world.changeLeader();
            world.expect(90);
            cluster.update(init, Specs.withImage(cluster.service(init).spec(), "init:" + release));
        }
        cluster.crashingImages.add("init:6");
        world.pass(120);
        assertThat(world.takeAlerts())
                .isNotEmpty()
                .allMatch(alert -> alert.matches("started .* init"));
    }

    @Test
    void aBackendThatAcceptsNoConnections() {
        cluster.alive.remove(world.manager);
        ServiceId web = routed(false);
        cluster.update(web, on("m1", cluster.service(web).spec()));
        world.monitor.reported(world.worker, List.of(new NodeWarning.Backend(web, 80, false)));
        world.expect(120);
        cluster.alive.add(world.manager);
        world.pass(30);
        assertThat(world.monitor.problems()).as("a new task has time to listen").isEmpty();
        world.expect(30, "started route-no-backend a.test/");
        assertThat(world.monitor.problems().getFirst().message())
                .contains("port 80 of web are rejected", "w1");
        world.monitor.reported(world.worker, List.of(new NodeWarning.Backend(web, 81, false)));
        world.expect(60, "resolved route-no-backend a.test/");
    }

    @Test
    void theProxyDecidesWhetherATaskOnADownNodeIsABackend() {
        ServiceId web = routed(false);
        cluster.update(web, on("m1", cluster.service(web).spec()));
        world.pass(30);
        cluster.down(world.manager);
        world.expect(90, "started node-down m1", "started service-below-replicas web");
        world.monitor.reported(world.worker, List.of(new NodeWarning.Backend(web, 80, true)));
        world.expect(60, "started route-no-backend a.test/");
    }

    @Test
    void withoutAProxyATaskOnADownNodeIsNoBackend() {
        ServiceId web = routed(false);
        cluster.update(web, on("w1", cluster.service(web).spec()));
        world.pass(30);
        cluster.down(world.worker);
        world.pass(120);
        assertThat(world.takeAlerts())
                .contains("started route-no-proxy a.test/", "started route-no-backend a.test/");
    }
}
