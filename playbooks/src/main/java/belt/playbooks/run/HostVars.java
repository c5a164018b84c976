package belt.playbooks.run;

import belt.playbooks.jinja.JinjaTemplate;
import belt.playbooks.jinja.Scope;
import belt.playbooks.task.Entry;
import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A mapping whose values are found when they are asked for: `hostvars`, and the variables of each node in it.
final class HostVars extends AbstractMap<String, @Nullable Object> {
    private final Set<String> names;
    private final Function<String, @Nullable Object> find;

    private HostVars(Set<String> names, Function<String, @Nullable Object> find) {
        this.names = names;
        this.find = find;
    }

    /// The value of the variable `hostvars`.
    static HostVars of(Map<String, HostState> hosts) {
        return new HostVars(
                hosts.keySet(),
                name -> {
                    HostState host = hosts.get(name);
                    return host == null ? null : variables(host.ownScope());
                });
    }

    /// The same mapping with values that are transformed when they are asked for.
    static HostVars of(
            Map<String, @Nullable Object> values,
            Function<@Nullable Object, @Nullable Object> transform) {
        return new HostVars(values.keySet(), name -> transform.apply(values.get(name)));
    }

    private static HostVars variables(Scope scope) {
        return new HostVars(scope.names(), name -> JinjaTemplate.evaluate(name, scope));
    }

    @Override
    public boolean containsKey(Object name) {
        return name instanceof String text && names.contains(text);
    }

    @Override
    public @Nullable Object get(Object name) {
        return name instanceof String text && names.contains(text) ? find.apply(text) : null;
    }

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        names.forEach(name -> all.put(name, find.apply(name)));
        return all.entrySet();
    }
}
