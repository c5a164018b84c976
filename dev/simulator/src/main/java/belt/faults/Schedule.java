package belt.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/// The faults of a run: the same for the same seed.
///
/// @param events by their begin
record Schedule(List<Event> events) {
    private static final int MIN_MILLIS = 200;
    private static final int MAX_MILLIS = 3_000;
    private static final int MAX_PAUSE_MILLIS = 2_500;
    private static final int MAX_JUMP_SECONDS = 24 * 60 * 60;

    /// One of so many times all managers are killed at once.
    private static final int ALL = 8;

    /// @param begin since the start of the run
    /// @param end since the start of the run
    record Event(Duration begin, Duration end, Fault fault) {
        @Override
        public String toString() {
            return "%5d to %5d ms: %s".formatted(begin.toMillis(), end.toMillis(), fault);
        }
    }

    Schedule {
        events = List.copyOf(events);
    }

    /// @param time within which all faults begin and end
    static Schedule of(long seed, int managers, Duration time) {
        var random = new SplittableRandom(seed);
        var events = new ArrayList<Event>();
        long[] busyUntil = new long[managers]; // a process can be killed or stopped, not both
        long[] movedUntil = new long[managers];
        long end = time.toMillis();
        for (long at = pause(random); at < end - MIN_MILLIS; at += pause(random)) {
            long over = Math.min(end, at + random.nextInt(MIN_MILLIS, MAX_MILLIS));
            var begin = Duration.ofMillis(at);
            var last = Duration.ofMillis(over);
            if (random.nextInt(ALL) == 0) {
                for (int i = 0; i < managers; i++) {
                    if (busyUntil[i] <= at) {
                        busyUntil[i] = over;
                        events.add(new Event(begin, last, new Fault.Killed(i)));
                    }
                }
                continue;
            }
            int manager = random.nextInt(managers);
            Fault fault =
                    switch (random.nextInt(6)) {
                        case 0 -> new Fault.Killed(manager);
                        case 1 -> new Fault.Stopped(manager);
                        case 2 ->
                                new Fault.OneWay(
                                        manager,
                                        (manager + 1 + random.nextInt(managers - 1)) % managers);
                        case 3 -> new Fault.Isolated(manager);
                        case 4 -> new Fault.ClockMoved(manager, jump(random));
                        default -> new Fault.DiskFull(manager);
                    };
            boolean process = fault instanceof Fault.Killed || fault instanceof Fault.Stopped;
            long[] until =
                    process ? busyUntil : fault instanceof Fault.ClockMoved ? movedUntil : null;
            if (until != null) {
                if (until[manager] > at) {
                    continue;
                }
                until[manager] = over;
            }
            events.add(new Event(begin, last, fault));
        }
        events.sort(Comparator.comparing(Event::begin));
        return new Schedule(events);
    }

    /// From a second to a day, either way.
    private static int jump(SplittableRandom random) {
        int seconds = (int) Math.pow(MAX_JUMP_SECONDS, random.nextDouble());
        return random.nextBoolean() ? seconds : -seconds;
    }

    private static int pause(SplittableRandom random) {
        return random.nextInt(MAX_PAUSE_MILLIS);
    }
}
