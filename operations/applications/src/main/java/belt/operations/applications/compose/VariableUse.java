package belt.operations.applications.compose;

import belt.model.preview.Blank;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/// Where a project's variables come from, and which of them it uses. The sets grow while the project is read and converted.
///
/// @param files `.env`, those that replace it, and every `env_file`, also of inactive services
/// @param names the variables that were looked up
record VariableUse(Set<Path> files, Set<String> names, Set<Blank> blanks, StoredNames stored) {
    static VariableUse of(StoredNames stored) {
        return new VariableUse(
                new ConcurrentSkipListSet<>(),
                ConcurrentHashMap.newKeySet(),
                ConcurrentHashMap.newKeySet(),
                stored);
    }
}
