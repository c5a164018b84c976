package belt.cli.output;

import java.util.LinkedHashMap;
import java.util.Map;

/// What a command made, changed or found, for programs. People get a line of text instead, or nothing.
///
/// @param kind singular: `machine`
/// @param name what `-o name` prints
/// @param fields the other members, in order
public record Result(String kind, String name, Map<String, Object> fields) {
    public static Result of(String kind, String name) {
        return new Result(kind, name, Map.of());
    }

    /// A result of a change.
    ///
    /// @param result what became of the object: `created`, `removed`, `unchanged`
    public static Result of(String kind, String name, String result) {
        return of(kind, name).with("result", result);
    }

    /// The same with another member.
    public Result with(String field, Object value) {
        var more = new LinkedHashMap<>(fields);
        more.put(field, value);
        return new Result(kind, name, more);
    }

    View<Result> view() {
        return View.of(kind, Result::name).unsorted().data(Result::data);
    }

    private Map<String, Object> data() {
        var data = new LinkedHashMap<String, Object>();
        data.put("kind", kind);
        data.put("name", name);
        data.putAll(fields);
        return data;
    }
}
