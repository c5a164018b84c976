package belt.agent.kernel;

import belt.core.kernel.KernelProfile;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelStatus;
import belt.model.kernel.KernelValue;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a machine's kernel and files to what an order asks for. Every step can be interrupted and repeated. The object's lock guards all
/// fields.
final class KernelTuner {
    private static final Logger LOG = LoggerFactory.getLogger(KernelTuner.class);

    /// How long a corrected drift is reported.
    static final Duration DRIFT_NOTICE = Duration.ofHours(1);

    private record Drift(BigInteger value, Instant seen) {}

    private final RunningKernel kernel;
    private final KernelFiles files;
    private final InstantSource clock;

    /// The minimums that the kernel met after the last pass.
    private final Map<String, BigInteger> met = new HashMap<>();

    private final Map<String, BigInteger> refused = new HashMap<>();
    private final Map<String, Drift> drifts = new HashMap<>();

    KernelTuner(RunningKernel kernel, KernelFiles files, InstantSource clock) {
        this.kernel = kernel;
        this.files = files;
        this.clock = clock;
    }

    /// Changes nothing.
    synchronized KernelStatus preview(KernelOrder order) throws IOException {
        return pass(order).preview();
    }

    /// @param acknowledged whether an admin has just seen the drift, which ends its reports
    synchronized KernelStatus apply(KernelOrder order, boolean acknowledged) throws IOException {
        return pass(order).apply(acknowledged);
    }

    /// Sets the values of the last order again. Not every system applies belt's file at boot, and a leader may be far away.
    synchronized void resume() throws IOException {
        Optional<DropIn> stored = files.findDropIn();
        if (stored.isPresent() && !files.isMarked()) {
            new Pass(KernelStatus.NO_ORDER, false, stored, stored.get()).setValues();
        }
    }

    private Pass pass(KernelOrder order) throws IOException {
        Optional<String> fault = order.policy().findFault();
        if (fault.isPresent()) {
            throw new IOException(fault.get());
        }
        boolean reverted =
                switch (order.mode()) {
                    case AS_MARKED -> files.isMarked();
                    case TUNED -> false;
                    case REVERTED -> true;
                };
        Optional<DropIn> stored = files.findDropIn();
        // Only a revert shrinks the profile: the machine may need it, or be prepared for growth.
        long earlier = stored.orElse(DropIn.EMPTY).neighbours();
        long size =
                Math.max(earlier, order.findProfile().map(KernelProfile::neighbours).orElse(0L));
        var minimums = new TreeMap<String, BigInteger>();
        order.policy()
                .minimums()
                .forEach((key, value) -> minimums.put(key, BigInteger.valueOf(value)));
        return new Pass(
                order.revision(),
                reverted,
                stored,
                reverted ? DropIn.EMPTY : new DropIn(size, minimums, Map.of(), Map.of()));
    }

    /// One comparison of the machine with an order.
    private final class Pass {
        private final long revision;
        private final boolean reverted;
        private final Optional<DropIn> stored;
        private final KernelPlan plan;
        private final Map<String, BigInteger> wanted;
        private final Map<String, BigInteger> values = new TreeMap<>();
        private final Map<String, BigInteger> targets;
        private final Map<String, BigInteger> rounded;

        Pass(long revision, boolean reverted, Optional<DropIn> stored, DropIn next)
                throws IOException {
            this.revision = revision;
            this.reverted = reverted;
            this.stored = stored;
            this.plan =
                    new KernelPlan(
                            stored.orElse(DropIn.EMPTY),
                            next,
                            files.originals(),
                            files.configured());
            this.wanted = next.wanted();
            this.rounded = new TreeMap<>(plan.previous().rounded());
            plan.keys().forEach(this::read);
            this.targets = plan.targets(values);
        }

        private void read(String key) {
            kernel.find(key).ifPresent(value -> values.put(key, value));
        }

        KernelStatus preview() {
            var reached = new TreeMap<>(values);
            changes()
                    .forEach((key, target) -> {
                        if (!target.equals(refused.get(key))) {
                            reached.put(key, target);
                        }
                    });
            return status(reverted != files.isMarked() || !fileFor(reached).equals(stored));
        }

        KernelStatus apply(boolean acknowledged) throws IOException {
            drifts.putAll(newDrifts());
            if (acknowledged) {
                drifts.clear();
            }
            if (reverted) {
                files.mark(true);
            }
            setValues();
            Optional<DropIn> file = fileFor(values);
            if (file.isEmpty()) {
                files.removeDropIn();
            } else if (!file.equals(stored)) {
                files.write(file.get());
            }
            files.recordOriginals(
                    plan.toRestore(files.originals(), values, file.orElse(DropIn.EMPTY)));
            files.mark(reverted);
            return status(false);
        }

        void setValues() throws IOException {
            Map<String, BigInteger> changes = changes();
            var originals = new TreeMap<>(plan.originals());
            changes.keySet().forEach(key -> originals.putIfAbsent(key, values.get(key)));
            files.recordOriginals(originals);
            changes.forEach(this::set);
            refused.keySet().retainAll(changes.keySet());
            met.clear();
            wanted.forEach((key, minimum) -> {
                if (isAtLeast(key, minimum)) {
                    met.put(key, minimum);
                }
            });
        }

        private Map<String, BigInteger> changes() {
            var changes = new TreeMap<>(targets);
            changes.entrySet()
                    .removeIf(each ->
                            each.getValue().equals(values.get(each.getKey()))
                                    || !kernel.mayChange(each.getKey()));
            return changes;
        }

        private void set(String key, BigInteger target) {
            BigInteger before = values.get(key);
            kernel.trySet(key, target);
            read(key);
            BigInteger after = values.get(key);
            boolean isMinimum = target.equals(wanted.get(key));
            // The kernel may round up, even to the value that it had.
            if (after != null
                    && after.compareTo(target) >= 0
                    && (isMinimum || !after.equals(before))) {
                LOG.info("changed {} from {} to {}", key, before, after);
                targets.put(key, after);
                refused.remove(key);
                if (isMinimum && !after.equals(target)) {
                    rounded.put(key, after);
                }
            } else if (!target.equals(refused.put(key, target))) {
                LOG.warn("the kernel refuses {} = {} and keeps {}", key, target, values.get(key));
            }
        }

        private boolean isAtLeast(String key, BigInteger minimum) {
            BigInteger value = values.get(key);
            return value != null && value.compareTo(minimum) >= 0;
        }

        private Optional<DropIn> fileFor(Map<String, BigInteger> reached) {
            return reverted
                    ? Optional.empty()
                    : Optional.of(plan.dropIn(reached, rounded, kernel::mayChange));
        }

        private Map<String, Drift> newDrifts() {
            var found = new HashMap<String, Drift>();
            met.forEach((key, minimum) -> {
                BigInteger value = values.get(key);
                if (value != null && value.compareTo(minimum) < 0 && kernel.mayChange(key)) {
                    found.put(key, new Drift(value, clock.instant()));
                }
            });
            return found;
        }

        private KernelStatus status(boolean unsaved) {
            var recent = new HashMap<>(drifts);
            recent.putAll(newDrifts());
            recent.values()
                    .removeIf(each -> each.seen().plus(DRIFT_NOTICE).isBefore(clock.instant()));
            recent.keySet().retainAll(wanted.keySet());
            List<KernelValue> all =
                    plan.keys().stream()
                            .filter(key -> wanted.containsKey(key) || values.containsKey(key))
                            .map(key ->
                                    new KernelValue(
                                            key,
                                            Objects.toString(values.get(key), ""),
                                            String.valueOf(
                                                    targets.getOrDefault(key, wanted.get(key))),
                                            state(key),
                                            isExplicit(key),
                                            recent.containsKey(key)
                                                    ? recent.get(key).value().toString()
                                                    : ""))
                            .toList();
            return new KernelStatus(revision, all, files.isMarked(), unsaved, "");
        }

        private boolean isExplicit(String key) {
            return plan.next().minimums().containsKey(key);
        }

        private KernelValue.State state(String key) {
            BigInteger target = targets.get(key);
            if (target == null) {
                return kernel.mayHide(key) ? KernelValue.State.OF_HOST : KernelValue.State.MISSING;
            }
            if (target.equals(values.get(key))) {
                return KernelValue.State.GOOD;
            }
            if (!kernel.mayChange(key)) {
                return KernelValue.State.OF_HOST;
            }
            if (!target.equals(refused.get(key))) {
                return KernelValue.State.DIFFERS;
            }
            // An unprivileged container may not even change its own namespace.
            return kernel.isShared() && !isExplicit(key)
                    ? KernelValue.State.OF_HOST
                    : KernelValue.State.REFUSED;
        }
    }
}
