package belt.overlay.lookup;

import java.util.List;

/// Who knows all endpoints of a network.
public interface Directory {
    Directory NONE =
            new Directory() {
                @Override
                public void want(String network, List<String> addresses) {}

                @Override
                public List<String> resolve(String network, String name) {
                    return List.of();
                }
            };

    /// Asks for the endpoints that have these addresses. They arrive as an update; the question may be lost.
    void want(String network, List<String> addresses);

    /// The addresses of a task's name; empty also if no answer comes soon.
    List<String> resolve(String network, String name);
}
