package belt.faults;

import belt.core.Deadline;
import belt.pki.OperatorCa;
import belt.simulator.ManagerApi;
import belt.simulator.SimulationFailed;
import belt.simulator.UnixHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/// Managers that can be broken.
final class FaultyCluster {
    private static final Duration START = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(50);

    private static final int TASKS_EACH = 2;

    private final FaultyNetwork network;
    private final ProcessService service;
    private final List<FaultyManager> managers = new ArrayList<>();

    private FaultyCluster(FaultyNetwork network, int size) {
        this.network = network;
        this.service = new ProcessService(size * TASKS_EACH);
    }

    static FaultyCluster create(int size, Path beltd, Path folder)
            throws IOException, InterruptedException, SimulationFailed {
        var cluster = new FaultyCluster(FaultyNetwork.create(size), size);
        OperatorCa ca = OperatorCa.create(Clock.systemUTC());
        for (int i = 0; i < size; i++) {
            FaultyManager manager = FaultyManager.create(i, beltd, folder, ca);
            cluster.managers.add(manager);
            manager.start();
        }
        String token = "";
        for (int i = 0; i < size; i++) {
            var api = new ManagerApi(cluster.managers.get(i).socket());
            if (!Deadline.in(START).await(POLL, api::answers)) {
                throw new SimulationFailed("no answer from " + cluster.managers.get(i).logTail());
            }
            if (i == 0) {
                api.init(FaultyNetwork.address(0), "active");
                token = api.token("Manager");
            } else {
                api.join(
                        FaultyNetwork.address(i),
                        FaultyNetwork.address(0) + ":2377",
                        token,
                        "active");
            }
        }
        cluster.service.create(cluster.sockets().getFirst());
        return cluster;
    }

    int size() {
        return managers.size();
    }

    private List<UnixHttp> sockets() {
        return managers.stream().map(manager -> new UnixHttp(manager.socket())).toList();
    }

    SlotWatch watchSlots(CountDownLatch end) {
        return new SlotWatch(service, sockets(), end);
    }

    ConfigApi configs(int manager) {
        return new ConfigApi(managers.get(manager).socket());
    }

    void begin(Fault fault) throws IOException, InterruptedException, SimulationFailed {
        switch (fault) {
            case Fault.Killed(int manager) -> managers.get(manager).kill();
            case Fault.Stopped(int manager) -> managers.get(manager).stop(true);
            case Fault.OneWay(int from, int to) -> network.drop(from, to, true);
            case Fault.Isolated(int manager) -> isolate(manager, true);
            case Fault.DiskFull(int manager) -> managers.get(manager).disk().fill();
            case Fault.ClockMoved(int manager, int seconds) ->
                    managers.get(manager).clock().move(seconds);
        }
    }

    void end(Fault fault) throws IOException, InterruptedException, SimulationFailed {
        switch (fault) {
            case Fault.Killed(int manager) -> managers.get(manager).start();
            case Fault.Stopped(int manager) -> managers.get(manager).stop(false);
            case Fault.OneWay(int from, int to) -> network.drop(from, to, false);
            case Fault.Isolated(int manager) -> isolate(manager, false);
            case Fault.DiskFull(int manager) -> managers.get(manager).disk().free();
            case Fault.ClockMoved(int manager, _) -> managers.get(manager).clock().move(0);
        }
    }

    private void isolate(int manager, boolean isolated)
            throws IOException, InterruptedException, SimulationFailed {
        for (int i = 0; i < managers.size(); i++) {
            if (i != manager) {
                network.drop(i, manager, isolated);
                network.drop(manager, i, isolated);
            }
        }
    }

    /// What a manager has, once it answers. Asked of each in turn after its leader was killed, this shows the state of
    /// more than one log.
    ///
    /// @throws SimulationFailed if it does not answer in time
    Map<String, Long> content(int manager, Duration limit)
            throws IOException, InterruptedException, SimulationFailed {
        Deadline deadline = Deadline.in(limit);
        while (true) {
            try {
                return configs(manager).all();
            } catch (IOException | SimulationFailed e) {
                if (!deadline.pause(POLL)) {
                    throw new SimulationFailed(
                            FaultyNetwork.name(manager)
                                    + " does not answer "
                                    + limit.toSeconds()
                                    + " s after the last fault: "
                                    + e.getMessage()
                                    + "\n"
                                    + managers.get(manager).logTail(),
                            e);
                }
            }
        }
    }

    /// The number of the manager that leads. Waits for the end of an election.
    int leader(Duration limit) throws InterruptedException, SimulationFailed {
        Deadline deadline = Deadline.in(limit);
        do {
            for (int i = 0; i < managers.size(); i++) {
                try {
                    if (new ManagerApi(managers.get(i).socket()).leads()) {
                        return i;
                    }
                } catch (IOException | SimulationFailed _) {
                    // it has just been started
                }
            }
        } while (deadline.pause(POLL));
        throw new SimulationFailed("there has been no leader for " + limit.toSeconds() + " s");
    }

    void end() throws IOException, InterruptedException, SimulationFailed {
        for (FaultyManager manager : managers) {
            manager.end();
        }
    }
}
