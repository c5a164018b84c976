package belt.operations.membership.join;

import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Finish;
import belt.operations.machines.creation.FirstBoot;
import belt.operations.machines.creation.Stage;
import belt.operations.machines.machine.BareFinish;
import belt.operations.machines.node.ProvisionFinish;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Chooses how creations end.
public final class Finishes {
    private final Supplier<ProvisionFinish> provision;
    private final Function<JoinRole, JoinFinish> join;

    public Finishes(Supplier<ProvisionFinish> provision, Function<JoinRole, JoinFinish> join) {
        this.provision = provision;
        this.join = join;
    }

    /// For a new creation.
    public Finish of(boolean bare) {
        return bare ? new BareFinish() : provision.get();
    }

    /// For an interrupted creation: as its first line says.
    public Finish of(Creation creation) {
        Optional<JoinFinish> joining = findJoin(creation.beginning());
        return joining.isPresent() ? joining.get() : of(isBare(creation.beginning()));
    }

    /// The first-boot user data for a creation's machines.
    public FirstBoot firstBoot(Creation creation) {
        return findJoin(creation.beginning())
                .map(finish -> finish.firstBoot(InitialSpecs.decode(creation.beginning())))
                .orElse(FirstBoot.asWritten());
    }

    /// Empty unless a creation's first line says that its machines join by themselves.
    public Optional<JoinFinish> findJoin(Map<String, String> beginning) {
        return JoinFinish.findRole(beginning).map(join);
    }

    /// The stage that a creation's machines have to reach.
    static Stage goal(Creation creation) {
        return JoinFinish.findRole(creation.beginning())
                .map(JoinFinish::goal)
                .orElseGet(() ->
                        isBare(creation.beginning())
                                ? new BareFinish().goal()
                                : ProvisionFinish.GOAL);
    }

    private static boolean isBare(Map<String, String> beginning) {
        return BareFinish.WORD.equals(beginning.get(Finish.KEY));
    }
}
