package belt.provider;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A parsed size. `local` accepts `512mb`, `8192MB`, `1gb` and `s-1vcpu-1gb`.
///
/// @param text as the operator wrote it
/// @param memoryBytes memory
/// @param cpus virtual processors, at least 1
public record MachineSize(String text, long memoryBytes, int cpus) {
    /// The bytes of a size that is only an amount of memory, such as `4gb`; empty for the name of a type.
    public static Optional<Long> findMemory(String text) {
        Matcher memory = Pattern.compile("(?i)([0-9]{1,6})([mg])b").matcher(text);
        return memory.matches()
                ? Optional.of(
                        Long.parseLong(memory.group(1))
                                << (memory.group(2).equalsIgnoreCase("m") ? 20 : 30))
                : Optional.empty();
    }
}
