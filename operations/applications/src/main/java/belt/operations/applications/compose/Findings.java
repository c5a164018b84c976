package belt.operations.applications.compose;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// What a reading of compose files notes on its way.
///
/// @param places see {@link belt.operations.applications.compose.Compose#places}
/// @param ignored keys that were given and that a stack does without
/// @param unset variables without a value for which the files name no default
/// @param unlikeStack what belt honours as `docker compose` does and `docker stack deploy` does not
record Findings(
        Map<String, String> places,
        Set<String> ignored,
        Set<String> unset,
        Set<String> unlikeStack,
        VariableUse variableUse) {
    static Findings none() {
        return of(StoredNames.none());
    }

    static Findings of(StoredNames stored) {
        return new Findings(
                new LinkedHashMap<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                VariableUse.of(stored));
    }
}
