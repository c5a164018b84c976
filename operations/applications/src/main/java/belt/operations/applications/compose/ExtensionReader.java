package belt.operations.applications.compose;

import belt.core.yaml.YamlNode;
import belt.operations.workspace.file.Key;
import belt.operations.workspace.file.ValueType;
import belt.operations.workspace.file.ValueType.Basic;
import belt.operations.workspace.file.ValueType.Choice;
import belt.operations.workspace.file.ValueType.ListOf;
import belt.operations.workspace.file.ValueType.OneOf;
import belt.operations.workspace.file.ValueType.Parsed;
import belt.operations.workspace.file.ValueType.Section;
import java.util.HashMap;
import java.util.Map;

/// Reads a value under `x-belt` into its long form, as its definition in {@link ExtensionKeys} describes.
final class ExtensionReader {
    private static final Map<ValueType, Shape> SCALARS =
            Map.of(
                    Basic.STRING,
                    Shape.TEXT,
                    Basic.BOOLEAN,
                    Shape.FLAG,
                    Basic.COUNT,
                    Shape.COUNT,
                    Basic.DURATION,
                    Shape.DURATION);

    private ExtensionReader() {}

    static Shape shape(ValueType type) {
        return part -> read(type, part);
    }

    static Object read(ValueType type, YamlNode part) {
        // A switch over types would generate a class at startup.
        if (type instanceof Parsed parsed) {
            return parsed.reader().apply(part);
        }
        if (type instanceof Section section) {
            return readSection(section, part);
        }
        if (type instanceof Choice choice) {
            return Shape.oneOf(choice.words().toArray(String[]::new)).read(part);
        }
        if (type instanceof ListOf list) {
            return part.elements().stream().map(each -> read(list.element(), each)).toList();
        }
        if (type instanceof OneOf forms) {
            return read(part.isMapping() ? forms.second() : forms.first(), part);
        }
        Shape scalar = SCALARS.get(type);
        if (scalar == null) {
            throw new IllegalStateException(type + " needs its own reader");
        }
        return scalar.read(part);
    }

    private static Object readSection(Section section, YamlNode part) {
        var shapes = new HashMap<String, Shape>();
        for (Key key : section.keys()) {
            shapes.put(key.name(), shape(key.type()));
        }
        Object values = Shape.keys(shapes).read(part);
        section.requireKeys(part);
        return values;
    }
}
