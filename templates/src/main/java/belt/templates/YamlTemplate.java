package belt.templates;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.core.yaml.YamlNode;
import io.pebbletemplates.pebble.PebbleEngine;
import io.pebbletemplates.pebble.error.AttributeNotFoundException;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.error.RootAttributeNotFoundException;
import io.pebbletemplates.pebble.extension.AbstractExtension;
import io.pebbletemplates.pebble.extension.AbstractNodeVisitor;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.extension.NodeVisitorFactory;
import io.pebbletemplates.pebble.node.AbstractRenderableNode;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.ForNode;
import io.pebbletemplates.pebble.node.PrintNode;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.RootNode;
import io.pebbletemplates.pebble.node.SetNode;
import io.pebbletemplates.pebble.node.TextNode;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.io.IOException;
import java.io.Writer;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Renders an operator's Pebble template as YAML. Only the template's own text determines the structure: what `{{ … }}` prints is put into
/// its scalar after parsing. Every node has the place where the operator wrote it.
public final class YamlTemplate {

    private final TemplateFiles files;
    private final RenderedYaml output = new RenderedYaml();
    private final TemplateBudget budget = new TemplateBudget();

    private YamlTemplate(String file, String text) {
        this.files = new TemplateFiles(file, text);
    }

    /// The result is to be interpolated, so a printed `$` is doubled, except in keys.
    ///
    /// @param file the template's path; it can include the files of its directory and below
    /// @param variables gives texts, `Long`s, `Boolean`s, and lists and maps of those
    /// @throws BeltException.InvalidInput with the place of the mistake
    public static YamlNode render(
            String file, String text, Function<String, Optional<Object>> variables) {
        var template = new YamlTemplate(file, text);
        var start = new Place(file, 1, 1);
        try {
            template.engine()
                    .getTemplate(file)
                    .evaluate(Writer.nullWriter(), new Scope(variables, template.budget));
        } catch (RuntimeException | IOException e) {
            throw failure(start, e);
        } catch (StackOverflowError _) {
            throw start.wrong(
                    TemplateProblem.BROKEN, "the template includes itself or is nested too deeply");
        }
        return template.output.parse(file);
    }

    private PebbleEngine engine() {
        return TemplateSandbox.builder(budget)
                .loader(files)
                .strictVariables(true)
                .newLineTrimming(false)
                .defaultLocale(Locale.ROOT)
                .extension(
                        new AbstractExtension() {
                            @Override
                            public List<NodeVisitorFactory> getNodeVisitors() {
                                return List.of(each -> new Rewriter((PebbleTemplateImpl) each));
                            }
                        })
                .build();
    }

    /// Reports the innermost cause. Messages that may quote a value are not repeated.
    private static BeltException failure(Place fallback, Exception thrown) {
        Place place = fallback;
        String message = "a value has the wrong type for its operator, filter or function";
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            if (each instanceof BeltException known) {
                return known;
            }
            if (each instanceof PebbleException pebble) {
                int line = Objects.requireNonNullElse(pebble.getLineNumber(), place.line());
                String file = Objects.requireNonNullElse(pebble.getFileName(), place.file());
                if (line > 0 && (line != place.line() || !file.equals(place.file()))) {
                    place = new Place(file, line, 1);
                }
                message =
                        switch (pebble) {
                            case RootAttributeNotFoundException root ->
                                    "the variable " + root.getAttributeName() + " is not set";
                            case AttributeNotFoundException missing ->
                                    "there is no attribute " + missing.getAttributeName();
                            default ->
                                    pebble.getPebbleMessage()
                                            .replaceFirst("(?s)\\.?( Value = .*)?$", "");
                        };
            }
        }
        return place.wrong(TemplateProblem.BROKEN, message);
    }

    /// Makes a template's nodes write to {@link #output}. It visits them in the order of the file.
    private final class Rewriter extends AbstractNodeVisitor {
        private final TemplateFiles.Cursor cursor;

        Rewriter(PebbleTemplateImpl template) {
            super(template);
            this.cursor = files.cursor(template.getName());
        }

        @Override
        public void visit(BodyNode body) {
            body.getChildren().replaceAll(this::rewrite);
        }

        /// An `include` can pass values, which then form the innermost scope.
        @Override
        public void visit(RootNode root) {
            super.visit(root);
            prepend(
                    root.getBody(),
                    new Place(getTemplate().getName(), 1, 1),
                    (_, _, context) -> {
                        var passed = context.getScopeChain().getGlobalScopes().getFirst();
                        passed.getKeys().forEach(name -> budget.charge(passed.get(name)));
                    });
        }

        private void prepend(BodyNode body, Place place, Action action) {
            body.getChildren().addFirst(new Located(place, budget, action));
        }

        private RenderableNode rewrite(RenderableNode node) {
            if (node instanceof TextNode literal) {
                String text = new String(literal.getData());
                Place place = cursor.passText(text);
                return new Located(place, budget, (_, _, _) -> output.addText(text, place));
            }
            if (node instanceof PrintNode print) {
                Place place = cursor.passTag("{{");
                return new Located(
                        place,
                        budget,
                        (self, _, context) ->
                                output.addValue(
                                        printed(
                                                print.getExpression().evaluate(self, context),
                                                place),
                                        place));
            }
            Place place = cursor.placeOfLine(((AbstractRenderableNode) node).getLineNumber());
            node.accept(this);
            RenderableNode limited =
                    switch (node) {
                        case SetNode set ->
                                new SetNode(
                                        set.getLineNumber(),
                                        set.getName(),
                                        budget.charging(set.getValue()));
                        case ForNode loop -> {
                            // Even the iterations of an empty body are steps.
                            prepend(loop.getBody(), place, (_, _, _) -> {});
                            yield new ForNode(
                                    loop.getLineNumber(),
                                    loop.getIterationVariable(),
                                    budget.charging(loop.getIterable()),
                                    loop.getBody(),
                                    loop.getElseBody());
                        }
                        default -> node;
                    };
            return new Located(place, budget, limited::render);
        }
    }

    private static String printed(@Nullable Object value, Place place) {
        if (value instanceof CharSequence
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Character) {
            return value.toString();
        }
        throw place.wrong(
                TemplateProblem.BROKEN,
                value == null
                        ? "the expression has no value"
                        : "only a text, number or boolean can be printed: use a for loop or the filter join");
    }

    @FunctionalInterface
    private interface Action {
        void run(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context)
                throws IOException;
    }

    /// Counts a step, and gives a place to errors, which Pebble does not always do.
    private record Located(Place place, TemplateBudget budget, Action action)
            implements RenderableNode {
        @Override
        public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context)
                throws IOException {
            try {
                budget.step();
                action.run(self, writer, context);
            } catch (RuntimeException e) {
                throw failure(place, e);
            }
        }

        @Override
        public void accept(NodeVisitor visitor) {}
    }

    /// Looks variables up on demand, so that the plan names only those that are used.
    private static final class Scope extends AbstractMap<String, Object> {
        private final Function<String, Optional<Object>> variables;
        private final TemplateBudget budget;
        private final Map<String, Object> assigned = new HashMap<>();

        Scope(Function<String, Optional<Object>> variables, TemplateBudget budget) {
            this.budget = budget;
            this.variables = variables;
        }

        @Override
        public @Nullable Object get(Object name) {
            if (assigned.containsKey(name)) {
                return assigned.get(name);
            }
            Object value = variables.apply(name.toString()).orElse(null);
            budget.charge(value);
            return value;
        }

        @Override
        public boolean containsKey(Object name) {
            return assigned.containsKey(name) || get(name) != null;
        }

        @Override
        public @Nullable Object put(String name, Object value) {
            return assigned.put(name, value);
        }

        @Override
        public Set<Map.Entry<String, Object>> entrySet() {
            return assigned.entrySet();
        }
    }
}
