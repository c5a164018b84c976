package belt.operations.access.operator;

import belt.client.OperatorSummary;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// What revoking an operator covers. The folder of a new operator is written inside its creator's, so the creator has its keys too.
///
/// @param certificates those that remain to be revoked, creators first
/// @param warnings about access that remains
/// @param coversAdmin whether any covered certificate, even one that was revoked earlier, has the role `admin`
public record Revocation(
        List<OperatorSummary> certificates, List<String> warnings, boolean coversAdmin) {
    /// @param keep operators to spare, with those they created
    /// @param ownSerial the caller's certificate, which is only revoked by name
    static Revocation of(
            List<OperatorSummary> all,
            String name,
            List<String> keep,
            String ownSerial,
            Instant now) {
        var covered =
                new ArrayList<>(all.stream().filter(each -> each.name().equals(name)).toList());
        var warnings = new ArrayList<String>();
        for (int i = 0; i < covered.size(); i++) {
            for (OperatorSummary each : all) {
                if (!each.creatorSerial().equals(covered.get(i).serial())
                        || covered.contains(each)) {
                    continue;
                }
                if (!keep.contains(each.name()) && !each.serial().equals(ownSerial)) {
                    covered.add(each);
                } else if (each.isValid(now)) {
                    warnings.add(
                            "operator %s stays valid, although the directory of %s may contain its keys"
                                    .formatted(each.name(), each.creator()));
                }
            }
        }
        List<OperatorSummary> admins = covered.stream().filter(OperatorSummary::isAdmin).toList();
        for (OperatorSummary each : all) {
            if (covered.contains(each) || keep.contains(each.name()) || !each.isValid(now)) {
                continue;
            }
            List<OperatorSummary> active =
                    admins.stream().filter(admin -> mayHaveSeen(admin, each)).toList();
            if (each.isMonitor() && !active.isEmpty()) {
                covered.add(each);
            } else if (each.creator().isEmpty()
                    && active.stream().anyMatch(admin -> !admin.made().isAfter(each.made()))) {
                warnings.add(
                        "the creator of operator %s was not recorded; if it was %s, run: belt operator revoke %s"
                                .formatted(each.name(), name, each.name()));
            }
        }
        if (!admins.isEmpty()) {
            warnings.add(keyWarning(name, admins));
        }
        return new Revocation(
                covered.stream().filter(each -> each.revoked() == null).toList(),
                warnings.stream().distinct().toList(),
                !admins.isEmpty());
    }

    private static boolean mayHaveSeen(OperatorSummary admin, OperatorSummary other) {
        return other.made().isBefore(Objects.requireNonNullElse(admin.revoked(), admin.expires()));
    }

    private static String keyWarning(String name, List<OperatorSummary> admins) {
        for (OperatorSummary admin : admins) {
            Instant received = admin.keysReceived();
            if (received != null) {
                return "%s received the cluster's keys on %s; a copy works until you run belt cluster rotate-keys"
                        .formatted(admin.name(), LocalDate.ofInstant(received, ZoneOffset.UTC));
            }
        }
        return name
                + " had root access to the managers; a copy of the cluster's keys works until you run belt cluster rotate-keys";
    }
}
