package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.core.yaml.YamlNode;
import belt.templates.TemplateProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the top-level keys of a Pebble template that are needed before it is rendered, or by commands that do not render it.
final class TemplateHeader {
    private static final Pattern COMMENT = Pattern.compile("(?s)\\{#.*?#}");
    private static final Pattern SECTION = Pattern.compile("(?m)^(?=[^\\s#\\]}-])");
    private static final Pattern KEY = Pattern.compile("([\\w-]+)[ \\t]*:");
    private static final Pattern TAG = Pattern.compile("\\{[{%]");
    private static final Pattern BLOCK = Pattern.compile("\\{%-?\\s*(end)?(for|if|verbatim)\\b");

    /// @param plain whether it has no tag and is outside all blocks
    private record Section(String key, String text, boolean plain) {}

    private TemplateHeader() {}

    /// @param keys those to read, which must be plain YAML
    static YamlNode read(String label, String text, List<String> keys) {
        List<Section> sections = sections(text);
        boolean hasAliases =
                sections.stream()
                        .anyMatch(each -> keys.contains(each.key()) && each.text().contains("*"));
        var header = new StringBuilder();
        int line = 1;
        for (Section section : sections) {
            if (!section.plain() && keys.contains(section.key())) {
                requireBalanced(label, text);
                throw notPlain(new Place(label, line, 1), section.key());
            }
            boolean wanted =
                    keys.contains(section.key()) || (hasAliases && section.key().startsWith("x-"));
            header.append(wanted && section.plain() ? section.text() : blank(section.text()));
            line += blank(section.text()).length();
        }
        return header.toString().isBlank()
                ? new YamlNode.Mapping(new Place(label, 1, 1), "", List.of())
                : YamlNode.read(label, header.toString());
    }

    static BeltException notPlain(Place place, String key) {
        return place.wrong(TemplateProblem.BROKEN, "Pebble cannot generate the key " + key)
                .withDetail(
                        "belt reads it before rendering: write it at the top level, outside all tags, and use ${VARIABLE} in its values");
    }

    /// A block that is not closed would seem to contain all the keys after it.
    private static void requireBalanced(String label, String text) {
        String code = withoutComments(text);
        var open = new ArrayList<MatchResult>();
        for (MatchResult tag : BLOCK.matcher(code).results().toList()) {
            String name = tag.group(2);
            boolean ends = tag.group(1) != null;
            String innermost = open.isEmpty() ? "" : open.getLast().group(2);
            if (ends && name.equals(innermost)) {
                open.removeLast();
                continue;
            }
            if (innermost.equals("verbatim")) {
                continue;
            }
            if (!ends) {
                open.add(tag);
            } else if (open.stream().anyMatch(each -> each.group(2).equals(name))) {
                break;
            } else {
                throw place(label, code, tag)
                        .wrong(
                                TemplateProblem.BROKEN,
                                "{% end" + name + " %} has no {% " + name + " %}");
            }
        }
        if (!open.isEmpty()) {
            String name = open.getLast().group(2);
            throw place(label, code, open.getLast())
                    .wrong(
                            TemplateProblem.BROKEN,
                            "{% " + name + " %} has no {% end" + name + " %}");
        }
    }

    private static Place place(String label, String text, MatchResult tag) {
        return new Place(label, blank(text.substring(0, tag.start())).length() + 1, 1);
    }

    private static String withoutComments(String text) {
        return COMMENT.matcher(text).replaceAll(each -> blank(each.group()));
    }

    private static List<Section> sections(String text) {
        var sections = new ArrayList<Section>();
        int depth = 0;
        for (String part : SECTION.split(withoutComments(text), -1)) {
            Matcher key = KEY.matcher(part);
            sections.add(
                    new Section(
                            key.lookingAt() ? key.group(1) : "",
                            part,
                            depth == 0 && !TAG.matcher(part).find()));
            depth +=
                    BLOCK.matcher(part)
                            .results()
                            .mapToInt(tag -> tag.group(1) == null ? 1 : -1)
                            .sum();
        }
        return sections;
    }

    /// Only the line ends, so that places stay the same.
    private static String blank(String text) {
        return text.replaceAll("[^\\n]+", "");
    }
}
