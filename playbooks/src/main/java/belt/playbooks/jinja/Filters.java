package belt.playbooks.jinja;

import belt.core.BeltException;
import belt.core.Nearest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The filters, with the semantics of Jinja2, or of Ansible where it has one of the same name.
final class Filters {
    private static final Map<String, String> PARAMETERS =
            Map.ofEntries(
                    Map.entry("default", "default_value boolean"),
                    Map.entry("d", "default_value boolean"),
                    Map.entry("mandatory", "msg"),
                    Map.entry("ternary", "true_val false_val none_val"),
                    Map.entry("string", ""),
                    Map.entry("int", "default base"),
                    Map.entry("float", "default"),
                    Map.entry("bool", ""),
                    Map.entry("abs", ""),
                    Map.entry("round", "precision method"),
                    Map.entry("random", "start step seed"),
                    Map.entry("type_debug", ""),
                    // texts
                    Map.entry("lower", ""),
                    Map.entry("upper", ""),
                    Map.entry("capitalize", ""),
                    Map.entry("title", ""),
                    Map.entry("trim", "chars"),
                    Map.entry("replace", "old new count"),
                    Map.entry("regex_replace", "pattern replacement ignorecase multiline"),
                    Map.entry("regex_search", "regex * ignorecase multiline"),
                    Map.entry("regex_findall", "regex multiline ignorecase"),
                    Map.entry("regex_escape", ""),
                    Map.entry("split", "sep maxsplit"),
                    Map.entry("indent", "width first blank"),
                    Map.entry("quote", ""),
                    Map.entry("basename", ""),
                    Map.entry("dirname", ""),
                    Map.entry("splitext", ""),
                    Map.entry("path_join", ""),
                    Map.entry("urlencode", ""),
                    Map.entry("format", "*"),
                    Map.entry("comment", "style * decoration prefix postfix"),
                    Map.entry("tojson", ""),
                    Map.entry("from_yaml", ""),
                    Map.entry("b64encode", ""),
                    Map.entry("b64decode", ""),
                    Map.entry("hash", "hashtype"),
                    Map.entry("password_hash", "hashtype salt salt_size rounds"),
                    Map.entry("to_json", "indent sort_keys ensure_ascii"),
                    Map.entry("to_nice_json", "indent sort_keys ensure_ascii"),
                    Map.entry("from_json", ""),
                    Map.entry("to_yaml", "* indent"),
                    Map.entry("to_nice_yaml", "indent"),
                    // lists
                    Map.entry("join", "d attribute"),
                    Map.entry("length", ""),
                    Map.entry("count", ""),
                    Map.entry("first", ""),
                    Map.entry("last", ""),
                    Map.entry("list", ""),
                    Map.entry("reverse", ""),
                    Map.entry("sort", "reverse case_sensitive attribute"),
                    Map.entry("unique", "case_sensitive attribute"),
                    Map.entry("flatten", "levels skip_nulls"),
                    Map.entry("min", "case_sensitive attribute"),
                    Map.entry("max", "case_sensitive attribute"),
                    Map.entry("sum", "attribute start"),
                    Map.entry("union", "b"),
                    Map.entry("difference", "b"),
                    Map.entry("intersect", "b"),
                    Map.entry("symmetric_difference", "b"),
                    Map.entry("zip", "*"),
                    Map.entry("product", "*"),
                    Map.entry("groupby", "attribute"),
                    Map.entry("map", "* attribute default"),
                    Map.entry("select", "*"),
                    Map.entry("reject", "*"),
                    Map.entry("selectattr", "*"),
                    Map.entry("rejectattr", "*"),
                    // dictionaries
                    Map.entry("combine", "* recursive list_merge"),
                    Map.entry("dictsort", "case_sensitive by reverse"),
                    Map.entry("extract", "container morekeys"),
                    Map.entry("dict2items", "key_name value_name"),
                    Map.entry("items2dict", "key_name value_name"));

    private Filters() {}

    /// Rejects an unknown filter, naming the nearest known one.
    static void requireKnown(String name, int offset) {
        if (!PARAMETERS.containsKey(name)) {
            String hint = Nearest.hint(name, PARAMETERS.keySet());
            throw JinjaException.unsupported(
                    offset,
                    "the filter '" + name + "'" + (hint.isEmpty() ? "" : " (" + hint + ")"));
        }
    }

    /// Rejects arguments that the filter does not take.
    ///
    /// @param count of those without a name
    static void requireArguments(String name, int offset, int count, List<String> named) {
        List<@Nullable Object> positional = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            positional.add(null);
        }
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        named.forEach(each -> values.put(each, null));
        Given.bind(name, offset, PARAMETERS.getOrDefault(name, ""), positional, values);
    }

    /// @param of may be undefined, which only few filters accept
    static @Nullable Object apply(
            String name,
            @Nullable Object of,
            List<@Nullable Object> positional,
            Map<String, @Nullable Object> named,
            int offset) {
        requireKnown(name, offset);
        Given given =
                Given.bind(name, offset, PARAMETERS.getOrDefault(name, ""), positional, named);
        if (name.equals("default") || name.equals("d")) {
            boolean used =
                    of instanceof Evaluator.Undefined
                            || given.flag("boolean", false) && !Values.truth(of);
            return used ? given.get("default_value", "") : of;
        }
        return known(name, Evaluator.defined(of), given);
    }

    private static @Nullable Object known(String name, @Nullable Object of, Given given) {
        return switch (name) {
            case "mandatory" -> of;
            case "ternary" -> ternary(of, given);
            case "string" -> Values.print(of, given.offset());
            case "random" -> PythonRandom.filter(of, given);
            case "int", "float", "bool", "abs", "round" -> NumberFilters.apply(name, of, given);
            case "lower",
                    "upper",
                    "capitalize",
                    "title",
                    "trim",
                    "replace",
                    "regex_replace",
                    "regex_search",
                    "regex_findall",
                    "regex_escape",
                    "split",
                    "indent",
                    "quote",
                    "basename",
                    "dirname",
                    "b64encode",
                    "b64decode",
                    "hash",
                    "password_hash" ->
                    TextFilters.apply(name, of, given);
            case "type_debug" -> Values.pythonType(of);
            case "comment" -> CommentFilter.apply(Values.print(of, given.offset()), given);
            case "format" ->
                    PythonFormat.of(given.offset(), Values.print(of, given.offset()), given.rest());
            case "splitext", "path_join", "urlencode" -> PathFilters.apply(name, of, given);
            case "to_json",
                    "to_nice_json",
                    "tojson",
                    "from_yaml",
                    "from_json",
                    "to_yaml",
                    "to_nice_yaml" ->
                    DataFilters.apply(name, of, given);
            case "combine", "dictsort", "extract", "dict2items", "items2dict" ->
                    MapFilters.apply(name, of, given);
            case "map", "select", "reject", "selectattr", "rejectattr" ->
                    Selection.apply(name, ListFilters.items(of, given), given);
            case "join",
                    "length",
                    "count",
                    "first",
                    "last",
                    "list",
                    "reverse",
                    "sort",
                    "unique",
                    "flatten",
                    "min",
                    "max",
                    "sum",
                    "union",
                    "difference",
                    "intersect",
                    "symmetric_difference",
                    "product",
                    "groupby",
                    "zip" ->
                    ListFilters.apply(name, of, given);
            default -> throw new BeltException.Bug("the filter " + name + " is not built in");
        };
    }

    private static @Nullable Object ternary(@Nullable Object of, Given given) {
        if (of == null && given.get("none_val") != null) {
            return given.get("none_val");
        }
        return given.require(Values.truth(of) ? "true_val" : "false_val");
    }
}
