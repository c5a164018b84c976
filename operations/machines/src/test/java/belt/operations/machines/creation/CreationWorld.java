package belt.operations.machines.creation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.Secret;
import belt.operations.Progress;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Journal;
import belt.operations.workspace.state.Workspace;
import belt.provider.CreateRequest;
import belt.provider.Credentials;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.ProviderContext;
import belt.provider.Selection;
import belt.provider.Surroundings;
import belt.provider.testkit.FakeClock;
import belt.provider.testkit.FakeCloud;
import belt.provider.testkit.FakeCloudType;
import belt.provider.testkit.Faults;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One seed of {@link CreationPropertyTest}: a cloud, an operator's folder, and processes of belt that are killed
/// there. Machines are made, some are removed while that continues or after it, and removed names are made again.
final class CreationWorld {
    private static final int TIMEOUT = 60;
    private static final int BAD_DAYS = 10;

    private final Random random;
    private final FakeClock clock = new FakeClock();
    private final FakeCloud cloud;
    private final ClusterState cluster;
    private final List<String> names;
    private final Set<String> wanted;
    private final Set<String> leaving = new LinkedHashSet<>();
    private final Faults faults;

    CreationWorld(long seed, Path folder) {
        this.random = new Random(seed);
        var limits =
                new FakeCloud.Limits(
                        5000,
                        1 + random.nextInt(5),
                        250,
                        Duration.ofSeconds(random.nextInt(10)),
                        Duration.ofSeconds(random.nextInt(60)),
                        random.nextInt(3) == 0);
        this.cloud = new FakeCloud(clock, limits);
        this.cluster = Workspace.find(folder).create("demo", "cloud", Map.of());
        this.names =
                IntStream.rangeClosed(1, 1 + random.nextInt(8))
                        .mapToObj(number -> "n" + number)
                        .toList();
        this.wanted = new LinkedHashSet<>(names);
        this.faults = Faults.random(seed, random.nextDouble() * 0.5);
    }

    void run() throws InterruptedException {
        boolean back = random.nextInt(3) == 0;
        boolean amid = random.nextInt(4) == 0;
        until(creationContext -> goOn(creationContext, "op", names, back, amid));
        if (result("op").equals("rolled-back")) {
            wanted.clear();
        } else {
            until(creationContext -> dismiss(creationContext, leaving)); // removals begun meanwhile
        }
        check();
        if (random.nextBoolean()) {
            Set<String> some = some(wanted);
            until(creationContext -> dismiss(creationContext, some));
            check();
            wanted.addAll(some);
            List<String> again = List.copyOf(wanted);
            until(creationContext -> goOn(creationContext, "again", again, false, false));
            check();
        }
    }

    private Set<String> some(Collection<String> all) {
        var some = new LinkedHashSet<>(all);
        some.removeIf(_ -> random.nextBoolean());
        return some;
    }

    private void check() {
        assertThat(cloud.paid())
                .as("existing")
                .extracting(FakeCloud.Unit::name)
                .containsExactlyInAnyOrderElementsOf(wanted);
        assertThat(cluster.inventory().machines())
                .as("recorded")
                .extracting(Machine::id)
                .containsExactlyInAnyOrderElementsOf(
                        cloud.paid().stream().map(unit -> Long.toString(unit.id())).toList());
        if (cloud.limits().knowsTokens() && result("op").equals("done")) {
            assertThat(cloud.neverRepeated())
                    .as("calls whose reply was lost and that were not made again")
                    .allMatch(token -> requests(token) > 1);
        }
    }

    /// How often a call was begun. belt may have been killed before it sent it.
    private long requests(String token) {
        return cluster.journal(clock).entries().stream()
                .filter(line -> line.event().equals(CreationLine.REQUESTED))
                .filter(line -> token.equals(line.details().get(BatchLine.TOKEN)))
                .count();
    }

    private interface Life {
        /// @return whether nothing is left to do
        boolean live(CreationContext creationContext) throws InterruptedException;
    }

    /// Runs belt again and again until it reports that it is done.
    private void until(Life life) throws InterruptedException {
        cloud.faults(faults);
        for (int lives = 0; !attempt(life); lives++) {
            if (lives == TIMEOUT) {
                fail("not done after " + lives + " lives");
            }
            if (lives > BAD_DAYS) { // faults end at some time
                cloud.faults(Faults.none());
            }
            clock.advance(Duration.ofSeconds(random.nextInt(100)));
        }
    }

    private boolean attempt(Life life) throws InterruptedException {
        var killer = random.nextInt(4) == 0 ? Killer.never() : new Killer(random.nextInt(60));
        cloud.watcher(killer::point);
        var around = new Surroundings(clock, clock, Map.of(), cluster.folder());
        var context =
                ProviderContext.of("demo", cluster.folder(), around)
                        .withCredentials(new Credentials("t", Map.of("token", Secret.of("t"))));
        try (MachineProvider provider = new FakeCloudType(cloud).open(context)) {
            var ledger = new KilledLedger(ClusterLedger.of(cluster, clock), killer, random);
            return life.live(
                    new CreationContext(
                            provider,
                            ledger,
                            around,
                            Progress.NONE,
                            () -> false,
                            1 + random.nextInt(2),
                            Duration.ofMinutes(10)));
        } catch (Killer.Killed e) {
            return false;
        } catch (BeltException.Bug e) {
            assertThat(killer.dead()).as(String.valueOf(e)).isTrue();
            return false;
        } catch (BeltException e) {
            return false;
        } finally {
            cloud.watcher(_ -> {});
        }
    }

    /// Begins, or resumes from the journal; sometimes another operation runs first.
    private boolean goOn(
            CreationContext creationContext,
            String operation,
            List<String> which,
            boolean back,
            boolean amid)
            throws InterruptedException {
        List<Journal.Entry> lines = cluster.journal(clock).unfinished().get(operation);
        if (lines == null) { // before the first line, or after the last
            return !result(operation).isEmpty() || begin(creationContext, operation, which);
        }
        Creation creation = Creation.of(operation, lines, creationContext.ledger(), clock);
        if (amid && random.nextInt(3) == 0) {
            return dismissAmid(creationContext);
        }
        if (back) {
            new Rollback(creationContext, creation).run();
            return true;
        }
        List<Item> items = creation.items();
        if (!items.isEmpty() && random.nextInt(6) == 0) { // a machine disappears at the provider
            clock.advance(CreationContext.SETTLED);
            cloud.vanish(items.get(random.nextInt(items.size())).name());
        }
        return finish(new CreationRun(creationContext, creation), creation);
    }

    private boolean begin(CreationContext creationContext, String operation, List<String> which)
            throws InterruptedException {
        MachineSpec spec = MachineSpec.of("small", "ssh-ed25519 AAAA").withUserData("#cloud");
        var request = CreateRequest.of(which, spec);
        Creation creation =
                Creation.begin(
                        operation,
                        creationContext.ledger(),
                        clock,
                        request,
                        Map.of("provider", "cloud"));
        return finish(new CreationRun(creationContext, creation), creation);
    }

    private boolean finish(CreationRun run, Creation creation) throws InterruptedException {
        List<Outcome<Machine>> outcomes = run.run();
        assertThat(outcomes)
                .extracting(Outcome::node)
                .containsExactlyInAnyOrderElementsOf(
                        creation.items().stream().map(Item::name).toList());
        boolean all = outcomes.stream().allMatch(Outcome.Done.class::isInstance);
        if (all) {
            creation.end("done");
        }
        return all;
    }

    /// `belt rm` of machines on record while their creation is open.
    private boolean dismissAmid(CreationContext creationContext) throws InterruptedException {
        var known = new LinkedHashSet<String>();
        creationContext.ledger().machines().forEach(machine -> known.add(machine.name()));
        creationContext
                .provider()
                .list(Selection.cluster())
                .forEach(machine -> known.add(machine.name()));
        Set<String> some = some(known);
        // whatever comes: the operator runs it again until it is done
        leaving.addAll(some);
        if (dismiss(creationContext, leaving)) {
            leaving.clear(); // and shall not be made again
        }
        return false; // the creation is looked at again
    }

    private boolean dismiss(CreationContext creationContext, Set<String> which)
            throws InterruptedException {
        wanted.removeAll(which);
        var machines = new ArrayList<>(recorded(creationContext, which));
        Set<String> names = machines.stream().map(Machine::name).collect(Collectors.toSet());
        Set<String> gone = creationContext.ledger().removedSince(Instant.MIN);
        for (Machine seen : creationContext.provider().list(Selection.cluster())) {
            boolean known = gone.contains(seen.id()) || !which.contains(seen.name());
            if (!known && names.add(seen.name())) {
                machines.add(seen);
            }
        }
        List<Outcome<Machine>> outcomes =
                new OperatorRemoval(creationContext.ledger(), clock)
                        .run(machines, open(creationContext), _ -> creationContext.provider());
        return outcomes.stream().allMatch(Outcome.Done.class::isInstance);
    }

    private static List<Machine> recorded(CreationContext creationContext, Set<String> which) {
        return creationContext.ledger().machines().stream()
                .filter(machine -> which.contains(machine.name()))
                .toList();
    }

    private List<Creation> open(CreationContext creationContext) {
        var open = new ArrayList<Creation>();
        cluster.journal(clock)
                .unfinished()
                .forEach((operation, lines) -> {
                    if (lines.getFirst().details().containsKey("size")) {
                        open.add(Creation.of(operation, lines, creationContext.ledger(), clock));
                    }
                });
        return open;
    }

    /// How an operation ended; empty if it has not.
    private String result(String operation) {
        return cluster.journal(clock).entries().stream()
                .filter(line -> line.operation().equals(operation))
                .filter(line -> line.event().equals(CreationLine.END))
                .map(line -> line.details().getOrDefault("result", ""))
                .findFirst()
                .orElse("");
    }
}
