package belt.cli.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The parsed command line: the words of each option that was given, and the arguments.
///
/// @param options the words given per option, in order; a flag's words are `true` or `false`
/// @param arguments the other words
/// @param env where `BELT_…` defaults are looked up
public record Values(
        Map<Opt<?>, List<String>> options, List<String> arguments, Map<String, String> env) {
    public Values {
        options = Map.copyOf(options);
        arguments = List.copyOf(arguments);
    }

    /// The value of an option: from the command line, else from its `BELT_…` variable, else its default.
    public <T> Optional<T> find(Opt<T> option) {
        List<String> words = options.get(option);
        if (words != null) {
            return Optional.of(option.read(words, option.longName()));
        }
        String variable = option.variable();
        String value = env.get(variable);
        if (value != null && !value.isEmpty()) {
            return Optional.of(option.read(List.of(value), variable));
        }
        return Optional.ofNullable(option.fallback());
    }

    /// Whether the option stands on the command line itself.
    public boolean given(Opt<?> option) {
        return options.containsKey(option);
    }

    /// The same with this value for an option.
    Values with(Opt<?> option, String value) {
        var changed = new HashMap<>(options);
        changed.put(option, List.of(value));
        return new Values(changed, arguments, env);
    }

    /// The environment for the commands that this one runs, in which these options are the defaults.
    public Map<String, String> exported(List<Opt<?>> inherited) {
        var variables = new HashMap<>(env);
        options.forEach((option, words) -> {
            if (inherited.contains(option)) {
                variables.put(
                        option.variable(),
                        option.kind() == Opt.Kind.MANY ? String.join(",", words) : words.getLast());
            }
        });
        return variables;
    }

    /// The same with the words of `--host` as its last arguments.
    public Values withNodesAsArguments() {
        var all = new ArrayList<>(arguments);
        all.addAll(find(Globals.NODES).orElse(List.of()));
        var others = new HashMap<>(options);
        others.remove(Globals.NODES);
        return new Values(others, all, env);
    }

    /// An option as it was given, with its long name; empty if it was not given.
    public List<String> words(Opt<?> option) {
        var words = new ArrayList<String>();
        String name = option.longName();
        for (String value : options.getOrDefault(option, List.of())) {
            if (option.takesNextWord()) {
                words.addAll(List.of(name, value));
            } else {
                words.add(value.isEmpty() || value.equals("true") ? name : name + "=" + value);
            }
        }
        return words;
    }
}
