package belt.cli.command.dashboard;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.CellText;
import belt.client.EventStream.Event;
import belt.core.json.Json;
import belt.operations.api.Apis;
import belt.operations.dashboard.EventFeed;
import belt.operations.dashboard.EventText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// `belt events`.
final class Events implements Command {
    private static final List<String> TYPES =
            List.of("node", "service", "task", "network", "secret", "config");

    private final Opt<Boolean> follow =
            Opt.flag("-f, --follow").help("the usual way; accepted for scripts");
    private final Opt<List<String>> filter =
            Opt.list("--filter", "KEY=VALUE", Events::pair)
                    .help("docker's: type=node, event=remove, service=web");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.OBSERVE,
                        "events",
                        "Show what happens in the cluster, as it happens")
                .options(follow, filter)
                .example("belt events", "until Ctrl-C")
                .example("belt events --filter type=task -o json", "a line of JSON for each event")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        boolean json = call.out().structured();
        Consumer<Event> print =
                event -> {
                    call.out().line(json ? data(event) : text(event));
                    call.io().out().flush();
                };
        try (Apis apis = Apis.watching(call.invocation(), call.cluster())) {
            var feed = new EventFeed(apis);
            while (!feed.follow(filters(call.get(filter)), print)) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                call.out()
                        .warn(
                                feed.manager()
                                        + " was lost: events of the last seconds may be missing");
                feed = new EventFeed(apis);
            }
        }
        return Exit.DONE;
    }

    private static String pair(String text) {
        if (text.indexOf('=') < 1) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }

    private static Map<String, List<String>> filters(List<String> given) {
        var filters = new LinkedHashMap<String, List<String>>();
        for (String each : given) {
            int equals = each.indexOf('=');
            filters.computeIfAbsent(each.substring(0, equals), _ -> new ArrayList<>())
                    .add(each.substring(equals + 1));
        }
        filters.putIfAbsent("type", TYPES);
        return filters;
    }

    private static String text(Event event) {
        return event.at() + "  " + CellText.plain(EventText.of(event));
    }

    private static String data(Event event) {
        return Json.compact(event.document().members());
    }
}
