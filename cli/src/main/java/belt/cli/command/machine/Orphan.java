package belt.cli.command.machine;

import belt.cli.output.View;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.ProviderType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A machine with belt's tag that is no longer needed.
///
/// @param machine as its provider describes it
/// @param age how long it has existed
/// @param why why it is one: `in no inventory`, `failed, was kept until …`
/// @param known whether it is in the inventory of the cluster in use
/// @param priced whether its provider has prices: without one then, it costs nothing
/// @param soFar what it has cost; null if it has no price
record Orphan(
        Machine machine,
        Duration age,
        String why,
        boolean known,
        boolean priced,
        @Nullable BigDecimal soFar) {
    private static final BigDecimal CENT = new BigDecimal("0.01");

    static Orphan of(Machine machine, Instant now, String why, boolean known, ProviderType type) {
        Duration age = Duration.between(machine.createdAt(), now);
        BigDecimal price = machine.pricePerHour();
        return new Orphan(
                machine,
                age.isNegative() ? Duration.ZERO : age,
                why,
                known,
                type.can(Capability.PRICES),
                price == null ? null : type.billing().cost(price, machine.createdAt(), now));
    }

    PlannedChange planned() {
        return PlannedChange.remove(
                "machine",
                machine.name(),
                Phrase.list(machine.cluster(), machine.provider(), machine.id()));
    }

    static View<Orphan> view() {
        return View.<Orphan>of("orphan", orphan -> orphan.machine().name())
                .column("NAME", orphan -> orphan.machine().name())
                .column("CLUSTER", orphan -> orphan.machine().cluster())
                .column("PROVIDER", orphan -> orphan.machine().provider())
                .column("ID", orphan -> orphan.machine().id())
                .droppable("REGION", 1, orphan -> orphan.machine().region())
                .droppable("SIZE", 2, orphan -> orphan.machine().size())
                .column("AGE", Orphan::ageText)
                .column("PER HOUR", Orphan::perHour)
                .column("SO FAR", Orphan::soFarText)
                .droppable("MADE BY", 3, Orphan::creator)
                .droppable("WHY", 4, Orphan::why)
                .data(Orphan::data);
    }

    /// ` by ada@laptop`; empty if unknown.
    String by() {
        String creator = machine.labels().get(MachineLabels.CREATOR);
        return creator == null ? "" : " by " + creator;
    }

    private String creator() {
        return machine.labels().getOrDefault(MachineLabels.CREATOR, "-");
    }

    private String ageText() {
        long minutes = age.toMinutes();
        return minutes < 120
                ? minutes + "m"
                : minutes < 48 * 60 ? minutes / 60 + "h" : minutes / 60 / 24 + "d";
    }

    private String perHour() {
        BigDecimal price = machine.pricePerHour();
        return price == null ? unknown() : "$" + price.setScale(4, RoundingMode.HALF_UP);
    }

    private String unknown() {
        return priced ? "-" : "?";
    }

    /// In cents, with more digits below one cent.
    private String soFarText() {
        if (soFar == null) {
            return unknown();
        }
        boolean tiny = soFar.compareTo(CENT) < 0 && soFar.signum() > 0;
        return "$" + soFar.setScale(tiny ? 4 : 2, RoundingMode.HALF_UP).toPlainString();
    }

    private Map<String, Object> data() {
        var data = new LinkedHashMap<String, Object>();
        data.put("name", machine.name());
        data.put("cluster", machine.cluster());
        data.put("provider", machine.provider());
        data.put("id", machine.id());
        data.put("createdAt", machine.createdAt().toString());
        String creator = machine.labels().get(MachineLabels.CREATOR);
        if (creator != null) {
            data.put("creator", creator);
        }
        data.put("why", why);
        BigDecimal price = machine.pricePerHour();
        if (price != null) {
            data.put("pricePerHour", price);
        }
        if (soFar != null) {
            data.put("costSoFar", soFar.setScale(4, RoundingMode.HALF_UP));
        }
        return data;
    }
}
