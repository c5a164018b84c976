package belt.control.wait;

import belt.model.deploy.Report;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The current lines of a report: the latest one of each service, and every note and warning once. Thread-safe.
public final class Lines {
    private final Map<String, Report.Line> lines = new LinkedHashMap<>();

    public synchronized void add(Report.Line line) {
        lines.put(line.service().isEmpty() ? " " + line.text() : line.service(), line);
    }

    public synchronized List<Report.Line> list() {
        return List.copyOf(lines.values());
    }
}
