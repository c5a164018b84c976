package belt.cli.output;

import belt.core.json.Json;
import java.util.List;
import java.util.Optional;

/// Prints a list that is too long for the memory page by page, as one list. A table for people has its header and widths anew on each page.
public final class Pages<T> {
    private final Out out;
    private final View<T> view;
    private final Optional<String> dockerFormat;
    private boolean begun;

    public Pages(Out out, View<T> view, Optional<String> dockerFormat) {
        this.out = out;
        this.view = view;
        this.dockerFormat = dockerFormat;
    }

    public void add(List<T> page) {
        if (page.isEmpty()) {
            return;
        }
        if (isJsonArray()) {
            String text = Json.pretty(page.stream().map(view::data).toList());
            out.line((begun ? "," : "[") + text.substring(1, text.length() - 1).stripTrailing());
        } else {
            print(page);
        }
        begun = true;
    }

    /// Whether the reader has gone, as `head` does.
    public boolean isClosed() {
        return out.isClosed();
    }

    public void end() {
        if (!begun) {
            print(List.of());
        } else if (isJsonArray()) {
            out.line("]");
        }
    }

    private boolean isJsonArray() {
        return dockerFormat.isEmpty() && out.isJson();
    }

    private void print(List<T> page) {
        dockerFormat.ifPresentOrElse(
                format -> out.docker(view, page, format, begun ? 1 : 0),
                () -> out.list(view, page, begun ? 1 : 0));
    }
}
